// SPDX-License-Identifier: GPL-2.0-only
// Stories: the changes that each makes to the app's first cluster. Their narration is derived from the run.
import type { Change } from "../../shared/run/cluster";

interface Story {
  name: string; // used in links
  title: string;
  intro: string;
  at?: number; // where it starts, in ms: just before its first fault
  changes: Change[];
}

const set = (path: string, value: string): Change => ({ do: "set", path, value });
const crash = (member: string, at: string, lasts?: string): Change => ({ do: "crash", member, at, for: lasts });

/** With the default seed, two election timeouts expire together. */
const NO_SPLIT = set("seed", "2");

export const STORIES: Story[] = [
  {
    name: "write",
    title: "One write, message by message",
    intro: "Follow a write from the API server to a follower, the leader and a quorum, and back.",
    changes: [],
  },
  {
    name: "election",
    title: "Leader failover",
    intro: "The leader crashes, and the other two members elect a new one.",
    at: 2500,
    changes: [NO_SPLIT, crash("e2", "2.8s", "6s")],
  },
  {
    name: "split-vote",
    title: "A split vote without PreVote",
    intro: "The leader crashes, and both followers start an election at almost the same time.",
    at: 2500,
    changes: [set("member.version", "3.4"), crash("e2", "2.8s", "8s")],
  },
  {
    name: "hand-over",
    title: "Leadership transfer",
    intro: "The leader transfers leadership to e3, without waiting for an election timeout.",
    at: 2450,
    changes: [{ do: "move-leader", member: "e3", at: "2.6s" }],
  },
  {
    name: "partition",
    title: "The leader is partitioned",
    intro: "The leader loses contact with both followers. For a moment, two members are in the leader role.",
    at: 3500,
    // With this seed e3 times out early, and the partition starts just late enough for e2 to pass one more quorum check.
    changes: [set("seed", "7"), { do: "cut-off", member: "e2", at: "3.8s", for: "5s" }],
  },
  {
    name: "no-leader",
    title: "Loss of quorum",
    intro: "Two of three members crash, one after the other. Writes stop until one of them restarts.",
    at: 2500,
    changes: [crash("e1", "2.8s"), crash("e3", "4.8s", "5s")],
  },
  {
    name: "slow-disk",
    title: "A slow disk",
    intro: "First e1 has a slow disk, and later e3. Only one of them slows down every write.",
    at: 2500,
    changes: [
      { do: "slow-disk", member: "e1", at: "2.8s", for: "4s" },
      { do: "slow-disk", member: "e3", at: "8.8s" },
    ],
  },
  {
    name: "five-members",
    title: "Five members lose two",
    intro: "A follower crashes, and then the leader. The remaining three members are still a quorum.",
    at: 3500,
    changes: [
      { do: "add-member", round_trips: { api: "150ms", e1: "130ms", e2: "200ms", e3: "140ms" } },
      { do: "add-member", round_trips: { api: "120ms", e1: "280ms", e2: "100ms", e3: "110ms", e4: "230ms" } },
      NO_SPLIT,
      crash("e5", "3.8s"),
      crash("e2", "6.8s"),
    ],
  },
  {
    name: "snapshot",
    title: "Catching up from a snapshot",
    intro: "While e1 is down, the leader compacts its Raft log, which is kept very short here.",
    at: 2500,
    changes: [
      set("member.snapshot_count", "4"),
      set("member.snapshot_catchup_entries", "2"),
      crash("e1", "2.8s", "10s"),
    ],
  },
  {
    name: "reads",
    title: "A linearizable read",
    intro: "A read adds nothing to the Raft log, but it still waits for the leader and a quorum.",
    changes: [{ do: "load", of: "reads" }],
  },
  {
    name: "proxy",
    title: "A proxy follows the leader",
    intro:
      "A proxy sends every request to the leader. It keeps asking each member for its status, which is how it finds the new leader after a crash.",
    at: 2500,
    changes: [
      { do: "proxy", where: "apart", round_trips: { api: "20ms", e1: "230ms", e2: "60ms", e3: "90ms" } },
      NO_SPLIT,
      crash("e2", "2.8s"),
    ],
  },
];
