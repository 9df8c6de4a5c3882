// SPDX-License-Identifier: GPL-2.0-only
// The narration of faults: their start, their immediate effect, and their end.
import { type Fault, has } from "../run/history";
import { INSTANT, largestGroup, leaderOf, majorityOf, momentOf, reachOf, turnsOf, votersOf } from "../run/members";
import { type Run, waysAt } from "../run/run";
import { nextAppend } from "./repairs";
import type { Step } from "./step";
import { capital, clientsOf, count, list, ms } from "./words";

/** What it means that members are of no use from now on. */
const consequence = (run: Run, t: number): string => {
  const moment = momentOf(run.lives, t);
  const [group, leader] = [largestGroup(moment), leaderOf(moment)];
  if (group.length === 0) return "No member is available.";
  if (group.length < majorityOf(moment))
    return `${capital(count(group.length))} of ${count(votersOf(moment).length)} members is not a quorum, so no new write can be committed.`;
  if (leader)
    return `The leader ${leader} still has a quorum, with ${count(reachOf(moment, leader).length)} of ${count(votersOf(moment).length)} members.`;
  const led = leaderOf(momentOf(run.lives, t - INSTANT));
  return led
    ? `Without heartbeats, the election timeouts of ${list(group)} count down.`
    : `${list(group)} can still elect a leader.`;
};

const slowDisk = (run: Run, { start, members: [name] }: Fault): string => {
  const moment = momentOf(run.lives, start);
  const leader = leaderOf(moment);
  const [before, now] = [start - INSTANT, start].map(
    (t) => waysAt(run, t, "write").find(({ member }) => member === leader)?.total_ms,
  );
  const says = `${name}'s disk becomes slow: each fsync takes ${ms(moment.get(name)?.slow ?? 0)} longer.`;
  if (before === undefined || now === undefined || start === 0) return says;
  if (name === leader) return `${says} A leader replicates entries first, but then sends nothing until its fsync ends.`;
  return `${says} ${now > before * 1.01 ? "It was in the fastest quorum, so every write takes longer." : "The fastest quorum does not need it."}`;
};

/** The first write that a member with a slow disk is asked for. */
const slowWrite = (run: Run, { effects, start, end = Infinity, members: [name] }: Fault): Step[] => {
  const write = run.history.requests.find(
    (each) => each.write && each.via === name && each.outcome === "ok" && each.start > start && each.end < end,
  );
  const before = waysAt(run, start - INSTANT, "write").find(
    ({ member, client }) => member === name && client === write?.client,
  );
  if (!effects.includes("slows-disk") || !write || !before || start === 0) return [];
  return [
    {
      t: write.start,
      end: write.end,
      says: `This write goes to ${name} and takes ${ms(write.end - write.start)}. Before the disk became slow, the ${before.estimated ? "estimated " : ""}latency was ${ms(before.ms)}.`,
    },
  ];
};

const partition = (run: Run, { start, members }: Fault): string | undefined => {
  const moment = momentOf(run.lives, start);
  const apart = moment.get(members[0])?.apart ?? [];
  const others = apart.filter((name) => moment.has(name));
  if (others.length === 0) return undefined;
  const asked = clientsOf(run.cluster).some((client) => !apart.includes(client)) ? ", but not from the API server" : "";
  return `${list(members)} ${members.length === 1 ? "is" : "are"} isolated from ${list(others)}${asked}. ${consequence(run, start)}`;
};

/** The leader that is asked to transfer leadership, unless it is the target itself. */
export const handsOver = (run: Run, { start, target }: Fault): string | undefined => {
  const leader = leaderOf(momentOf(run.lives, start - INSTANT));
  return leader === target ? undefined : leader;
};

/** etcd raft/raft.go:tickHeartbeat, abortLeaderTransfer */
const givesUp = (run: Run, fault: Fault): Step[] => {
  const [t, leader] = [fault.start + run.cluster.election_ms, handsOver(run, fault)];
  const stays =
    leader && run.lives.get(leader)?.every((turn) => turn.t < fault.start || turn.t > t || turn.is.role === "leader");
  return has(fault, "moves-leader") && stays
    ? [
        {
          t,
          says: `${fault.target} has not taken over within an election timeout, so ${leader} aborts the transfer and remains the leader.`,
        },
      ]
    : [];
};

const handOver = (run: Run, { start, target }: Fault): string => {
  const leader = leaderOf(momentOf(run.lives, start - INSTANT));
  if (!leader) return `Leadership cannot be transferred to ${target}, because no leader has a quorum.`;
  if (leader === target) return `${target} is already the leader, so no transfer is needed.`;
  return `${leader} starts to transfer leadership to ${target}. It rejects writes during the transfer.`;
};

const narrationOf = ({ narration, target }: Fault) => narration.map((sentence) => sentence?.split("%").join(target));

/** A fault's own words, and what its effects mean at that moment. */
const startOf = (run: Run, fault: Fault): string => {
  const { type, target, start, members } = fault;
  const [says = `The fault "${type}" is injected: ${target}.`] = narrationOf(fault);
  if (has(fault, "cuts-paths")) return partition(run, fault) ?? says;
  if (has(fault, "slows-disk")) return slowDisk(run, fault);
  if (has(fault, "moves-leader")) return handOver(run, fault);
  if (has(fault, "shuts-down") && leaderOf(momentOf(run.lives, start - INSTANT)) === target)
    return `${says} As the leader, it first tries to transfer leadership.`;
  const isSudden = has(fault, "stops-member", "pauses-member") && !has(fault, "shuts-down", "fills-disk");
  return isSudden && members.length > 0 ? `${says} ${consequence(run, start)}` : says;
};

/** Members that start again have their sentence from `starts`. */
const endOf = (run: Run, fault: Fault, end: number): string | undefined => {
  const { target, members, result, lasts } = fault;
  const [[, says], member] = [narrationOf(fault), momentOf(run.lives, end).get(members[0] ?? target)];
  if (result && result !== "ok") return `etcd rejects the request: "${result}".`;
  if (has(fault, "stops-member")) return says ?? (member ? undefined : `${target} restarts.`);
  if (lasts && members.length === 1 && !member?.up) return undefined;
  if (has(fault, "cuts-paths")) return `${says} ${list(members) || "Every node"} can be reached again.`;
  return has(fault, "adds-member") && member?.seat === "learner"
    ? `${says} As a learner, it receives the Raft log but does not vote.`
    : says;
};

const starts = (run: Run): Step[] =>
  turnsOf(run.lives, ({ was, is }) => is.up && !was.up).map(({ t, name, was }) => {
    if (was.last === 0) return { t, says: `${name} starts with an empty Raft log.` };
    const moment = momentOf(run.lives, t);
    const [own, leaders] = [name, leaderOf(moment) ?? name].map((each) => moment.get(each)?.last ?? 0);
    const known = leaders > own && t >= run.history.window[0] && t <= run.history.window[1];
    return {
      t,
      end: known ? nextAppend(run, t) : undefined,
      says: `${name} restarts${known ? `. Its Raft log ends at entry ${own}, and the leader's at entry ${leaders}.` : " from the data on its disk."}`,
    };
  });

export const faults = (run: Run): Step[] => [
  ...run.history.faults
    .filter(({ target }) => target !== "")
    .flatMap((fault) => {
      const { start, end } = fault;
      const says = end !== undefined && endOf(run, fault, end);
      const ends = says ? [{ t: end, says }] : [];
      return [{ t: start, says: startOf(run, fault) }, ...slowWrite(run, fault), ...givesUp(run, fault), ...ends];
    }),
  ...starts(run),
];
