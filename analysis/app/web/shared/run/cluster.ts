// SPDX-License-Identifier: GPL-2.0-only
// What an engine tells of a scenario without simulating it, and the changes that it makes: "cluster" and "change"
// (explorer.h).

export interface ClusterNode {
  name: string;
  member: boolean; // also one that has yet to join
  api: boolean;
  proxy: boolean;
  site?: string;
  workers?: number; // if it stands for the workers of its site
}

export interface Link {
  ends: [string, string];
  rtt_ms: number;
}

/** A line that two sites share. */
export interface Line {
  ends: [string, string];
  rate_bps: number;
  queue: number; // packets
  discipline: string;
  transfers: string[]; // the names of the bulk flows between these sites
}

/** How a cluster is at a moment. */
export interface Condition {
  leader: string;
  voters: string[];
  away: string[]; // members that are of no use to the leader: dead, paused, cut off
  slow: Record<string, number>; // ms more for each sync
}

export interface Way {
  client: string;
  member: string;
  share: number; // of this client's calls
  total_ms: number;
  hops: { name: string; ms: number; node?: string }[]; // as `etcdlab explain` names them
}

/** By formula, through each voter that is not away. Without a majority there are no ways. */
interface Costs {
  write: Way[];
  read: Way[]; // linearizable, unless all reads of the workload are serializable
}

export interface Setting {
  value: string;
  choices?: string[];
}

export interface Cluster {
  description: string;
  nodes: ClusterNode[];
  links: Link[];
  lines?: Line[];
  /**
   * By path: member.{version,disk,cpu,heartbeat_interval,election_timeout}, client.balancer, workload.{rate,count},
   * leader, transport, seed.
   */
  settings: Record<string, Setting | undefined>;
  heartbeat_ms: number;
  election_ms: number;
  quorum: number; // of the initial members
  accounting: "etcd" | "thesis";
  endpoints: "all" | "local" | "proxy"; // of API servers
  proxy?: string; // its target policy
  load?: "writes" | "reads" | "both"; // none: Kubernetes or a log decides
  warnings: string[];
  costs: Costs[]; // one for each of the question's `conditions`
}

export type Strike = "crash" | "pause" | "cut-off" | "slow-disk" | "move-leader";

/**
 * Times and round trips are texts with a unit, as in scenarios: "3380ms". `fault` is an index in the scenario's list.
 */
export type Change =
  | { do: Strike; member: string; at: string; for?: string }
  | { do: "site-loss"; site: string; at: string; for?: string }
  | { do: "end-fault"; fault: number; at?: string } // without `at` it never ends
  | { do: "move-fault"; fault: number; at: string }
  | { do: "drop-fault"; fault: number }
  | { do: "round-trip"; ends: [string, string]; rtt: string } // of nodes or sites
  | { do: "links-by-site" }
  | { do: "add-member" | "add-api-server"; site?: string; round_trips?: Record<string, string> } // to the nodes that there are
  | { do: "remove"; node: string }
  | { do: "proxy"; where: "nowhere" | "beside" | "apart"; round_trips?: Record<string, string> }
  | { do: "load"; of: "writes" | "reads" | "both" }
  | { do: "set"; path: string; value: string };
