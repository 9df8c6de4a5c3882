// SPDX-License-Identifier: GPL-2.0-only
// A run as the page's parts need it: its history in phases, and what a request costs in each.
import type { Cluster, Condition, Way } from "./cluster";
import type { Told } from "./history";
import { latest, leaderOf, type Lives, livesOf, type Moment, momentOf, reachOf, turnsOf, votersOf } from "./members";
import { cutOffAt } from "./timeline";

export type Operation = "write" | "read";

/** A time in which the same member leads the same others. */
interface Phase {
  t: number;
  to: number;
  condition?: number; // its place in `conditions`; none: nobody leads a majority
}

interface Course extends Told {
  lives: Lives;
  phases: Phase[];
  conditions: Condition[];
}

export interface Run extends Course {
  cluster: Cluster; // with the costs of `conditions`; a film has none
}

/** A way, with the time that it takes in the run. */
export interface TakenWay extends Way {
  ms: number;
  estimated: boolean; // by the formula, which assumes an idle cluster
}

const conditionOf = (moment: Moment): Condition | undefined => {
  const leader = leaderOf(moment);
  if (leader === undefined) return undefined;
  const [voters, reach] = [votersOf(moment), reachOf(moment, leader)];
  const slow = Object.fromEntries(
    [...moment].filter(([, member]) => member.slow > 0).map(([name, member]) => [name, member.slow]),
  );
  return { leader, voters, away: voters.filter((name) => !reach.includes(name)), slow };
};

const DECISIVE = ["up", "seat", "role", "term", "paused", "slow", "stuck", "apart"] as const;

export const courseOf = (told: Told): Course => {
  const lives = livesOf(told.history);
  const changed = turnsOf(lives, ({ was, is }) => DECISIVE.some((key) => was[key] !== is[key])).map(({ t }) => t);
  const struck = new Set(told.history.faults.flatMap(({ start, end = start }) => [start, end]).filter((t) => t >= 0));
  const known: string[] = [];
  const phases: Phase[] = [];
  for (const t of [...new Set([0, ...changed, ...struck])].sort((a, b) => a - b)) {
    const text: string | undefined = JSON.stringify(conditionOf(momentOf(lives, t)));
    if (text && !known.includes(text)) known.push(text);
    const [before, condition] = [phases.at(-1), text ? known.indexOf(text) : undefined];
    if (before && before.condition === condition && !struck.has(t)) continue;
    if (before) before.to = t;
    phases.push({ t, to: Infinity, condition });
  }
  return { ...told, lives, phases, conditions: known.map((text) => JSON.parse(text)) };
};

export const sum = (values: number[]): number => values.reduce((all, value) => all + value, 0);

/** Fewer requests in a phase say more of how it began than of how it is. */
const ENOUGH = 3;

/** A request confirms the formula if they differ by less than this fraction, which three digits barely show. */
const AGREEMENT = 0.001;

/** What the run's requests took on a way: the mean of a calm run, as in its results; the median of a phase. */
const simulated = (
  { history, summary, phases, cluster }: Run,
  phase: Phase,
  operation: Operation,
  way: Way,
): number | undefined => {
  const [from, to] = [Math.max(phase.t, history.window[0]), Math.min(phase.to, history.window[1])];
  const requests = history.requests.filter(
    ({ write, client, via, outcome, start }) =>
      write === (operation === "write") &&
      client === way.client &&
      via === way.member &&
      outcome === "ok" &&
      start >= from &&
      start < to,
  );
  // What was sent before a phase's first answer may have waited for the way to open.
  const open = phase === phases[0] ? 0 : requests[0]?.end;
  const times = requests
    .filter(({ start }) => start >= open)
    .map(({ start, end }) => end - start)
    .sort((a, b) => a - b);
  const confirms = requests.some(({ start, end }) => Math.abs(end - start - way.total_ms) < AGREEMENT * way.total_ms);
  if (phases.length > 1 && times.length < ENOUGH) return confirms ? way.total_ms : undefined;
  if (phases.length > 1) return times[Math.floor((times.length - 1) / 2)];
  if (times.length === 0) return undefined;
  const alike =
    cluster.nodes.filter(({ api }) => api).length === 1 &&
    requests.every((each) => each.operation === requests[0].operation);
  return (alike && summary?.latency_ms?.[requests[0].operation]?.[way.member]?.mean) || sum(times) / times.length;
};

/**
 * The member that gets a client's next requests, if one gets them all. Balancers that keep to one may keep to the wrong
 * one.
 */
const keptTo = (
  { history }: Run,
  from: number,
  to: number,
  operation: Operation,
  client: string,
): string | undefined => {
  const own = history.requests.filter(
    (each) => each.client === client && each.write === (operation === "write") && each.via && each.start < to,
  );
  const next = own.findIndex(({ start }) => start >= from);
  const vias = (next < 0 ? [] : own.slice(next, next + ENOUGH)).map(({ via }) => via);
  return vias.every((via) => via === vias[0]) ? vias[0] : undefined;
};

/**
 * The ways that are open at a time. Those that too few requests took have the formula's time.
 * @param draft the cluster while a node is dragged: its times differ from the run's as its formulas do
 */
export const waysAt = (run: Run, t: number, operation: Operation, draft: Cluster = run.cluster): TakenWay[] => {
  const phase = latest(run.phases, t);
  const { condition } = phase;
  if (condition === undefined || run.cluster.costs.length === 0) return [];
  const moment = momentOf(run.lives, t);
  const ways = run.cluster.costs[condition][operation];
  const since = Math.max(
    phase.t,
    Math.min(t, run.history.requests.findLast(({ start }) => start < phase.to)?.start ?? t),
  );
  const kept = new Map(
    ways
      .filter(({ share }) => share === 1)
      .map(({ client }) => [client, keptTo(run, since, phase.to, operation, client)]),
  );
  return ways
    .map((way, i) => {
      const share = kept.get(way.client) ? Number(kept.get(way.client) === way.member) : way.share;
      const drafted = draft.costs[condition]?.[operation][i] ?? way;
      const measured = simulated(run, phase, operation, way);
      return {
        ...drafted,
        share,
        ms: (measured ?? way.total_ms) + drafted.total_ms - way.total_ms,
        estimated: measured === undefined || drafted.total_ms !== way.total_ms,
      };
    })
    .filter(({ client, member }) => run.cluster.endpoints === "proxy" || !moment.get(member)?.apart.includes(client));
};

/** The ways of the API servers that still reach the leader, while others are cut off. */
export const withoutCutOff = (run: Run, t: number, ways: TakenWay[]): TakenWay[] => {
  const { rows } = cutOffAt(run.timeline, t);
  const others = ways.filter(({ client }) => rows.every(({ node }) => node !== client));
  return others.length > 0 ? others : ways;
};

/** None if no way is used. */
export const meanOf = (ways: TakenWay[]): number | undefined => {
  const used = sum(ways.map(({ share }) => share));
  return used > 0 ? sum(ways.map(({ share, ms }) => share * ms)) / used : undefined;
};

/** Whether the mean of these ways includes an estimate. */
export const isEstimate = (ways: TakenWay[]): boolean => ways.some(({ share, estimated }) => share > 0 && estimated);

/** The outages of the results: no API server could reach a leader that commits. */
export const outagesOf = ({ summary, history: { begin, until } }: Told): [from: number, to: number][] =>
  (summary?.outcomes?.unavailable.writes.windows ?? [])
    .map(({ start_ms, end_ms }): [number, number] => [Math.max(0, start_ms - begin), Math.min(end_ms - begin, until)])
    .filter(([from, to]) => from < to);
