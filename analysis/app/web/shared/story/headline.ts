// SPDX-License-Identifier: GPL-2.0-only
// The headline for a moment of a run, and its explanation.
import { has } from "../run/history";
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
  works,
} from "../run/members";
import { lineStateAt } from "../run/lines";
import { isEstimate, meanOf, type Operation, type Run, type TakenWay, withoutCutOff } from "../run/run";
import { cutOffAt, type Period, periodsAt } from "../run/timeline";
import { handsOver } from "./faults";
import { capital, count, figure, list, ms } from "./words";

export type Headline = [answer: string, why: string];

/** Why no API server gets through to a leader that can commit. Reads ignore the NOSPACE alarm. */
const unreached = (periods: (Period | undefined)[], operation: Operation, leader: string): Headline | undefined => {
  const reasons = periods.map((period) => period?.share === 0 && period.reason);
  if (reasons.length === 0 || reasons.includes(false)) return undefined;
  if (reasons.includes("no-space"))
    return operation === "write" ? ["Writes are rejected.", "etcd has raised the NOSPACE alarm."] : undefined;
  const why = reasons.every((reason) => reason === "not-running") ? "is running" : "can reach it";
  return [`${capital(operation)}s are unavailable.`, `The leader ${leader} can commit, but no API server ${why}.`];
};

const withoutLeader = (moment: Moment, what: string, stopped?: Period): Headline => {
  const [group, majority, voters] = [largestGroup(moment), majorityOf(moment), votersOf(moment).length];
  // A run has no timelines until it has finished.
  if (stopped ? stopped.reason === "no-quorum" : group.length < majority) {
    const working = namesOf(moment, (member) => member.seat === "voter" && works(member)).length;
    const left =
      working < majority
        ? (["none is working", "only one is working"][working] ?? `only ${count(working)} are working`)
        : `${group.length < 2 ? "no two" : `only ${count(group.length)}`} can reach each other`;
    return [
      `${what} are unavailable.`,
      voters === 1
        ? "The only member is not available."
        : `A quorum needs ${count(majority)} of ${count(voters)} members, but ${left}.`,
    ];
  }
  if (group.length < majority) return [`${what} wait for a leader.`, "The members that a quorum needs are starting."];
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

/** The metrics on which labs set limits. A run has none until it has finished. */
const metricsOf = ({ summary, history }: Run, operation: Operation): string => {
  const request = history.requests.find(({ write }) => write === (operation === "write"));
  const all = request && summary?.latency_ms?.[request.operation]?.all;
  if (!all) return "";
  const failed = summary?.requests?.failed ? ` Failed requests (${summary.requests.failed}) are not included.` : "";
  return `Whole run: mean ${ms(all.mean)}, p50\u00a0${ms(all.p50)}, p99\u00a0${ms(all.p99)}, throughput\u00a0${figure(summary?.throughput_per_s ?? 0)}/s.${failed}`;
};

/** @param inLab whether metrics replace the explanation of a latency, which students are asked to find */
export const headlineAt = (run: Run, t: number, operation: Operation, ways: TakenWay[], inLab = false): Headline => {
  const [moment, mean, what] = [momentOf(run.lives, t), meanOf(ways), `${capital(operation)}s`];
  const leader = leaderOf(moment);
  // In a run with several phases, each route contributes its median.
  const kind = isEstimate(ways) ? "Estimated" : run.phases.length > 1 ? "Typical" : "Mean";
  const latency = (value = 0) => `${kind} ${operation} latency is ${ms(value)}.`;
  const answer = latency(mean);
  if (run.trouble && run.history.requests.length === 0)
    return ["The cluster never becomes ready.", `${capital(run.trouble)}.`];
  if (periodsAt(run.timeline, "one-cluster", t)[0])
    return ["Two separate clusters commit writes.", "Their data diverge. The map and the bars follow the new cluster."];
  if (operation === "read" && readsAreLocal(run)) {
    return [
      mean === undefined ? "Reads need no leader." : answer,
      inLab
        ? metricsOf(run, operation)
        : "The reads are serializable: a member responds from its local data, which may be stale.",
    ];
  }
  const [stopped] = periodsAt(run.timeline, "commit", t);
  if (leader === undefined) return withoutLeader(moment, what, stopped);
  const begun = run.history.faults.filter(({ start }) => start <= t);
  const heir = begun.findLast(
    (fault) =>
      has(fault, "moves-leader") && t < fault.start + run.cluster.election_ms && handsOver(run, fault) === leader,
  );
  if (heir && operation === "write")
    return ["Writes are rejected.", `${leader} accepts no writes while it transfers leadership to ${heir.target}.`];
  if (stopped && !heir)
    return [`${what} wait for a leader.`, `${leader} has the role of the leader, but cannot commit at the moment.`];
  const outage = !stopped && unreached(periodsAt(run.timeline, "api-server", t), operation, leader);
  if (outage) return outage;
  if (mean === undefined)
    return [
      `${what} get no response.`,
      `The leader ${leader} has a quorum, but no ${operation} reaches a member of it.`,
    ];
  const { rows, areDown } = cutOffAt(run.timeline, t);
  if (rows.length > 0) {
    const ofOthers = meanOf(withoutCutOff(run, t, ways)) ?? mean;
    const state = areDown ? `${rows.length === 1 ? "is" : "are"} down` : "cannot reach the leader";
    return [
      `${list(rows.map(({ label }) => label))} ${state}.`,
      `For the others, ${kind.toLowerCase()} ${operation} latency is ${ms(ofOthers)}.`,
    ];
  }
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
  const defrag = begun.find((fault) => has(fault, "defragments") && t < (fault.end ?? Infinity));
  if (defrag) {
    const others = meanOf(ways.filter(({ member }) => member !== defrag.target));
    return [
      others === undefined ? `${what} are blocked.` : latency(others),
      `${what} sent to ${defrag.target} wait until its defragmentation ends.`,
    ];
  }
  if (inLab) return [answer, metricsOf(run, operation)];
  const [from, to] = run.summary?.congested_line?.split("->") ?? [];
  const { queue_ms } = lineStateAt(run, from, to, t);
  if (queue_ms > mean / 10)
    return [answer, `The cluster's packets now wait ${ms(queue_ms)} in the queue of the link from ${from} to ${to}.`];
  return [answer, `Each ${operation} ${duty(run, operation, leader, majorityOf(moment) - 1)}`];
};
