// SPDX-License-Identifier: GPL-2.0-only
// Short lessons on the page's first cluster: a question, or a goal that marks itself while one plays.
import { largestGroup, momentOf, turnsOf } from "../../shared/run/members";
import { meanOf, type Run, waysAt } from "../../shared/run/run";
import { isOverwritten } from "../../shared/story/repairs";

export interface Lesson {
  name: string; // links have it
  title: string;
  minutes: number;
  text: string;
  question?: { choices: string[]; right: number; helps: string };
  goal?: (run: Run, now: number) => boolean;
  because: string;
}

/** Whether the cluster is still the thesis', and met only faults of one type. */
const only = (type: string, { cluster, history }: Run) =>
  cluster.links
    .map(({ ends, rtt_ms }) => `${[...ends].sort()} ${rtt_ms}`)
    .sort()
    .join("; ") === "api,e1 250; api,e2 50; api,e3 110; e1,e2 300; e1,e3 160; e2,e3 160" &&
  !cluster.proxy &&
  cluster.accounting === "etcd" &&
  cluster.settings["client.balancer"]?.value === "round-robin" &&
  history.faults.every((fault) => fault.type === type);

const meanAt = (run: Run, now: number) => meanOf(waysAt(run, now, "write")) ?? Infinity;

export const LESSONS: Lesson[] = [
  {
    name: "hops",
    title: "Where do 710 ms come from?",
    minutes: 2,
    text: "e1 is 250 ms from the API server. Yet a write through e1 takes 710 ms. What are the other 460?",
    question: {
      choices: [
        "e1's disk and processor",
        "the way to the leader and back, and a majority's copies",
        "the API server asks twice",
      ],
      right: 1,
      helps: "Look at the bar of e1: what stands between its two ends?",
    },
    because: "300 ms to the leader and back, and 160 ms until e2 knows that e3 has a copy.",
  },
  {
    name: "better-leader",
    title: "Find a better leader",
    minutes: 3,
    text: "Bring the average below 410 ms. Move nobody, kill nobody, and change no round trip.",
    goal: (run, now) => only("move-leader", run) && meanAt(run, now) < 410,
    because:
      "e3 stands in the middle: no member is farther than 160 ms from it. The best leader is not the one next to the API server.",
  },
  {
    name: "dead-member",
    title: "Faster with a dead member",
    minutes: 3,
    text: "Kill one member so that a write takes less than 350 ms. Why does it, and what did you pay for it?",
    goal: (run, now) =>
      only("crash", run) && largestGroup(momentOf(run.lives, now)).length === 2 && meanAt(run, now) < 350,
    because: "Without e1 nobody takes the long way. But now one more death stops all writes.",
  },
  {
    name: "unheard-leader",
    title: "A leader that nobody hears",
    minutes: 5,
    text: "Cut the leader off just before a write reaches it, and connect it again 5 s later. What becomes of the entry that only it has?",
    goal: (run, now) => turnsOf(run.lives, isOverwritten).some(({ t }) => t <= now),
    because: "It is overwritten. No client was told that it is safe, so no promise is broken.",
  },
  {
    name: "longest-wait",
    title: "The longest wait",
    minutes: 4,
    text: "Kill the leader, and drag the mark × on the time line to other times. Make a write wait for more than 3 s, and still succeed.",
    goal: (run) =>
      only("crash", run) &&
      run.history.faults.length === 1 &&
      run.history.requests.some(
        ({ start, end, outcome }) => outcome === "ok" && end - start > 3000 && start < run.history.faults[0].start,
      ),
    because:
      "The leader had sent its copies, but died before it could say that they are safe. The next leader has the entry, and makes it safe.",
  },
];
