// SPDX-License-Identifier: GPL-2.0-only
// The Settings drawer: settings, warnings, the run's results, and the scenario's text.
import { find, html, press, refill, set, write } from "../../shared/dom";
import { fileLink, onPicked, textOf } from "../../shared/files";
import { copyText } from "../../shared/copy-text";
import type { Setting } from "../../shared/run/cluster";
import type { Run } from "../../shared/run/run";
import { capital } from "../../shared/story/words";
import type { Session } from "../core/session";
import { complain, state, watch, watchRun } from "../core/state";
import { withEditedCluster } from "../document/pairs";
import { startOver } from "../lessons/lab";
import { isOffered } from "../lessons/labs";
import { toast } from "../../shared/look/frame";

const LABELS = {
  "member.version": "etcd version",
  "member.disk": "Disk",
  "member.cpu": "CPU",
  "member.heartbeat_interval": "Heartbeat interval",
  "member.election_timeout": "Election timeout",
  leader: "Initial leader",
  "client.balancer": "Balancer",
  "workload.rate": "Request rate",
  "workload.concurrency": "Concurrent requests",
  "workload.count": "Request count",
  transport: "Transport",
  seed: "Seed",
};

const showResults = ({ summary, cluster, text, trouble, cautions = [] }: Run) => {
  const ofResult = summary?.warnings ?? [];
  const all = new Set([...ofResult.map(({ message }) => message), ...cluster.warnings]);
  write(find("warnings"), [...all].map((message) => `Warning: ${message}.`).join("\n"));
  find("to-warnings").hidden = cautions.length === 0;
  write(
    find("to-warnings"),
    `${cautions.length > 1 ? `${cautions.length} warnings` : "Warning"}: ${cautions[0] ?? ""}.`,
  );
  write(find("figures"), text ?? capital(trouble ?? ""));
};

const fieldFor = (session: Session, path: string, { choices }: Setting) => {
  const field = choices
    ? html("select", {}, ...choices.map((value) => html("option", { value }, value || "any (elected)")))
    : html("input");
  const change = () => {
    set(field, { "data-typing": false });
    session.change([{ do: "set", path, value: field.value }]);
  };
  set(field, {
    "data-key": path,
    disabled: !isOffered(path),
    input: () => set(field, { "data-typing": true }),
    blur: () => set(field, { "data-typing": false }),
    change,
  });
  return field;
};

const showFields = (session: Session) => {
  const settings = () => state.run?.cluster.settings ?? {};
  let shape = ""; // fields stay while this does: somebody may be typing in one
  watchRun(
    () => [],
    () => {
      shape = JSON.stringify(
        Object.entries(settings()).map(([path, setting]) => [path, setting?.choices, isOffered(path)]),
      );
    },
  );
  watch(
    () => [shape],
    () =>
      refill(
        find("fields"),
        Object.entries(LABELS).flatMap(([path, label]) => {
          const setting = settings()[path];
          return setting ? html("label", {}, label, fieldFor(session, path, setting)) : [];
        }),
      ),
  );
  watchRun(
    ({ busy }) => [busy],
    ({ busy, progress }) => {
      for (const field of find("fields").querySelectorAll<HTMLInputElement>("[data-key]:not([data-typing])")) {
        const value = settings()[field.dataset.key ?? ""]?.value ?? "";
        if ((!busy || progress) && field.value !== value) field.value = value;
      }
    },
  );
};

const showFiles = (files: Record<string, string>) => {
  for (const link of find("files").querySelectorAll("a")) URL.revokeObjectURL(link.href);
  find("files").replaceChildren(...Object.entries(files).map(([name, text]) => fileLink(name, text)));
};

const showText = (session: Session) => {
  const text = find<HTMLTextAreaElement>("scenario");
  const take = (scenario: string) =>
    session.edit(
      (work) => (scenario === work.scenario ? work : { ...withEditedCluster(work, scenario), places: undefined }),
      { at: 0 },
    );
  watch(
    () => [state.work.scenario],
    () => {
      text.value = state.work.scenario;
      showFiles({});
    },
  );
  set(text, { change: () => take(text.value) }); // before another button takes effect
  press("apply", () => take(text.value));
  const fileName = () => (/^\s*(\{\s*["}/]|\/)/.test(text.value) ? "scenario.json" : "scenario.yaml");
  press("save", () => fileLink(fileName(), `${text.value.trimEnd()}\n`).click());
  onPicked("open", "file", async ([file]) => {
    const scenario = await textOf(file);
    await (state.lab ? take(scenario) : session.take({ scenario }));
  });
};

export const showSettings = (session: Session): void => {
  const toggle = (open: boolean) => {
    find("settings").hidden = !open;
    set(find("more"), { "aria-expanded": String(open) });
    find(open ? "close" : "more").focus();
  };
  press("more", () => toggle(Boolean(find("settings").hidden)));
  press("close", () => toggle(false));
  find("settings").addEventListener("keydown", ({ key }) => key === "Escape" && toggle(false));
  showFields(session);
  showText(session);
  watchRun(
    () => [],
    ({ run }) => showResults(run),
  );
  press("to-warnings", () => {
    toggle(true);
    find("warnings").scrollIntoView({ block: "nearest" });
  });
  press("restart", () => (state.lab ? startOver(session, state.lab) : session.restart()));
  press("results", () =>
    session.simulation.ask<{ files: Record<string, string> }>("results").then(({ files }) => {
      showFiles(files);
      find("files").scrollIntoView({ block: "nearest" });
    }, complain),
  );
  press("embed", () =>
    session
      .link()
      .then((src) =>
        copyText(
          html("iframe", { src, title: "etcdlab", width: "100%", height: 700, allow: "clipboard-write" }).outerHTML,
        ),
      )
      .then(() => toast("Copied. Paste the iframe into the HTML of your web page."), complain),
  );
};
