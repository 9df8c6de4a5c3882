// SPDX-License-Identifier: GPL-2.0-only
// Plans for ninety minutes in front of people. The figures in their notes are those that the demonstrations show.
import type { Situation } from "../link/situation";

export interface Part {
  minutes: number;
  title: string;
  shows: Situation;
  notes: string[]; // for the speaker
}

export interface Lecture {
  name: string; // links have it
  title: string;
  parts: Part[];
}

const part = (minutes: number, title: string, shows: Situation, ...notes: string[]): Part => ({
  minutes,
  title,
  shows,
  notes,
});

export const LECTURES: Lecture[] = [
  {
    name: "students",
    title: "For students: how three machines agree",
    parts: [
      part(
        10,
        "Why three?",
        { story: "no-leader" },
        "**Say** that Kubernetes keeps all it knows in etcd, and that one machine is not enough.",
        "**Ask** before the second member dies: the leader lives and has all data, so why should it stop?",
        "**Conclude** that it cannot tell dead members from members that go on without it. Only a majority may decide.",
      ),
      part(
        15,
        "One write, message by message",
        { story: "write" },
        "**Ask** for a guess first: e1 is 250 ms away. How long does a write through it take?",
        "**Step** through the first write, and add up on the board: to e1, on to the leader, to a majority, and all the way back. It takes 710 ms.",
        "**Ask** them to add up the other two ways in pairs: 210 ms and 430 ms. The mean is 450 ms.",
      ),
      part(
        12,
        "The leader dies",
        { story: "election" },
        "**Step** to the death of e2. Ask who notices it, and by what.",
        "**Show** the term on each member as the votes come in. A member votes once in a term, so two cannot win it.",
        "**Show** the logs when e2 is back: it gets what it missed, and does not get the lead back.",
      ),
      part(
        8,
        "Nobody wins",
        { story: "split-vote" },
        "**Ask** what happens if two timers run out together. Then step to it.",
        "**Conclude** that chance in the timeouts ends the tie. Ask what a shorter timeout would gain, and what it would risk on these links.",
      ),
      part(
        15,
        "Two who think that they lead",
        { story: "partition" },
        "**Step** to the cut. The API server still reaches e2. Let them vote: is a write that e2 appends now safe?",
        "**Show** the dashed entry in the log of e2, and how it is overwritten when the link is back.",
        "**Conclude** that no client was told it is safe. A request that fails may or may not have happened.",
      ),
      part(
        8,
        "Is a read free?",
        { story: "reads" },
        "**Ask** why e1 cannot simply answer from what it has. Remind them of e2 behind the cut.",
        "**Step** through the read. Nothing is written, and yet it takes 710 ms.",
      ),
      part(
        7,
        "Can it be faster?",
        { story: "proxy" },
        "**Collect** ideas: another leader, fewer members, asking the leader directly.",
        "**Show** the proxy: a write takes 240 ms. Ask what it must do when the leader dies, then step there.",
      ),
      part(
        15,
        "Their turn",
        { story: "write" },
        "**Let** them open the page in pairs, at `#lesson=better-leader`: find a leader with whom the mean is lowest.",
        "**Ask** why it is not the member next to the API server.",
        "**Give** labs 1 and 13 as homework. `etcdlab lab start 1 class --names names.txt --page` gives each student numbers of his own.",
      ),
    ],
  },
  {
    name: "operators",
    title: "For operators: we stretch our control plane over three sites",
    parts: [
      part(
        10,
        "What every write waits for",
        { story: "write" },
        "**Say** that each change in Kubernetes is a write, and so is each renewal of a node's lease.",
        "**Step** through one: 710 ms through a far follower, 210 ms through the leader. Distance is paid up to three times.",
      ),
      part(
        12,
        "Two data centres are not enough",
        { table: "two-sites", lost: "dc1", view: "messages" },
        "**Ask** where the third member goes if there are two sites.",
        "**Step** to the power cut of the site with two members. The last member lives, and no write is answered.",
        "**Ask** whether two and two would help. Then the loss of either site stops writes.",
      ),
      part(
        13,
        "A witness far away",
        { table: "witness", lost: "dc1", view: "messages" },
        "**Show** that the witness costs nothing in calm times: the two near members are a majority.",
        "**Step** to the power cut. Writes go on after an election, and each now waits for the witness.",
        "**Conclude** that the cluster must be fast enough on its bad day.",
      ),
      part(
        15,
        "Three regions",
        { table: "three-regions", lost: "us-east", view: "messages" },
        "**Step** through a write, and ask which region should lead.",
        "**Step** to the loss of that region. Show how long nobody leads, and what a write costs afterwards.",
        "**Say** that nobody gives the lead back. Somebody has to run `etcdctl move-leader`.",
      ),
      part(
        10,
        "A link breaks, and all sites live",
        { story: "partition" },
        "**Step** to the cut. API servers that still reach the old leader wait, and then fail.",
        "**Ask** what their monitoring would show: every process is up.",
      ),
      part(
        8,
        "One slow disk",
        { story: "slow-disk" },
        "**Step** to the slow disk of e1: only writes through e1 suffer.",
        "**Step** to that of e3, which is in the quickest majority. Now every write waits.",
      ),
      part(
        7,
        "Maintenance",
        { story: "hand-over" },
        "**Show** that a leader can hand over without anybody waiting for a timeout. Writes are refused for a moment.",
        "**Conclude** with the rule: one member at a time, the leader last.",
      ),
      part(
        15,
        "Our own sites",
        { table: "regions" },
        "**Paste** your own table of round trips anywhere on the page.",
        "**Cut** the power of each site in turn, and note the longest pause and the dearest write.",
        '**End** with "What to type": timers and lines for kubeadm. Decide who measures the real links again before anything is built.',
      ),
    ],
  },
];
