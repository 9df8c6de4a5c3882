// SPDX-License-Identifier: GPL-2.0-only
// What the engine returns for the requests of Compare (explorer.h).
import type { Install } from "../../../shared/chart/installs";
import type { Cluster } from "../../../shared/run/cluster";
import type { Timeline } from "../../../shared/run/timeline";
import type { SideName } from "../../document/work";

export interface NamedSetting {
  path: string; // as `--set` takes it
  name: string;
  value: string;
  json?: string; // of a list, whose value is only a summary
  common?: true;
  quantity?: "whole" | "real"; // if it is a number, with or without a unit
  choices?: string[];
  ends?: [string, string]; // if it is the RTT of a link
}

/** What is known of a scenario without simulating it. */
export interface Setup {
  cluster: Cluster;
  settings: NamedSetting[];
  metrics: Record<string, string>; // the columns of `sweep --vary`, with their paths in summary.json
  labels: Record<string, Metric>; // by column
  assumed: string;
  measured_ms?: number; // the mean write latency or install time of a real system with this setup
}

/** From the engine's table of metrics. */
export interface Metric {
  name: string;
  unit: string;
  wins: string; // what is said of the better side
}

/** The requests through one member. */
export interface Path {
  member: string;
  ms: number; // the simulated mean of those that succeeded
  hops: { name: string; ms: number }[]; // by formula; none with faults or Kubernetes
  omitted_ms: number; // the part of the wait for a quorum that the thesis' model leaves out
}

/** What `etcdlab run` prints. */
export interface Summary {
  sentence: string;
  why: string;
  leaders?: string[][]; // a table, if the scenario states no leader
  rows: [label: string, text: string][];
}

/** One run of a side. */
export interface Result {
  summary: string; // summary.json
  leader: string; // when the load began
  results: Summary;
  noun: "write" | "read" | "request"; // what the latencies are of
  mean_ms?: number; // with the requests that timed out
  has_timeouts: boolean;
  timeline: Timeline;
  paths: Path[];
  install?: Install;
}

/** The answer of `etcdlab compare`. */
export interface Verdict {
  sentence: string;
  why: string;
  verdict: "better" | "worse" | "trade-off" | "no difference" | "different loads"; // of B against A
  winner: SideName | "";
  only_speed: boolean; // a side wins by its write latency or install time, and neither has faults or is overloaded
  table: string[][] | null;
  warnings: string[];
}

/** What `etcdlab sweep` says about the curves of a sweep. */
export interface Finding {
  sentence: string;
  why: string;
  crossovers: { x: number; y: number; text: string; before: SideName }[]; // `before` is better up to there
}

/** One run of a sweep. The records are by column. */
export interface Point {
  summary: string;
  metrics: Record<string, number | undefined>;
  troubles: Record<string, string>; // why the value cannot be compared; empty: it can
  doubts: Record<string, string>; // a warning that affects it; empty: there is none
  is_burst: boolean; // so many of its requests were in flight at once that it shows only the start-up
}
