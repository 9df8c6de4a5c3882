// SPDX-License-Identifier: GPL-2.0-only
// The runs of a sweep as curves.
import type { Point } from "../pair/answers";

/** A run has metrics, or the reason why it failed. */
export type Sample = Partial<Point> & { error?: string };

export interface CurvePoint {
  x: number;
  y?: number; // the mean over the seeds
  low?: number;
  high?: number;
  runs: number; // that have ended
  results: number[]; // by seed
  trouble: string; // why the value cannot be taken as it stands; empty: it can
  doubt: string; // a warning about its precision; empty: there is none
}

const mean = (values: number[]) => values.reduce((sum, value) => sum + value, 0) / values.length;

const troubleOf = ({ error, troubles, is_burst }: Sample, metric: string) =>
  error ||
  troubles?.[metric] ||
  (is_burst ? "the run is too short for this load, so it shows only the start-up; raise the request count" : "");

/** @param samples by seed; a run that has not ended is missing */
export const pointOf = (x: number, samples: (Sample | undefined)[], metric: string): CurvePoint => {
  const ended = samples.filter((sample) => sample !== undefined);
  const values = ended.flatMap((sample) => sample.metrics?.[metric] ?? []);
  const spread = values.length > 0 ? { y: mean(values), low: Math.min(...values), high: Math.max(...values) } : {};
  const trouble = ended.map((sample) => troubleOf(sample, metric)).find(Boolean) ?? "";
  const doubt = ended.map(({ doubts }) => doubts?.[metric]).find(Boolean) ?? "";
  return { x, ...spread, runs: ended.length, results: values, trouble, doubt };
};
