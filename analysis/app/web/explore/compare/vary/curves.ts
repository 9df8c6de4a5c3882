// SPDX-License-Identifier: GPL-2.0-only
// The runs of a sweep as curves, and where two curves cross.
import type { SideName } from "../../link/situation";
import type { Point } from "../pair/answers";
import type { Both } from "../pair/pairs";

/** A run has metrics, or the reason why it failed. */
export type Sample = Partial<Point> & { error?: string };

export interface CurvePoint {
  x: number;
  y?: number; // the mean over the seeds
  low?: number;
  high?: number;
  runs: number; // that have ended
  wins: boolean; // whether it is clearly better than the other side
  trouble: string; // why the value cannot be taken as it stands; empty: it can
  doubt: string; // a warning about its precision; empty: there is none
}

export interface Crossover {
  x: number;
  y: number;
  between: [number, number]; // the nearest stops at which the sides clearly differ
  before: SideName; // the side that is better up to there
}

const mean = (values: number[]) => values.reduce((sum, value) => sum + value, 0) / values.length;

const troubleOf = ({ error, troubles, is_burst }: Sample, metric: string) =>
  error ||
  troubles?.[metric] ||
  (is_burst ? "the run is too short for this load, so it shows only the start-up; raise the request count" : "");

/** @param samples by seed; a run that has not ended is missing */
export const pointOf = (x: number, samples: (Sample | undefined)[], metric: string, wins = false): CurvePoint => {
  const ended = samples.filter((sample) => sample !== undefined);
  const values = ended.flatMap((sample) => sample.metrics?.[metric] ?? []);
  const spread = values.length > 0 ? { y: mean(values), low: Math.min(...values), high: Math.max(...values) } : {};
  const trouble = ended.map((sample) => troubleOf(sample, metric)).find(Boolean) ?? "";
  const doubt = ended.map(({ doubts }) => doubts?.[metric]).find(Boolean) ?? "";
  return { x, ...spread, runs: ended.length, wins, trouble, doubt };
};

/** The side that the engine found better. Values that are marked as unusable have none. */
export const winnerOf = (a: CurvePoint, b: CurvePoint): SideName | undefined =>
  a.trouble || b.trouble || a.wins === b.wins ? undefined : a.wins ? "A" : "B";

/** By linear interpolation between the stops at which the sides clearly differ. */
export const crossoversOf = ({ A, B }: Both<CurvePoint[]>): Crossover[] => {
  const clear = A.flatMap(({ x, y = 0 }, i) => {
    const winner = winnerOf(A[i], B[i]);
    return winner ? { x, y, winner, gap: y - (B[i].y ?? 0) } : [];
  });
  return clear.slice(1).flatMap((next, i): Crossover[] => {
    const last = clear[i];
    if (last.winner === next.winner) return [];
    const part = last.gap / (last.gap - next.gap);
    const [x, y] = [last.x + part * (next.x - last.x), last.y + part * (next.y - last.y)];
    return [{ x, y, between: [last.x, next.x], before: last.winner }];
  });
};
