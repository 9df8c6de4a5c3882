// SPDX-License-Identifier: GPL-2.0-only
// The narration of a run: a sentence for each step, derived from the run's history.
import { INSTANT, leaderOf, momentOf, votersOf } from "../run/members";
import type { Run } from "../run/run";
import { campaigns } from "./campaigns";
import { faults } from "./faults";
import { leaders } from "./leaders";
import { repairs } from "./repairs";
import { failures, firstRequests } from "./requests";
import type { Step } from "./step";
import { count, long } from "./words";

export const opening = ({ lives, cluster }: Run): Step => {
  const moment = momentOf(lives, 0);
  const [voters, leader] = [votersOf(moment), leaderOf(moment)];
  if (voters.length === 1)
    return {
      t: 0,
      says: `${voters[0]} is the only member. It commits writes by itself, but the cluster tolerates no failure.`,
    };
  return {
    t: 0,
    says: `The cluster has ${count(voters.length)} members. ${leader ? `The leader, ${leader}, sends heartbeats (the small dots) every ${long(cluster.heartbeat_ms)}.` : "There is no leader."}`,
  };
};

/** What follows the first requests: the time line, and in a calm run an invitation. */
const afterwards = (run: Run, last: Step, calm: boolean): Step[] => {
  const t = last.end ?? last.t;
  const pause = Math.min(t - last.t, (run.history.until - t) / 3);
  const member = leaderOf(momentOf(run.lives, t));
  const steps: Step[] = [
    {
      t,
      says: "On the timeline below, each stroke is a request. It rises until the response arrives, so its height is the latency.",
    },
  ];
  if (calm && member) {
    steps.push({
      t: t + pause,
      end: t + 2 * pause,
      says: `Now crash the leader: select ${member} and choose Crash, or press Next step.`,
      offers: (at) => ({ do: "crash", member, at: `${Math.ceil(at)}ms`, for: `${6 * run.cluster.election_ms}ms` }),
    });
  }
  return steps;
};

/** By time. What happens at the same time is told one after the other. */
export const inOrder = (told: Step[]): Step[] => {
  const steps = told.sort((a, b) => a.t - b.t).filter(({ says }, i, all) => says !== all[i - 1]?.says);
  for (let i = 1; i < steps.length; ++i) steps[i].t = Math.max(steps[i].t, steps[i - 1].t + INSTANT);
  return steps;
};

export const storyOf = (run: Run): Step[] => {
  const events = [...faults(run), ...campaigns(run), ...leaders(run), ...repairs(run), ...failures(run)].filter(
    ({ t }) => t >= 0 && t <= run.history.until,
  );
  const trouble = Math.min(...events.map(({ t }) => t));
  const first = firstRequests(run, trouble);
  const last = first.at(-1);
  const rest =
    last?.end === undefined
      ? []
      : afterwards(run, last, events.length === 0 && !run.timeline?.disturbed).filter(({ t }) => t < trouble);
  return inOrder([opening(run), ...first, ...rest, ...events]);
};
