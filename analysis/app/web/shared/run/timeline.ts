// SPDX-License-Identifier: GPL-2.0-only
// A run's availability, as the engine observed it (report/run/timeline-picture.h). Times are ms since the load began.

export interface Span {
  from: number;
  to: number;
}

/** A time in which a row was not fully true. */
export interface Period extends Span {
  share: number; // of the connections that led to the leader, or of the time that was not bad
  down_at_end: boolean;
  reason?: "no-quorum" | "election" | "no-space" | "dead-endpoint" | "cut-off" | "not-running";
}

export interface TimelineRow {
  kind: "quorum" | "commit" | "api-server" | "kubelets" | "one-cluster" | "requests" | "controllers";
  label: string; // "API server e1"
  title: string;
  node?: string; // of an API server
  until: number; // Requests end with their measurement.
  totals: string;
  periods: Period[];
}

export interface Timeline {
  name: string;
  until: number;
  disturbed: boolean; // whether there is anything to see
  faults: (Span & { says: string })[];
  leaders: (Span & { says: string })[];
  rows: TimelineRow[]; // A run that has not finished has none.
}

/** The periods in which no leader could commit. */
export const withoutCommits = (timeline?: Timeline): Period[] =>
  timeline?.rows.find(({ kind }) => kind === "commit")?.periods ?? [];

/** For each row of a kind, its period at a time, or undefined if it is true then. */
export const periodsAt = (timeline: Timeline | undefined, of: TimelineRow["kind"], t: number): (Period | undefined)[] =>
  (timeline?.rows ?? [])
    .filter(({ kind }) => kind === of)
    .map(({ periods }) => periods.find(({ from, to, down_at_end }) => from <= t && (t < to || down_at_end)));

/** The API servers that have no path to the leader at a time, and whether all of them are down. */
export const cutOffAt = (timeline: Timeline | undefined, t: number): { rows: TimelineRow[]; areDown: boolean } => {
  const rows = (timeline?.rows ?? []).filter(({ kind }) => kind === "api-server");
  const cutOff = periodsAt(timeline, "api-server", t).flatMap((period, i) =>
    period?.share === 0 ? { row: rows[i], isDown: period.reason === "not-running" } : [],
  );
  return { rows: cutOff.map(({ row }) => row), areDown: cutOff.every(({ isDown }) => isDown) };
};

export const REASONS: Record<NonNullable<Period["reason"]>, string> = {
  "no-quorum": "no quorum",
  election: "no leader",
  "no-space": "NOSPACE alarm",
  "dead-endpoint": "no working endpoint",
  "cut-off": "cut off",
  "not-running": "not running",
};
