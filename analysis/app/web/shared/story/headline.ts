// SPDX-License-Identifier: GPL-2.0-only
// The headline for a moment of a run, and its explanation.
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
import { lineStateAt } from "../run/lines";
import { meanOf, type Operation, type Run, type TakenWay } from "../run/run";
import { handsOver } from "./faults";
import { capital, count, list, ms } from "./words";

export type Headline = [answer: string, why: string];

const withoutLeader = (moment: Moment, what: string): Headline => {
  const [group, majority, voters] = [largestGroup(moment), majorityOf(moment), votersOf(moment).length];
  if (group.length < majority) {
    const left =
      ["none is available", "no member can reach another"][group.length] ??
      `only ${count(group.length)} can reach each other`;
    return [
      `${what} are unavailable.`,
      voters === 1
        ? "The only member is not available."
        : `A quorum needs ${count(majority)} of ${count(voters)} members, but ${left}.`,
    ];
  }
  const [former] = namesOf(moment, ({ role }) => role === "leader");
  const now = former ? `The leader ${former} has lost its quorum.` : "There is no leader.";
  const then =
    group.length === 1
      ? `${group[0]} has yet to elect itself.`
      : `${list(group)} form a quorum, so ${what.toLowerCase()} resume when one of them is elected.`;
  return [`${what} wait for a leader.`, `${now} ${then}`];
};

const duty = ({ cluster }: Run, operation: Operation, leader: string, others: number): string => {
  if (others === 0) return `is handled by ${leader} alone.`;
  if (operation === "read") return `waits until a quorum confirms that ${leader} is still the leader.`;
  if (cluster.accounting === "thesis")
    return `must reach the leader, ${leader}. In the thesis' model, a follower that forwards it counts toward the quorum.`;
  return `must reach the leader, ${leader}, and be replicated to ${others === 1 ? "one follower" : `${count(others)} followers`} for a quorum.`;
};

/** Whether the run's reads are answered by the member that is asked, from what it has. */
const readsAreLocal = ({ history }: Run): boolean => {
  const reads = history.requests.filter(({ write }) => !write);
  return reads.length > 0 && reads.every(({ operation }) => operation === "serializable_range");
};

export const headlineAt = (run: Run, t: number, operation: Operation, ways: TakenWay[]): Headline => {
  const [moment, mean, what] = [momentOf(run.lives, t), meanOf(ways), `${capital(operation)}s`];
  const leader = leaderOf(moment);
  // In a run with several phases, each route contributes its median.
  const latency = (value = 0) => `${run.phases.length > 1 ? "Typical" : "Mean"} ${operation} latency is ${ms(value)}.`;
  const answer = latency(mean);
  if (run.trouble && run.history.requests.length === 0)
    return ["The cluster never becomes ready.", `${capital(run.trouble)}.`];
  if (operation === "read" && readsAreLocal(run)) {
    return [
      mean === undefined ? "Reads need no leader." : answer,
      "The reads are serializable: a member responds from its local data, which may be stale.",
    ];
  }
  if (leader === undefined) return withoutLeader(moment, what);
  const begun = run.history.faults.filter(({ start }) => start <= t);
  const heir = begun.findLast(
    (fault) =>
      fault.type === "move-leader" && t < fault.start + run.cluster.election_ms && handsOver(run, fault) === leader,
  );
  if (heir && operation === "write")
    return ["Writes are rejected.", `${leader} accepts no writes while it transfers leadership to ${heir.target}.`];
  if (mean === undefined)
    return [
      `${what} get no response.`,
      `The leader ${leader} has a quorum, but no ${operation} reaches a member of it.`,
    ];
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
    return [
      answer,
      `This applies to ${what.toLowerCase()} through ${list(reach)}. Those sent to ${list(inVain)} are delayed and may fail.`,
    ];
  const defrag = begun.find(({ type, end = Infinity }) => type === "defrag" && t < end);
  if (defrag) {
    const others = meanOf(ways.filter(({ member }) => member !== defrag.target));
    return [
      others === undefined ? `${what} are blocked.` : latency(others),
      `${what} sent to ${defrag.target} wait until its defragmentation ends.`,
    ];
  }
  const [from, to] = run.summary?.congested_line?.split("->") ?? [];
  const { queue_ms } = lineStateAt(run, from, to, t);
  if (queue_ms > mean / 10)
    return [answer, `The cluster's packets now wait ${ms(queue_ms)} in the queue of the line from ${from} to ${to}.`];
  return [answer, `Each ${operation} ${duty(run, operation, leader, majorityOf(moment) - 1)}`];
};
