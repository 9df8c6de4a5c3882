// SPDX-License-Identifier: GPL-2.0-only
// What the engine returns for the requests of Compare (explorer.h).
import type { Install } from "../../../shared/chart/installs";
import type { Cluster } from "../../../shared/run/cluster";
import type { Timeline } from "../../../shared/run/timeline";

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
  assumed: string;
  measured_ms?: number; // the mean write latency or install time of a real system with this setup
}

export interface Warning {
  code: string;
  message: string;
}

/** The requests through one member. */
export interface Path {
  member: string;
  ms: number; // the simulated mean of those that succeeded
  hops: { name: string; ms: number }[]; // by formula; none with faults or Kubernetes
  omitted_ms: number; // the part of the wait for a quorum that the thesis' model leaves out
}

/** One run of a side. */
export interface Result {
  summary: string; // summary.json
  leader: string; // when the load began
  noun: "write" | "read" | "request"; // what the latencies are of
  mean_ms?: number; // with the requests that timed out
  has_timeouts: boolean;
  timeline: Timeline;
  paths: Path[];
  install?: Install;
  warnings: Warning[];
}

/** The answer of `etcdlab compare`. */
export interface Verdict {
  sentence: string;
  why: string;
  only_speed: boolean; // both sides have a latency or install time, and no failure, outage or overload
  clear: boolean; // whether they differ
  doubt: "" | "election" | "chance";
}

/** One run of a sweep. */
export interface Point {
  metrics: Record<string, number | undefined>;
  warnings: Warning[];
  is_burst: boolean; // so many of its requests were in flight at once that it shows only the start-up
}
