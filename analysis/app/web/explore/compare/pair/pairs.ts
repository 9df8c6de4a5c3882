// SPDX-License-Identifier: GPL-2.0-only
// Pairs of scenarios: the thesis' own, and how a pair changes.
import type { Pair, SideName, Situation } from "../../link/situation";

export const SIDES: SideName[] = ["A", "B"];

export type Both<T> = Record<SideName, T>;

export const otherOf = (side: SideName): SideName => (side === "A" ? "B" : "A");

export const both = <T>(of: (side: SideName) => T): Both<T> => ({ A: of("A"), B: of("B") });

export const bothAwaited = async <T>(of: (side: SideName) => Promise<T>): Promise<Both<T>> => {
  const [A, B] = await Promise.all(SIDES.map(of));
  return { A, B };
};

/** Two built-in scenarios. On the thesis' links, which lose no packets, the fast transport is accurate. */
export const builtInPair = (A: string, B: string, more: object = {}): Pair =>
  both((side) => ({ title: "", scenario: JSON.stringify({ extends: { A, B }[side], transport: "message", ...more }) }));

/** Nothing is random in the thesis' setup, so a short run has the same mean as a long one. */
export const SHORT_RUN = { workload: { count: 60, warmup: 6 } };

export const THESIS_PAIR = builtInPair("baseline", "optimised", SHORT_RUN);

export const pairOf = ({ compare }: Situation): Pair => compare ?? THESIS_PAIR;

const EDITED = " (edited)";

/** A title may no longer be true after an edit, so it says that there was one. */
export const withEdit = (pair: Pair, side: SideName, scenario: string): Pair => {
  const { title, scenario: before } = pair[side];
  if (scenario === before) return pair;
  return { ...pair, [side]: { title: !title || title.endsWith(EDITED) ? title : title + EDITED, scenario } };
};

/**
 * Compare with the cluster of a situation: as the side that it was opened from, or else as both sides. A lab stays
 * open, and so does its cluster.
 */
export const comparing = (situation: Situation): Situation => {
  const { scenario = "{}", side, compare, lab, places } = situation;
  return {
    view: "compare",
    compare: side && compare ? withEdit(compare, side, scenario) : both(() => ({ title: "", scenario })),
    ...(lab ? { lab, scenario, places } : {}),
  };
};
