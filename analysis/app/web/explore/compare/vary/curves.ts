// SPDX-License-Identifier: GPL-2.0-only
// The runs of a sweep as curves, and where two curves cross.
import type { SideName } from "../../link/situation";
import type { Warning } from "../pair/answers";
import type { Both } from "../pair/pairs";

/** A run has metrics, or the reason why it failed. */
export interface Sample {
  metrics?: Record<string, number | undefined>;
  warnings?: Warning[];
  is_burst?: boolean;
  error?: string;
}

export interface CurvePoint {
  x: number;
  seeds: (number | undefined)[]; // the metric by seed
  y?: number; // their mean
  low?: number;
  high?: number;
  runs: number; // that have ended
  trouble: string; // why the value cannot be taken as it stands; empty: it can
  doubt: string; // a warning about its precision; empty: there is none
}

export interface Crossover {
  x: number;
  y: number;
  between: [number, number]; // the nearest stops at which the sides clearly differ
  before: SideName; // the side that is lower up to there
}

const mean = (values: number[]) => values.reduce((sum, value) => sum + value, 0) / values.length;

/** Warnings that make a run unlike its neighbours on the curve, or its result unreliable. */
const DISQUALIFYING = ["unreachable-member", "lagging-member", "fault-not-reached", "loss-limited"];

/** Warnings that leave a value usable, but that the band over the seeds does not show. */
const DOUBTFUL = ["start-up", "drift", "rare-events", "needs-packets", "default-queue", "background-unused"];

const troubleOf = (samples: Sample[], metric: string) => {
  const error = samples.find((sample) => sample.error)?.error;
  if (error) return error;
  const warnings = samples.flatMap((sample) => sample.warnings ?? []);
  const serious = warnings.find(({ code }) => DISQUALIFYING.includes(code));
  if (serious) return serious.message;
  if (warnings.some(({ code }) => code === "overloaded") && metric.endsWith("_ms"))
    return "the cluster is overloaded, so latency grows with the length of the run";
  if (samples.some((sample) => sample.is_burst))
    return "the run is too short for this load, so it shows only the start-up; raise the request count";
  const isLatency = ["mean_ms", "p50_ms", "p99_ms"].includes(metric);
  return isLatency && samples.some(({ metrics }) => metrics?.failed)
    ? "some requests failed, and the latency covers only the successful ones"
    : "";
};

/** @param samples by seed; a run that has not ended is missing */
export const pointOf = (x: number, samples: (Sample | undefined)[], metric: string): CurvePoint => {
  const ended = samples.filter((sample) => sample !== undefined);
  const seeds = Array.from(samples, (sample) => sample?.metrics?.[metric]);
  const values = seeds.filter((value) => value !== undefined);
  const spread = values.length > 0 ? { y: mean(values), low: Math.min(...values), high: Math.max(...values) } : {};
  const doubt = ended.flatMap(({ warnings = [] }) => warnings).find(({ code }) => DOUBTFUL.includes(code));
  return { x, seeds, ...spread, runs: ended.length, trouble: troubleOf(ended, metric), doubt: doubt?.message ?? "" };
};

/** Smaller differences count as none. */
const TIE = 0.001;

/** The side that is lower with every seed that both have. None if the seeds disagree, or a value is in doubt. */
export const lowerOf = (a: CurvePoint, b: CurvePoint): SideName | undefined => {
  const signs = a.seeds.flatMap((value, i) => {
    const other = b.seeds[i];
    if (value === undefined || other === undefined) return [];
    return Math.abs(value - other) > TIE * Math.max(value, other) ? Math.sign(value - other) : 0;
  });
  if (a.trouble || b.trouble || !signs[0] || signs.some((sign) => sign !== signs[0])) return undefined;
  return signs[0] < 0 ? "A" : "B";
};

/** By linear interpolation between the stops at which the sides clearly differ. */
export const crossoversOf = ({ A, B }: Both<CurvePoint[]>): Crossover[] => {
  const clear = A.flatMap(({ x, y = 0 }, i) => {
    const lower = lowerOf(A[i], B[i]);
    return lower ? { x, y, lower, gap: y - (B[i].y ?? 0) } : [];
  });
  return clear.slice(1).flatMap((next, i): Crossover[] => {
    const last = clear[i];
    if (last.lower === next.lower) return [];
    const part = last.gap / (last.gap - next.gap);
    const [x, y] = [last.x + part * (next.x - last.x), last.y + part * (next.y - last.y)];
    return [{ x, y, between: [last.x, next.x], before: last.lower }];
  });
};
