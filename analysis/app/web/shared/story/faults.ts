// SPDX-License-Identifier: GPL-2.0-only
// The narration of faults: their start, their immediate effect, and their end.
import type { Fault } from "../run/history";
import { INSTANT, largestGroup, leaderOf, majorityOf, momentOf, reachOf, turnsOf, votersOf } from "../run/members";
import { type Run, waysAt } from "../run/run";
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
const slowWrite = (run: Run, { type, start, end = Infinity, members: [name] }: Fault): Step[] => {
  const write = run.history.requests.find(
    (each) => each.write && each.via === name && each.outcome === "ok" && each.start > start && each.end < end,
  );
  const before = waysAt(run, start - INSTANT, "write").find(
    ({ member, client }) => member === name && client === write?.client,
  );
  if (type !== "slow-disk" || !write || !before || start === 0) return [];
  return [
    {
      t: write.start,
      end: write.end,
      says: `This write goes to ${name} and takes ${ms(write.end - write.start)}. Before the disk became slow, the latency was ${ms(before.ms)}.`,
    },
  ];
};

const partition = (run: Run, { start, members, target }: Fault): string => {
  const moment = momentOf(run.lives, start);
  const apart = moment.get(members[0])?.apart ?? [];
  const others = apart.filter((name) => moment.has(name));
  if (others.length === 0) return `The network is partitioned: ${target}.`;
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
  return fault.type === "move-leader" && stays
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

/** The sentences for a fault's start and end. Members that start again have theirs from `starts`. */
const sentences = (run: Run, fault: Fault): [start: string, end?: string] => {
  const { type, target, start, members, result } = fault;
  const follows = members.length > 0 ? consequence(run, start) : "";
  const answer = (done: string) => (result === "ok" ? done : result && `etcd rejects the request: "${result}".`);
  const learns = run.lives.get(target)?.find(({ t, is }) => t >= start && is.seat !== "none")?.is.seat === "learner";
  switch (type) {
    case "crash":
      return members.length > 0
        ? [`${target} crashes. ${follows}`]
        : [`The ${target} crashes.`, `The ${target} restarts.`];
    case "site-loss":
    case "power-off":
      return [`${target} loses power. ${follows}`, `Power is restored at ${target}.`];
    case "pause":
      return [
        `${target}'s process is paused. ${follows}`,
        `${target} resumes and processes the messages that have queued up.`,
      ];
    case "partition":
      return [partition(run, fault), `The partition ends, and ${list(members) || "every node"} can be reached again.`];
    case "slow-disk":
      return [slowDisk(run, fault), `${target}'s disk returns to its normal speed.`];
    case "stuck-disk":
      return [
        `${target}'s disk stops responding. ${target} will block on its next write.`,
        `${target}'s disk responds again.`,
      ];
    case "full-disk":
      return [
        `${target}'s disk is full. ${target} will crash on its next write.`,
        `${target}'s disk has free space again.`,
      ];
    case "move-leader":
      return [handOver(run, fault)];
    case "upgrade":
    case "graceful-stop":
    case "reboot":
      return [
        `${target} begins a graceful ${type === "reboot" ? "reboot" : "shutdown"}.${leaderOf(momentOf(run.lives, start - INSTANT)) === target ? " As the leader, it first tries to transfer leadership." : ""}`,
      ];
    case "link-down":
      return [`The link ${target} goes down.`, `The link ${target} is up again.`];
    case "link-change":
      return [`The settings of the link ${target} change.`, `The link ${target} returns to its previous settings.`];
    case "defrag":
      return [
        `${target} starts defragmentation. It serves no clients meanwhile, but still replicates the Raft log.`,
        `${target} finishes defragmentation and serves clients again.`,
      ];
    case "add-member":
      return [
        `The leader is asked to add ${target}.`,
        answer(
          `${target} has been added to the cluster${learns ? " as a learner, which receives the Raft log but does not vote" : ""}.`,
        ),
      ];
    case "promote-member":
      return [`The leader is asked to promote the learner ${target}.`, answer(`${target} is now a voting member.`)];
    case "remove-member":
      return [`The leader is asked to remove ${target}.`, answer(`${target} has been removed from the cluster.`)];
    case "force-new-cluster":
      return [`${target} starts with --force-new-cluster. It keeps its data and removes all other members.`];
    default:
      return [`The fault "${type}" is injected: ${target}.`];
  }
};

const starts = (run: Run): Step[] =>
  turnsOf(run.lives, ({ was, is }) => is.up && !was.up).map(({ t, name, was }) => {
    if (was.last === 0) return { t, says: `${name} starts with an empty Raft log.` };
    const moment = momentOf(run.lives, t);
    const [own, leaders] = [name, leaderOf(moment) ?? name].map((each) => moment.get(each)?.last ?? 0);
    const known = leaders > own && t >= run.history.window[0] && t <= run.history.window[1];
    return {
      t,
      says: `${name} restarts${known ? `. Its Raft log ends at entry ${own}, and the leader's at entry ${leaders}.` : " from the data on its disk."}`,
    };
  });

export const faults = (run: Run): Step[] => [
  ...run.history.faults
    .filter(({ target }) => target !== "")
    .flatMap((fault) => {
      const [start, end] = sentences(run, fault);
      const dead =
        ["pause", "partition", "slow-disk", "stuck-disk"].includes(fault.type) &&
        fault.members.length === 1 &&
        !momentOf(run.lives, fault.end ?? 0).get(fault.members[0])?.up;
      const ends = end && fault.end !== undefined && !dead ? [{ t: fault.end, says: end }] : [];
      return [{ t: fault.start, says: start.trim() }, ...slowWrite(run, fault), ...givesUp(run, fault), ...ends];
    }),
  ...starts(run),
];
