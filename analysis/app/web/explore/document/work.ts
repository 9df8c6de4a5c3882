// SPDX-License-Identifier: GPL-2.0-only
// The document: all that the user has decided about one piece of work. Every tab is a view of it.
import type { Places } from "../../shared/map/places";
import type { AdviceQuestion } from "../../shared/run/advice";

export interface Work {
  scenario: string; // the cluster: its text, as typed
  opening?: true; // nothing has been changed, so Compare shows the thesis' comparison and not the cluster
  title?: string; // of an example of a failure
  places?: Places; // of nodes on the map
  pinned?: Pinned;
  stopped?: Record<string, Record<string, object> | undefined>; // transfers that are switched off, by link and name
  compare?: Comparison;
  sites?: AdviceQuestion; // the table of RTTs, and the constraints on placements
}

/** Bars that a link of 0.5.0 has pinned next to the current ones. */
export interface Pinned {
  operation: string;
  mean?: number;
  ways: [client: string, member: string, ms: number][];
}

export type SideName = "A" | "B";

/** A side without a title is named after what differs. */
export interface Side {
  title: string;
  scenario: string;
}

export interface CompareSettings {
  pane?: "breakdown" | "vary" | "failures"; // none: the breakdown
  vary?: Varied;
  criteria?: Criteria;
}

/** A side that has no scenario of its own is the cluster. */
export type Comparison = CompareSettings & Partial<Record<SideName, Partial<Side>>>;

/** A comparison with the scenarios of both sides. */
export type Pair = CompareSettings & Record<SideName, Side>;

/** What has been typed for a review, by the name of a score or a failure. A missing record has no fields. */
export interface Criteria {
  objectives?: Record<string, string>; // "<= 5 s", or empty
  rates?: Record<string, Rate>;
  unused?: ("objectives" | "rates")[]; // switched off, but kept
}

export interface Rate {
  perYear?: string;
  minutes?: string; // until the repair
}

/** What is left out or does not fit the scenarios gets a default. */
export interface Varied {
  setting?: string; // its path
  from?: number;
  to?: number;
  metric?: string;
}
