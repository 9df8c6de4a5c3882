// SPDX-License-Identifier: GPL-2.0-only
// The links that sites share: their load and queue at the playback time, a competing transfer, and the queue discipline.
import { find, html, refill, set, write } from "../../shared/dom";
import type { Change, Line } from "../../shared/run/cluster";
import { lineStateAt } from "../../shared/run/lines";
import { leaderOf, momentOf } from "../../shared/run/members";
import { type Run, sum } from "../../shared/run/run";
import { ms } from "../../shared/story/words";
import type { Session } from "../core/session";
import { state, watchCluster } from "../core/state";
import { isOffered } from "../lessons/labs";

const CLASSES = { raft: "copy", snapshots: "vote", clients: "write", background: "work" };
const LEGEND = { copy: "Raft", vote: "snapshots", write: "clients", work: "background", error: "queue fill" };
const DISCIPLINES = { "drop-tail": "Drop-tail", "fq-codel": "FQ-CoDel", priority: "Peer traffic first" };
const FULL_PACKET_BITS = 12_000;

/** A JSON pointer, because a name may contain dots. */
const setting = (keys: string[], value: string): Change => ({
  do: "set",
  path: keys.map((key) => `/${key.replaceAll("~", "~0").replaceAll("/", "~1")}`).join(""),
  value,
});

const withPackets = ({ cluster }: Run): Change[] =>
  cluster.settings.transport?.value === "message" ? [setting(["transport"], "tcp")] : [];

/** Restores the transfers that were stopped. A new one leaves the leader's site, where it meets the replicated entries. */
const startTransfers = (session: Session, run: Run, { ends }: Line) => {
  const leader = leaderOf(momentOf(run.lives, 0));
  const leaves = run.cluster.nodes.find(({ name }) => name === leader)?.site === ends[1];
  const [from, to] = leaves ? [ends[1], ends[0]] : ends;
  const flows = state.work.stopped?.[ends.join("-")] ?? { [`transfer ${from}-${to}`]: { from, to } };
  const changes = Object.entries(flows).map(([name, flow]) => setting(["background", name], JSON.stringify(flow)));
  return session.change([...withPackets(run), ...changes], { places: state.places });
};

const stopTransfers = async (session: Session, { ends, transfers }: Line) => {
  const flows = await session.simulation.ask<{ settings: { background: Record<string, object> } }>("explain").then(
    ({ settings }) => Object.fromEntries(transfers.map((name) => [name, settings.background[name]])),
    () => undefined, // a scenario without a closed form has no explanation, but its transfers can still be stopped
  );
  const stopped = { ...state.work.stopped, [ends.join("-")]: flows };
  const changes = transfers.map((name) => setting(["background", name], ""));
  return session.change(changes, { places: state.places, stopped });
};

const directionView = (line: Line, from: string, to: string) => {
  const shares = Object.entries(CLASSES).map(([name, look]) => html("i", { class: look, title: name }));
  const [queued, busy, waits] = [html("i", { class: "error" }), html("span"), html("span")];
  const element = html(
    "div",
    { class: "direction" },
    html("span", {}, `${from} → ${to}`),
    html("div", { class: "gauge" }, ...shares),
    busy,
    html("div", { class: "gauge queue" }, queued),
    waits,
  );
  const draw = (run: Run, now: number) => {
    const is = lineStateAt(run, from, to, now);
    for (const [i, name] of Object.keys(CLASSES).entries()) shares[i].style.width = `${100 * (is.shares[name] ?? 0)}%`;
    const whenFull = (1000 * line.queue * FULL_PACKET_BITS) / line.rate_bps;
    queued.style.width = `${Math.min(100, (100 * is.queue_ms) / whenFull)}%`;
    write(busy, run.lines ? `${Math.round(100 * sum(Object.values(is.shares)))} % busy` : "");
    write(waits, run.lines ? `queue ${ms(is.queue_ms)}${is.dropped > 0 ? ", drops" : ""}` : "");
  };
  return { element, draw };
};

const lineView = (session: Session, run: Run, line: Line) => {
  const name = line.ends.join("-");
  const change = (changes: Change[]) => session.change(changes, { places: state.places });
  const transfer: HTMLInputElement = html("input", {
    type: "checkbox",
    checked: line.transfers.length > 0,
    "data-key": `transfer ${name}`,
    change: () => (transfer.checked ? startTransfers(session, run, line) : stopTransfers(session, line)),
  });
  const discipline = html(
    "select",
    { "data-key": `discipline ${name}` },
    ...Object.entries(DISCIPLINES).map(([value, text]) =>
      html("option", { value, selected: value === line.discipline }, text),
    ),
  );
  set(discipline, {
    change: () => change([...withPackets(run), setting(["links", name, "queue_discipline"], discipline.value)]),
  });
  const directions = [0, 1].map((i) => directionView(line, line.ends[i], line.ends[1 - i]));
  const element = html(
    "div",
    { class: "line" },
    html(
      "p",
      {},
      html("span", {}, html("b", {}, `Shared link ${line.ends.join("–")}.`), ` ${line.rate_bps / 1e6} Mbit/s`),
      isOffered(`links.${name}.queue_discipline`) && html("label", {}, "Queue ", discipline),
      isOffered("background") && html("label", {}, transfer, " Competing transfer"),
    ),
    ...directions.map((direction) => direction.element),
  );
  return { element, directions };
};

export const showLines = (session: Session): void => {
  const legend = html(
    "div",
    { class: "key" },
    ...Object.entries(LEGEND).map(([look, name]) => html("span", { class: look }, name)),
  );
  let views: ReturnType<typeof lineView>[] = [];
  watchCluster(
    () => [],
    ({ run }) => {
      views = (run.cluster.lines ?? []).map((line) => lineView(session, run, line));
      find("lines").hidden = views.length === 0;
      refill(find("lines"), [...views.map(({ element }) => element), legend]);
    },
  );
  watchCluster(
    ({ now }) => [Math.floor(now / 100)],
    ({ run, now }) => {
      for (const { draw } of views.flatMap(({ directions }) => directions)) draw(run, now);
    },
  );
};
