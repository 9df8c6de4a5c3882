// SPDX-License-Identifier: GPL-2.0-only
// Stories to watch: what is done to the page's first cluster for each. Their sentences come from the run, as always.
import type { Change } from "../../shared/run/cluster";

export interface Story {
  name: string; // links have it
  title: string;
  changes: Change[];
}

const set = (path: string, value: string): Change => ({ do: "set", path, value });
const kill = (member: string, at: string, lasts?: string): Change => ({ do: "crash", member, at, for: lasts });

/** With the first seed, two timers run out together. */
const NO_SPLIT = set("seed", "2");

export const STORIES: Story[] = [
  { name: "write", title: "One write, message by message", changes: [] },
  { name: "election", title: "The leader dies", changes: [NO_SPLIT, kill("e2", "2.8s", "6s")] },
  {
    name: "split-vote",
    title: "A split vote, without PreVote",
    changes: [set("member.version", "3.4"), kill("e2", "2.8s", "8s")],
  },
  { name: "hand-over", title: "The leader hands over", changes: [{ do: "move-leader", member: "e3", at: "2.6s" }] },
  {
    name: "partition",
    title: "The leader is cut off",
    changes: [NO_SPLIT, { do: "cut-off", member: "e2", at: "3.8s", for: "5s" }],
  },
  { name: "no-leader", title: "No majority, no leader", changes: [kill("e1", "2.8s"), kill("e3", "4.8s", "5s")] },
  {
    name: "slow-disk",
    title: "A slow disk",
    changes: [
      { do: "slow-disk", member: "e1", at: "2.8s", for: "4s" },
      { do: "slow-disk", member: "e3", at: "8.8s" },
    ],
  },
  {
    name: "five-members",
    title: "Five members lose two",
    changes: [
      { do: "add-member", round_trips: { api: "150ms", e1: "130ms", e2: "200ms", e3: "140ms" } },
      { do: "add-member", round_trips: { api: "120ms", e1: "280ms", e2: "100ms", e3: "110ms", e4: "230ms" } },
      NO_SPLIT,
      kill("e5", "3.8s"),
      kill("e2", "6.8s"),
    ],
  },
  {
    name: "snapshot",
    title: "Away too long, with logs kept short",
    changes: [
      set("member.snapshot_count", "4"),
      set("member.snapshot_catchup_entries", "2"),
      kill("e1", "2.8s", "10s"),
    ],
  },
  { name: "reads", title: "What a read costs", changes: [{ do: "load", of: "reads" }] },
  {
    name: "proxy",
    title: "A proxy follows the leader",
    changes: [
      { do: "proxy", where: "apart", round_trips: { api: "20ms", e1: "230ms", e2: "60ms", e3: "90ms" } },
      NO_SPLIT,
      kill("e2", "2.8s"),
    ],
  },
];
