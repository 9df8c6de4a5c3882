// SPDX-License-Identifier: GPL-2.0-only
// The answer for a moment, and its reason.
import {
  largestGroup,
  latest,
  leaderOf,
  majorityOf,
  type Moment,
  momentOf,
  namesOf,
  reachOf,
  votersOf,
} from "../run/members";
import { meanOf, type Operation, type Run, type TakenWay } from "../run/run";
import { handsOver } from "./faults";
import { capital, count, list, ms } from "./words";

export type Headline = [answer: string, why: string];

const withoutLeader = (moment: Moment, what: string): Headline => {
  const [group, majority, voters] = [largestGroup(moment), majorityOf(moment), votersOf(moment).length];
  if (group.length < majority) {
    const left = ["none works", "none reaches another"][group.length] ?? `only ${count(group.length)} reach each other`;
    return [
      `${what} stop.`,
      voters === 1
        ? "The only member does not work."
        : `It takes ${count(majority)} of ${count(voters)} members, and ${left}.`,
    ];
  }
  const [former] = namesOf(moment, ({ role }) => role === "leader");
  const now = former ? `No majority follows ${former} any more.` : "Nobody leads.";
  const then =
    group.length === 1
      ? `${group[0]} has yet to elect itself.`
      : `But ${list(group)} are a majority: as soon as one of them leads, ${what.toLowerCase()} go on.`;
  return [`${what} wait.`, `${now} ${then}`];
};

const duty = ({ cluster }: Run, operation: Operation, leader: string, others: number): string => {
  if (others === 0) return `needs nobody but ${leader}.`;
  if (operation === "read") return `waits until the leader, ${leader}, has made sure that a majority still follows it.`;
  if (cluster.accounting === "thesis")
    return `must reach the leader, ${leader}. As the thesis counts, who passes it on has a copy already.`;
  return `must reach the leader, ${leader}, and wait until ${others === 1 ? "a second member has a copy" : `${count(others)} others have copies`}.`;
};

/** Whether the run's reads are answered by the member that is asked, from what it has. */
const readsAreLocal = ({ history }: Run): boolean => {
  const reads = history.requests.filter(({ write }) => !write);
  return reads.length > 0 && reads.every(({ operation }) => operation === "serializable_range");
};

export const headlineAt = (run: Run, t: number, operation: Operation, ways: TakenWay[]): Headline => {
  const [moment, mean, what] = [momentOf(run.lives, t), meanOf(ways), `${capital(operation)}s`];
  const leader = leaderOf(moment);
  const answer = `A ${operation} takes ${ms(mean ?? 0)}.`;
  if (run.trouble && run.history.requests.length === 0) return ["No request is ever sent.", `${capital(run.trouble)}.`];
  if (operation === "read" && readsAreLocal(run)) {
    return [
      mean === undefined ? "Reads need no leader." : answer,
      "They are serializable: a member answers from what it has, which may be old.",
    ];
  }
  if (leader === undefined) return withoutLeader(moment, what);
  const begun = run.history.faults.filter(({ start }) => start <= t);
  const heir = begun.findLast(
    (fault) =>
      fault.type === "move-leader" && t < fault.start + run.cluster.election_ms && handsOver(run, fault) === leader,
  );
  if (heir && operation === "write")
    return ["Writes are refused.", `${leader} accepts none while it tries to hand over to ${heir.target}.`];
  if (mean === undefined)
    return [`${what} get no answer.`, `${leader} leads a majority, but no ${operation} reaches one of its members.`];
  const [phase, reach] = [latest(run.phases, t), reachOf(moment, leader)];
  const inVain = namesOf(
    moment,
    ({ up, seat }, name) =>
      up &&
      seat === "voter" &&
      !reach.includes(name) &&
      run.history.requests.some(({ via, start, end }) => via === name && end > phase.t && start < phase.to),
  );
  if (inVain.length > 0)
    return [answer, `That is through ${list(reach)}. Those that are sent to ${list(inVain)} wait, and may fail.`];
  const defrag = begun.find(({ type, end = Infinity }) => type === "defrag" && t < end);
  if (defrag) {
    const others = meanOf(ways.filter(({ member }) => member !== defrag.target));
    return [
      others === undefined ? `${what} wait.` : `A ${operation} takes ${ms(others)}.`,
      `Those that are sent to ${defrag.target} wait until it is defragmented.`,
    ];
  }
  const several = ways.filter(({ share }) => share > 0).length > 1;
  return [
    answer,
    `${several ? `That is ${run.phases.length > 1 ? "typical" : "the average"}. Each` : "It"} ${duty(run, operation, leader, majorityOf(moment) - 1)}`,
  ];
};
