// SPDX-License-Identifier: GPL-2.0-only
// The narration of log repair: missed entries, overwritten entries, and snapshots.
import type { Kind } from "../run/history";
import { INSTANT, leaderOf, momentOf, termAt, type Turn, turnsOf, works } from "../run/members";
import type { Run } from "../run/run";
import type { Step } from "./step";

const isSnapshot = ({ was, is }: Turn) => is.snapshot > was.snapshot;

export const isOverwritten = (turn: Turn): boolean => {
  const { was, is } = turn;
  return (
    was.up && is.up && was.last > was.commit && !isSnapshot(turn) && termAt(is, was.last) !== termAt(was, was.last)
  );
};

/** When a member's log grows next, if that is soon. A step about the logs is shown until just before then. */
export const nextAppend = ({ lives, cluster }: Run, after: number): number => {
  const soon = turnsOf(lives, ({ t, was, is }) => t > after && t < after + cluster.election_ms && is.last !== was.last);
  return soon.length > 0 ? Math.min(...soon.map(({ t }) => t)) - INSTANT : after + cluster.election_ms;
};

const comesBack = ({ was, is }: Turn) => works(is) && (!works(was) || is.apart.length < was.apart.length);

/** When the message left that brought a turn about, but not before `since`. */
const sentFor = ({ history }: Run, { t, name }: Turn, kind: Kind, since: number) =>
  Math.max(
    since,
    history.messages.findLast(
      (message) => message.kind === kind && message.to === name && !message.lost && message.arrives <= t,
    )?.sent ?? t,
  );

const catchesUp = (run: Run, back: Turn): Step[] => {
  const { name } = back;
  const later = run.lives.get(name)?.filter(({ t }) => t >= back.t) ?? [];
  const grows = later.find(({ was, is }) => !works(is) || (was.up && is.last !== was.last));
  if (!grows?.is.leader || grows.is.role === "leader" || !works(grows.is) || isSnapshot(grows) || isOverwritten(grows))
    return [];
  if (works(back.was) && !back.was.apart.includes(grows.is.leader)) return []; // it is another one who comes back
  const lastOfLeader = (t: number) => {
    const moment = momentOf(run.lives, t);
    return moment.get(leaderOf(moment) ?? name)?.last ?? 0;
  };
  const [begin, end] = run.history.window;
  if (lastOfLeader(back.t) <= grows.was.last || back.t < begin || grows.t > end) return [];
  // The leader goes on appending, so a count of entries would soon be wrong.
  const sends = {
    t: sentFor(run, grows, "copy", back.t),
    says: `${grows.is.leader} sends ${name} the entries that it missed, from entry ${grows.was.last + 1} on.`,
  };
  const whole = later.find(({ t, is }) => t >= grows.t && t <= end && is.last >= lastOfLeader(t));
  if (!whole) return [sends];
  return [sends, { t: whole.t, end: nextAppend(run, whole.t), says: `${name} has caught up with the leader's log.` }];
};

const replaced = (run: Run, turn: Turn): Step[] => {
  const { t, name, was, is } = turn;
  const since = run.lives.get(name)?.findLast((each) => each.t <= t && comesBack(each))?.t ?? 0;
  if (isSnapshot(turn)) {
    const why = was.last === 0 ? "is new" : "is too far behind";
    return [
      {
        t: sentFor(run, turn, "snapshot", since),
        says: `${name} ${why}. ${is.leader} has compacted the entries that ${name} needs, so it sends a snapshot of its database.`,
      },
      { t, says: `The snapshot replaces ${name}'s log up to entry ${is.snapshot}.` },
    ];
  }
  return [
    {
      t: sentFor(run, turn, "copy", since),
      says: `The last entries in ${name}'s log were never committed. ${is.leader} sends its own entries for those indexes.`,
    },
    { t, says: `${name}'s uncommitted entries are overwritten. None of them had been acknowledged to a client.` },
  ];
};

export const repairs = (run: Run): Step[] => [
  ...turnsOf(run.lives, comesBack).flatMap((turn) => catchesUp(run, turn)),
  ...turnsOf(run.lives, (turn) => turn.is.leader !== "" && (isSnapshot(turn) || isOverwritten(turn))).flatMap((turn) =>
    replaced(run, turn),
  ),
];
