// SPDX-License-Identifier: GPL-2.0-only
// Plans for lectures of ninety minutes. The numbers in their notes are those that the demos show.
import type { Link } from "../link/link";

export interface Part {
  minutes: number;
  title: string;
  shows: Link;
  notes: string[]; // for the speaker
}

export interface Lecture {
  name: string; // used in links
  title: string;
  parts: Part[];
}

const part = (minutes: number, title: string, shows: Link, ...notes: string[]): Part => ({
  minutes,
  title,
  shows,
  notes,
});

/** In ms. A site loses power after 2 s (sites/placement.ts). */
const BEFORE_POWER_CUT = 1600;

export const LECTURES: Lecture[] = [
  {
    name: "students",
    title: "For students: how Raft reaches consensus",
    parts: [
      part(
        10,
        "Why three members?",
        { story: "no-leader" },
        "**Explain** that Kubernetes stores all its state in etcd, so a single machine would be a single point of failure.",
        "**Ask** before the second member crashes: the leader is still running and has all the data, so why should it stop accepting writes?",
        "**Conclude** that it cannot distinguish crashed members from members that continue without it. Only a quorum, which is a majority of the members, may commit a write.",
      ),
      part(
        15,
        "One write, message by message",
        { story: "write" },
        "**Ask** for a guess first. The round-trip time (RTT) from the API server to e1 is 250 ms. What is the latency of a write through e1?",
        "**Step** through the first write, and add up its hops on the board: to e1, to the leader, to a quorum, and all the way back. The total is 710 ms.",
        "**Ask** the students to calculate the other two paths in pairs. They take 210 ms and 430 ms, so the mean is 450 ms.",
      ),
      part(
        12,
        "Leader failover",
        { story: "election" },
        "**Step** to the crash of e2. Ask how the followers can detect it.",
        "**Show** each member's term as the votes arrive. A member votes only once per term, so a term has at most one leader.",
        "**Show** the Raft logs after e2 restarts. It receives the entries that it missed, and it remains a follower.",
      ),
      part(
        8,
        "A split vote",
        { story: "split-vote" },
        "**Ask** what happens if two election timeouts expire at almost the same time. Then step to the split vote.",
        "**Conclude** that randomized timeouts break the tie. Ask what a shorter election timeout would gain, and what it would risk with these RTTs.",
      ),
      part(
        15,
        "Two leaders at once",
        { story: "partition" },
        "**Step** to the partition. The API server can still reach e2. Take a vote: can e2 commit a write that it appends now?",
        "**Step** to the election of e3. From 5.1 s to 5.9 s there are two leaders: e2 in term 2, and e3 in term 3. Only e3 has a quorum, so only e3 can commit.",
        "**Explain** why e2 then steps down, although it has not heard of e3. With CheckQuorum, a leader checks once per election timeout whether a quorum has responded since its last check. The overlap depends on timing, and in many runs the old leader steps down first.",
        "**Show** the dashed entry in the Raft log of e2, and how it is overwritten about 5 s after the partition ends. Since etcd 3.5, the old connections resume only with the next retransmission of TCP.",
        "**Conclude** that this write was never acknowledged, so no guarantee is violated. In general, a client cannot know whether a write that timed out was applied.",
      ),
      part(
        8,
        "Are reads free?",
        { story: "reads" },
        "**Ask** why e1 cannot simply respond from its own database. Remind the students of the partitioned e2, whose data could be stale.",
        "**Step** through the linearizable read. It writes nothing, and it still takes 710 ms.",
      ),
      part(
        7,
        "Can writes be faster?",
        { story: "proxy" },
        "**Collect** ideas, such as a different leader, fewer members, or sending requests directly to the leader.",
        "**Show** the proxy, which reduces write latency to 240 ms. Ask what it must do when the leader crashes, and then step to the crash.",
      ),
      part(
        15,
        "Exercise",
        { story: "write" },
        "**Ask** the students to open the web app at `#lesson=better-leader` in pairs, and to find the leader with the lowest mean latency.",
        "**Ask** why it is not the member closest to the API server.",
        "**Assign** labs 1 and 13 as homework. `etcdlab lab start 1 class --names names.txt --page` gives each student their own numbers.",
      ),
    ],
  },
  {
    name: "operators",
    title: "For operators: a control plane across three sites",
    parts: [
      part(
        10,
        "What every write waits for",
        { story: "write" },
        "**Explain** that every change in Kubernetes is a write to etcd, and so is every renewal of a node's lease.",
        "**Step** through a write. It takes 710 ms through the distant follower and 210 ms through the leader. A write needs up to three round trips: to a member, to the leader and to a quorum.",
      ),
      part(
        12,
        "Two data centres are not enough",
        { table: "two-sites", lost: "dc1", view: "cluster", at: BEFORE_POWER_CUT },
        "**Ask** where the third member should go if there are only two sites.",
        "**Step** to the power cut at the site with two members. The third member keeps running, but no write succeeds.",
        "**Ask** whether two members at each site would help. They would not: the quorum is then three, so losing either site stops writes.",
      ),
      part(
        13,
        "A distant witness",
        { table: "witness", lost: "dc1", view: "cluster", at: BEFORE_POWER_CUT },
        "**Show** that a write spends only 3 ms on the network while the leader is in dc1, because the members in the two data centres form a quorum. The rest is an fsync and CPU time.",
        "**Explain** that etcd has no special witness role. The witness is a full member and can be elected like the other two. As the leader, it raises the network delay to 81 ms, and you should expect that after about one election in three.",
        "**Step** to the power cut. Writes resume after an election, and each one now waits for the witness. In this run the witness wins the election, and a write spends 84 ms on the network.",
        "**Conclude** that the cluster must be fast enough with any leader, and after the loss of any site.",
      ),
      part(
        15,
        "Three regions",
        { table: "three-regions", lost: "us-east", view: "cluster", at: BEFORE_POWER_CUT },
        "**Show** the write latency through each member, and ask which region should have the leader.",
        "**Step** to the loss of the leader's region. Show the failover time, and the write latency afterwards.",
        "**Explain** that etcd does not move leadership back when the region recovers. An operator has to run `etcdctl move-leader`.",
      ),
      part(
        10,
        "A network partition with all sites up",
        { story: "partition" },
        "**Step** to the partition. The old leader accepts one more write, which it cannot commit. That write fails only when the request times out.",
        "**Ask** what the audience's monitoring would show, given that every process is still running.",
      ),
      part(
        8,
        "One slow disk",
        { story: "slow-disk" },
        "**Step** to the slow disk of e1. Only writes through e1 become slower.",
        "**Step** to the slow disk of e3, which is part of the fastest quorum. Now every write is slower.",
      ),
      part(
        7,
        "Maintenance",
        { story: "hand-over" },
        "**Show** that a leadership transfer does not wait for an election timeout. The leader drops writes only while the transfer is in progress.",
        "**Conclude** with the rule for rolling restarts: restart one member at a time, and the leader last.",
      ),
      part(
        15,
        "Your own sites",
        { table: "regions" },
        "**Paste** your own table of RTTs anywhere in the web app.",
        "**Cut** the power at each site in turn, and note the longest outage and the highest write latency.",
        "**Finish** with the configuration below the map: the heartbeat interval, the election timeout and the settings for kubeadm. Agree on who will measure the real links again before anything is built.",
      ),
    ],
  },
];
