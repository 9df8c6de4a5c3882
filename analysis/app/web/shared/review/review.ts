// SPDX-License-Identifier: GPL-2.0-only
// What is drawn of a review (report/review/review-json.h). All texts are plain text.
import type { Timeline } from "../run/timeline";

export interface Review {
  answer: string;
  why: string;
  marked: [answer: string, why: string]; // see writeBadged
  method: string;
  assumed: string;
  warnings: string[];
  layouts: Layout[];
  scores: Score[];
  failures: Failure[];
  runs: Record<string, ReviewRun>;
  selected?: string; // the run to show first
}

export interface Layout {
  letter: string;
  name_parts: [main: string, small: string];
  scenario: string;
  sites: { name: string; region: string; members: string[]; api_servers: string[] }[];
  rtts: { a: string; b: string; ms: number }[];
  failure_rates: Record<string, { per_year: number; repair_s: number } | undefined>;
}

export interface Score {
  name: string;
  label: string;
  unit: string;
  more_is_better: boolean;
  objective: string; // "<= 5 s", "all 7", or empty
  bound?: number; // of that objective
  bound_unit: string;
  values: (Entry & { best: boolean; met?: boolean })[]; // by layout
}

export interface Failure {
  name: string;
  label: string;
  double: boolean;
  cells: (Entry & { outcome: "lost" | "cut" | "outage" | "none" | "empty"; total: number; lost: number })[];
}

/** A value of the scorecard or a cell of the matrix. */
export interface Entry {
  text: string;
  note: string;
  run?: string; // its key; entries may share a run
  runs?: number; // how many runs it is the worst of
}

export interface ReviewRun {
  layout: number;
  title: string;
  text: string;
  command: string;
  settings: string[]; // turn the layout's scenario into this run
  timeline: Timeline;
}
