// SPDX-License-Identifier: GPL-2.0-only
// The story of leaders: who wins, what that changes, and who steps down.
import { INSTANT, latest, majorityOf, momentOf, namesOf, type Turn, turnsOf, votersOf } from "../run/members";
import { meanOf, type Run, waysAt } from "../run/run";
import type { Step } from "./step";
import { count, long, ms } from "./words";

const wins = (run: Run, { t, name, is }: Turn): Step[] => {
  const [moment, { to }] = [momentOf(run.lives, t), latest(run.phases, t)];
  const voters = votersOf(moment).length;
  const votes =
    voters === 1 ? "needs no vote but its own" : `has ${count(majorityOf(moment))} of ${count(voters)} votes`;
  const steps: Step[] = [
    { t, says: `${name} ${votes}. It leads now, in term ${is.term}, and begins with an empty entry.` },
  ];
  const waited = run.history.requests.filter(
    ({ write, outcome, start, end }) => write && outcome === "ok" && start < t && end > t && end < to,
  );
  const ends = waited.map(({ end }) => end);
  if (waited.length > 0) {
    const slowest = long(Math.max(...waited.map(({ start, end }) => end - start)));
    const first = run.history.messages.find(
      ({ kind, request, sent }) => kind === "answer" && sent > t && waited.some(({ id }) => id === request),
    );
    const says =
      waited.length === 1
        ? `A write that waited is answered, after ${slowest}.`
        : `Writes that waited are answered. The slowest takes ${slowest}.`;
    steps.push({ t: first?.sent ?? Math.min(...ends), says });
  }
  const mean = meanOf(waysAt(run, t, "write"));
  const calm = Math.max(t + (mean ?? 0), ...ends);
  if (mean !== undefined && calm < to)
    steps.push({ t: calm, says: `With ${name} as the leader, a write takes ${ms(mean)}.` });
  return steps;
};

const stepsDown = (run: Run, { t, name, was, is }: Turn): Step => {
  if (is.term === was.term)
    return { t, says: `${name} has heard from no majority for an election timeout, and gives up leading.` };
  const ahead = namesOf(momentOf(run.lives, t - INSTANT), ({ term }) => term === is.term);
  const alone =
    ahead.length === 1 && !run.history.messages.some(({ kind, term }) => kind === "over" && term === was.term);
  return {
    t,
    says: alone
      ? `${name} hears of term ${is.term}, which ${ahead[0]} began alone. A later term deposes even a leader that a majority follows.`
      : `${name} hears of term ${is.term}, which is later than its own. It leads no longer.`,
  };
};

export const leaders = (run: Run): Step[] => [
  ...turnsOf(run.lives, ({ was, is }) => is.role === "leader" && was.role !== "leader").flatMap((turn) =>
    wins(run, turn),
  ),
  ...turnsOf(
    run.lives,
    ({ was, is }) => was.role === "leader" && is.role !== "leader" && is.up && is.seat === "voter",
  ).map((turn) => stepsDown(run, turn)),
];
