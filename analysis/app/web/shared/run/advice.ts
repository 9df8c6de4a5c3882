// SPDX-License-Identifier: GPL-2.0-only
// The question "advise" (explorer.h) and its answer, which is that of `etcdlab advise --json`. Sites are called as in
// the table.

import type { ClusterNode } from "./cluster";

export interface AdviceQuestion {
  table: string; // its text
  members?: number;
  api_servers?: string[]; // their sites; none: one beside each member
  topology?: "stacked" | "external"; // none: what such a cluster usually is
  price_per_gb?: number;
  with?: string; // a site that must have a member
  settings?: string[]; // as for --set
  placed?: string[]; // the members' sites of a placement that is listed however it ranks
}

/** Where a cluster is among the placements (placement-answer.h). */
export interface Placement {
  question: AdviceQuestion; // with the cluster's RTTs, size, API servers and settings
  asked: AdviceQuestion; // the same, with `placed` if its advice would lack the cluster
  choice: string; // the name of the cluster's placement
  members: string[]; // their sites
  nodes: ClusterNode[];
  ignored: string[]; // what the advice cannot take from the cluster
}

/** What a write costs while a site leads. */
export interface Leader {
  mean_ms: number;
  from: Record<string, number>; // by the site of the API server
}

interface Loss {
  writes_go_on: boolean;
  takes?: string; // if they do not: "2 of 3 members"
  way_out?: string; // a sentence, if the site never comes back
  leaders?: Record<string, Leader>; // if they do: those that may lead then
  pause_s?: number; // once it is simulated, with the leader in it
  longest_pause_s?: number;
  kubernetes_outage_s?: number; // an estimate, once it is simulated
}

export interface Site {
  name: string;
  in_scenario: string; // its name there
  members: string[];
  api_servers: string[]; // their nodes; if stacked, those of members
}

export interface Choice {
  name: string;
  sites: Site[]; // those with a member or an API server
  scenario: object; // short, without a leader
  endpoints: "all" | "local" | "proxy"; // of API servers
  simulated: boolean; // else its figures are the formula's
  mean_ms: number;
  leaders: Record<string, Leader>;
  losses: Record<string, Loss>; // of each of its sites
  kubernetes?: string; // when it works again after a loss, and what that assumes
  as_good: boolean; // as the best; so is the best itself
  reason: string; // a few words: "best", "as good", "milan is 9.8 ms from the next", "dc2 must not die"
  limits: { between: [string, string]; says: string }[]; // published ones that it is beyond
  free_of_charge: string[]; // "disks", "processors"
  dollars_per_million?: number; // writes, if there is a price
  election_timeout_ms: number;
  to_type: {
    topic: "build" | "timers" | "witness" | "leader" | "way-out";
    title: string;
    says: string;
    lines: string[];
  }[]; // each of `lines` is a block to copy
  failure?: string; // of its simulation; then only `name` is there
}

export interface Advice {
  answer: string;
  table: { sites: string[]; rtt_ms: (number | null)[][]; warnings: string[] };
  choices: Choice[]; // best first
  /** Of a table with two sites: the question with a third one, and what that would change. */
  third_site?: { table: string; api_servers: string[]; assumed_ms: number; within_ms: number; says: string };
}
