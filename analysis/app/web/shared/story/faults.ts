// SPDX-License-Identifier: GPL-2.0-only
// The story of faults: what strikes, what follows at once, and what heals.
import type { Fault } from "../run/history";
import { INSTANT, largestGroup, leaderOf, majorityOf, momentOf, reachOf, turnsOf, votersOf } from "../run/members";
import { type Run, waysAt } from "../run/run";
import type { Step } from "./step";
import { capital, clientsOf, count, list, ms } from "./words";

/** What it means that members are of no use from now on. */
const consequence = (run: Run, t: number): string => {
  const moment = momentOf(run.lives, t);
  const [group, leader] = [largestGroup(moment), leaderOf(moment)];
  if (group.length === 0) return "No member is left to answer.";
  if (group.length < majorityOf(moment))
    return `${capital(count(group.length))} of ${count(votersOf(moment).length)} is no majority: no new write can be safe.`;
  if (leader)
    return `${leader} still leads a majority, ${count(reachOf(moment, leader).length)} of ${count(votersOf(moment).length)}.`;
  const led = leaderOf(momentOf(run.lives, t - INSTANT));
  return led
    ? `The heartbeats stay away, and the timers of ${list(group)} run down.`
    : `${list(group)} can still elect a leader.`;
};

const slowDisk = (run: Run, { start, members: [name] }: Fault): string => {
  const moment = momentOf(run.lives, start);
  const leader = leaderOf(moment);
  const [before, now] = [start - INSTANT, start].map(
    (t) => waysAt(run, t, "write").find(({ member }) => member === leader)?.total_ms,
  );
  const says = `${name}'s disk is slow now: each sync takes ${ms(moment.get(name)?.slow ?? 0)} more.`;
  if (before === undefined || now === undefined || start === 0) return says;
  if (name === leader) return `${says} A leader sends its copies first, but nothing else until its own sync is done.`;
  return `${says} ${now > before * 1.01 ? "It was part of the quickest majority, so every write waits longer." : "The quickest majority does not need it."}`;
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
      says: `This write goes to ${name}, and takes ${ms(write.end - write.start)}. With the quick disk it was ${ms(before.ms)}.`,
    },
  ];
};

const partition = (run: Run, { start, members, target }: Fault): string => {
  const moment = momentOf(run.lives, start);
  const apart = moment.get(members[0])?.apart ?? [];
  const others = apart.filter((name) => moment.has(name));
  if (others.length === 0) return `The network parts: ${target}.`;
  const asked = clientsOf(run.cluster).some((client) => !apart.includes(client)) ? ", but not from the API server" : "";
  return `${list(members)} ${members.length === 1 ? "is" : "are"} cut off from ${list(others)}${asked}. ${consequence(run, start)}`;
};

/** Who is asked to hand over, if that is somebody else. */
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
    ? [{ t, says: `${fault.target} has not taken over within an election timeout. ${leader} goes on leading.` }]
    : [];
};

const handOver = (run: Run, { start, target }: Fault): string => {
  const leader = leaderOf(momentOf(run.lives, start - INSTANT));
  if (!leader) return `${target} is to lead, but nobody leads a majority and could hand over.`;
  if (leader === target) return `${target} is to lead, and does so already.`;
  return `${leader} is asked to hand over to ${target}. It accepts no writes meanwhile.`;
};

/** The sentences for a fault's start and end. Members that start again have theirs from `starts`. */
const sentences = (run: Run, fault: Fault): [start: string, end?: string] => {
  const { type, target, start, members, result } = fault;
  const follows = members.length > 0 ? consequence(run, start) : "";
  const answer = (done: string) => (result === "ok" ? done : result && `etcd refuses: "${result}".`);
  const learns = run.lives.get(target)?.find(({ t, is }) => t >= start && is.seat !== "none")?.is.seat === "learner";
  switch (type) {
    case "crash":
      return members.length > 0
        ? [`${target} is dead. ${follows}`]
        : [`The ${target} is dead.`, `The ${target} starts again.`];
    case "site-loss":
      return [`${target} has no power. ${follows}`, `${target} has power again.`];
    case "pause":
      return [
        `${target} is paused: its process stands still. ${follows}`,
        `${target} goes on, and finds old messages waiting.`,
      ];
    case "partition":
      return [partition(run, fault), `${list(members) || "Everybody"} can be reached again.`];
    case "slow-disk":
      return [slowDisk(run, fault), `${target}'s disk is as quick as before.`];
    case "stuck-disk":
      return [
        `${target}'s disk answers no more. With its next write, ${target} stands still.`,
        `${target}'s disk answers again.`,
      ];
    case "full-disk":
      return [`${target}'s disk is full. With its next write, ${target} dies.`, `${target}'s disk has room again.`];
    case "move-leader":
      return [handOver(run, fault)];
    case "upgrade":
    case "graceful-stop":
      return [
        `${target} is told to stop.${leaderOf(momentOf(run.lives, start - INSTANT)) === target ? " A leader tries to hand over first." : ""}`,
      ];
    case "link-down":
      return [`The link ${target} loses every packet.`, `The link ${target} works again.`];
    case "link-change":
      return [`The link ${target} changes.`, `The link ${target} is as before.`];
    case "defrag":
      return [
        `${target} is defragmented. It answers no client meanwhile, but its log goes on.`,
        `${target} answers again.`,
      ];
    case "add-member":
      return [
        `The leader is asked to add ${target}.`,
        answer(
          `${target} belongs to the cluster now${learns ? ", as a learner: it gets the log, and has no vote" : ""}.`,
        ),
      ];
    case "promote-member":
      return [`The leader is asked to give the learner ${target} a vote.`, answer(`${target} has a vote now.`)];
    case "remove-member":
      return [`The leader is asked to remove ${target}.`, answer(`${target} is no member any more.`)];
    case "force-new-cluster":
      return [`${target} is started with --force-new-cluster: it keeps its data, and removes all others.`];
    default:
      return [`The scenario's "${type}" happens now: ${target}.`];
  }
};

const starts = (run: Run): Step[] =>
  turnsOf(run.lives, ({ was, is }) => is.up && !was.up).map(({ t, name, was }) => {
    if (was.last === 0) return { t, says: `${name} starts, with an empty log.` };
    const moment = momentOf(run.lives, t);
    const [own, leaders] = [name, leaderOf(moment) ?? name].map((each) => moment.get(each)?.last ?? 0);
    const known = leaders > own && t >= run.history.window[0] && t <= run.history.window[1];
    return {
      t,
      says: `${name} starts again${known ? `. Its log ends at entry ${own}; the leader's is at ${leaders}.` : ", with what is on its disk."}`,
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
