// SPDX-License-Identifier: GPL-2.0-only
// The challenges (`lesson` in links) on the app's first cluster: a question, or a goal that is checked during playback.
import type { Effect } from "../../shared/run/history";
import { largestGroup, momentOf, turnsOf } from "../../shared/run/members";
import { meanOf, type Run, waysAt } from "../../shared/run/run";
import { isOverwritten } from "../../shared/story/repairs";

export interface Lesson {
  name: string; // used in links
  title: string;
  minutes: number;
  text: string;
  question?: { choices: string[]; right: number; hint: string };
  goal?: (run: Run, now: number) => boolean;
  because: string;
}

/** Whether the cluster is still the thesis', and has had only faults with this one effect. */
const only = (effect: Effect, { cluster, history }: Run) =>
  cluster.links
    .map(({ ends, rtt_ms }) => `${[...ends].sort()} ${rtt_ms}`)
    .sort()
    .join("; ") === "api,e1 250; api,e2 50; api,e3 110; e1,e2 300; e1,e3 160; e2,e3 160" &&
  !cluster.proxy &&
  cluster.accounting === "etcd" &&
  cluster.settings["client.balancer"]?.value === "round-robin" &&
  history.faults.every(({ effects }) => String(effects) === effect);

const meanAt = (run: Run, now: number) => meanOf(waysAt(run, now, "write")) ?? Infinity;

export const LESSONS: Lesson[] = [
  {
    name: "hops",
    title: "Why does a write take 710\u00a0ms?",
    minutes: 2,
    text: "The RTT from the API server to e1 is 250 ms, but a write through e1 takes 710 ms. What adds the other 460 ms?",
    question: {
      choices: [
        "The disk and CPU of e1",
        "Forwarding to the leader, and replication to a quorum",
        "A retry by the API server",
      ],
      right: 1,
      hint: "Look at the bar of e1. Which segments lie between its two ends?",
    },
    because: "The RTT from e1 to the leader is 300 ms, and the leader waits 160 ms for e3 to acknowledge the entry.",
  },
  {
    name: "better-leader",
    title: "Find a better leader",
    minutes: 3,
    text: "Click a member and choose Make leader. Which leader brings the mean write latency below 410 ms? Do not change anything else.",
    goal: (run, now) => only("moves-leader", run) && meanAt(run, now) < 410,
    because:
      "e3 is in the middle, with an RTT of 160 ms to both other members. With round robin, that matters more than being close to the API server.",
  },
  {
    name: "dead-member",
    title: "Cut latency with a crash",
    minutes: 3,
    text: "Crash one member so that the mean write latency drops below 350 ms. Why does it drop, and what does the cluster lose?",
    goal: (run, now) =>
      only("stops-member", run) && largestGroup(momentOf(run.lives, now)).length === 2 && meanAt(run, now) < 350,
    because: "Without e1, no write takes the slowest path. However, one more crash would now stop all writes.",
  },
  {
    name: "unheard-leader",
    title: "Isolate the leader",
    minutes: 5,
    text: "Isolate the leader just before a write reaches it, and reconnect it 5 s later. What happens to the entry that only the old leader has?",
    goal: (run, now) => turnsOf(run.lives, isOverwritten).some(({ t }) => t <= now),
    because:
      "The new leader overwrites it. The entry was never committed or acknowledged, so no guarantee is violated.",
  },
  {
    name: "longest-wait",
    title: "Make a write wait for 3\u00a0s",
    minutes: 4,
    text: "Crash the leader, then drag the × on the timeline. Find a time at which a write that is in flight takes more than 3 s and still succeeds.",
    goal: (run) =>
      only("stops-member", run) &&
      run.history.faults.length === 1 &&
      run.history.requests.some(
        ({ start, end, outcome }) => outcome === "ok" && end - start > 3000 && start < run.history.faults[0].start,
      ),
    because:
      "The leader replicated the entry, but crashed before it announced the commit. The new leader has the entry and commits it.",
  },
];
