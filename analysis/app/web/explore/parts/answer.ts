// SPDX-License-Identifier: GPL-2.0-only
// The latency at the current playback time: the headline, its bars, and the marks that an older link has pinned.
import { find, html, isNarrow, press, refill, write, zoom } from "../../shared/dom";
import type { Pinned } from "../document/work";
import { ailmentsOf, whyDown } from "../../shared/map/node";
import { shortNames } from "../../shared/map/short-names";
import { latest, momentOf, votersOf } from "../../shared/run/members";
import { meanOf, type Operation, waysAt, withoutCutOff } from "../../shared/run/run";
import { periodsAt } from "../../shared/run/timeline";
import type { Session } from "../core/session";
import { type Shown, update, watchCluster } from "../core/state";
import { headlineAt } from "../../shared/story/headline";
import { clientsOf, ms } from "../../shared/story/words";
import { type Bar, barFor } from "./bars";

const operationOf = ({
  operation,
  run: {
    cluster: { load },
  },
}: Shown): Operation => (load === "reads" ? "read" : load === "writes" ? "write" : (operation ?? "write"));

/** Whose requests a member's bar shows. */
const clientFor = ({ client, run: { cluster } }: Shown, member: string) =>
  cluster.endpoints === "local"
    ? member
    : (clientsOf(cluster).find((name) => name === client) ?? clientsOf(cluster)[0]);

const difference = (pinned: Pinned, operation: Operation, mean?: number) => {
  if (pinned.mean === undefined) return `Pinned: no ${pinned.operation} succeeds.`;
  const other =
    mean !== undefined && ms(mean) !== ms(pinned.mean)
      ? ` Latency is now ${ms(Math.abs(mean - pinned.mean))} ${mean < pinned.mean ? "lower" : "higher"}.`
      : "";
  return `Pinned: ${pinned.operation === operation ? "" : `${pinned.operation} latency `}${ms(pinned.mean)}.${other}`;
};

const drawChoices = (shown: Shown) => {
  const { cluster } = shown.run;
  const choice = (says: string, chosen: boolean, click: () => void) =>
    html("button", { "data-key": says, "aria-pressed": String(chosen), click }, says);
  const operations: Operation[] = cluster.load === "both" || !cluster.load ? ["write", "read"] : [];
  const clients = cluster.endpoints !== "local" && clientsOf(cluster).length > 1 ? clientsOf(cluster) : [];
  refill(find("choices"), [
    ...operations.map((operation) =>
      choice(`${operation}s`, operation === operationOf(shown), () => update({ operation })),
    ),
    ...clients.map((client) => choice(`from ${client}`, client === clientFor(shown, ""), () => update({ client }))),
  ]);
};

const drawCosts = (shown: Shown, width: number): Map<string, Bar> => {
  const {
    run,
    now,
    draft,
    work: { pinned, title },
    lab,
  } = shown;
  const operation = operationOf(shown);
  const ways = waysAt(run, now, operation, draft);
  // Until its first fault, an example of a failure says what is going to happen.
  const isAhead = title && now < (run.history.faults[0]?.start ?? (shown.busy ? Infinity : 0));
  const outcome = shown.busy ? "The outcome is being simulated." : (run.outcome ?? "");
  // On a phone, another line of text would move the map during a drag, so only the bars mark its estimates.
  const keepsHeight = draft && isNarrow();
  const stated = keepsHeight ? ways.map((way) => ({ ...way, estimated: false })) : ways;
  // A phone has no room for the second line.
  const [answer, why] = isAhead
    ? [isNarrow() ? `${title}. ${outcome}` : `${title}`, outcome]
    : headlineAt(run, now, operation, stated, Boolean(lab));
  write(find("headline"), answer);
  write(find("why"), why);
  find("why").classList.toggle("of-lab", Boolean(lab));
  write(find("pinned"), pinned ? difference(pinned, operation, meanOf(ways)) : "");
  find("unpin").hidden = !pinned;
  const longest =
    Math.max(0, ...ways.map((way) => way.ms), ...(pinned?.ways.map(([, , time]) => time) ?? [])) ||
    4 * run.cluster.election_ms;
  const scale = { longest, width };
  const voters = votersOf(momentOf(run.lives, now));
  const labels = shortNames(voters, 9);
  const open = operation === "write" ? withoutCutOff(run, now, ways) : ways;
  const bars = new Map(
    voters.map((member) => {
      const own = (client: string, via: string) => via === member && client === clientFor(shown, member);
      return [
        member,
        barFor(
          member,
          labels.get(member) ?? member,
          open.find((way) => own(way.client, way.member)),
          pinned?.ways.find(([client, via]) => own(client, via))?.[2],
          scale,
        ),
      ];
    }),
  );
  find("ways").replaceChildren(...[...bars.values()].map(({ element }) => element));
  find("work").hidden = !find("ways").querySelector(".work");
  if (!keepsHeight) find("estimate").hidden = !find("ways").querySelector(".estimated");
  return bars;
};

export const showAnswer = (session: Session): void => {
  let bars = new Map<string, Bar>();
  watchCluster(({ operation, client }) => [operation, client], drawChoices);
  let width = 0;
  watchCluster(
    () => [],
    () => {
      width = find("ways").clientWidth / zoom() - 150;
    },
  );
  // Each second, too: a balancer may turn to another member at any time.
  watchCluster(
    ({ run, now, draft, operation, client, work, steps, busy }) => [
      work.title && busy,
      latest(run.phases, now),
      latest(steps, now),
      ...periodsAt(run.timeline, "one-cluster", now),
      ...periodsAt(run.timeline, "api-server", now),
      Math.floor(now / 1000),
      draft,
      operation,
      client,
      work.pinned,
    ],
    (shown) => {
      bars = drawCosts(shown, width);
    },
  );
  watchCluster(
    ({ now }) => [now, bars],
    (shown) => {
      const { run, now } = shown;
      const [moment, writes] = [momentOf(run.lives, now), operationOf(shown) === "write"];
      const open = run.history.requests.filter(
        (request) => request.start <= now && now < request.end && request.write === writes,
      );
      for (const [name, bar] of bars) {
        const own = open.filter(({ via, client }) => via === name && client === clientFor(shown, name));
        // A request that went astray in an earlier phase does not hide what the way costs now.
        const phase = latest(run.phases, now);
        const request = own.find(
          ({ start, end }) =>
            phase.condition === undefined || start >= phase.t || end < phase.t + run.cluster.election_ms,
        );
        const member = moment.get(name);
        bar.draw(
          request && member?.up ? now - request.start : undefined,
          member ? (ailmentsOf(moment, member, whyDown(run, name, now))[0] ?? "") : "",
        );
      }
    },
  );
  press("unpin", () => session.note((work) => ({ ...work, pinned: undefined })));
};
