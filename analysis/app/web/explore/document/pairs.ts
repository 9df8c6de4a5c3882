// SPDX-License-Identifier: GPL-2.0-only
// The pair of scenarios in a document. One side, or both, is the document's cluster until it gets a scenario of its own.
import type { Comparison, Pair, Side, SideName, Work } from "./work";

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

/** The sides that are the cluster. */
export const linkedSides = ({ compare }: Work): SideName[] =>
  SIDES.filter((side) => compare?.[side]?.scenario === undefined);

export const pairOf = ({ scenario, opening, compare }: Work): Pair => ({
  ...compare,
  ...both((side) =>
    opening
      ? THESIS_PAIR[side]
      : { title: compare?.[side]?.title ?? "", scenario: compare?.[side]?.scenario ?? scenario },
  ),
});

const EDITED = " (edited)";

/** A title may no longer be true after an edit, so it says that there was one. */
export const edited = ({ title, scenario: before }: Side, scenario: string): Side => ({
  title: !title || scenario === before || title.endsWith(EDITED) ? title : title + EDITED,
  scenario,
});

/** The document after an edit of its cluster. */
export const withEditedCluster = (work: Work, scenario: string): Work => {
  if (scenario === work.scenario) return work;
  const titles = linkedSides(work).flatMap((side) => {
    const title = work.compare?.[side]?.title;
    return title ? [[side, { title: edited({ title, scenario: work.scenario }, scenario).title }]] : [];
  });
  const compare = work.compare && { ...work.compare, ...Object.fromEntries(titles) };
  return { ...work, scenario, opening: undefined, compare };
};

/** The document with another pair. @param keepsCluster whether the sides are only copies, as in a lab that grades it */
export const withPair = (work: Work, pair: Pair, keepsCluster: boolean): Work => {
  const { A: _A, B: _B, ...settings } = pair;
  const before = pairOf(work);
  if (SIDES.every((side) => pair[side].scenario === before[side].scenario && pair[side].title === before[side].title))
    return { ...work, compare: { ...work.compare, ...settings } };
  const linked = keepsCluster ? [] : linkedSides(work);
  const scenario = linked.length > 0 ? pair[linked[0]].scenario : work.scenario;
  const isLinked = (side: SideName) => linked.includes(side) && pair[side].scenario === scenario;
  const compare: Comparison = {
    ...settings,
    ...both((side) => (isLinked(side) ? { title: pair[side].title } : pair[side])),
  };
  return { ...work, scenario, opening: undefined, title: scenario === work.scenario ? work.title : undefined, compare };
};

/** The document in which a side is the cluster, and the other one is not. */
export const withSideAsCluster = (work: Work, side: SideName): Work => {
  const pair = pairOf(work);
  const { title, scenario } = pair[side];
  const drawing = scenario === work.scenario ? {} : { title: undefined, places: undefined };
  return { ...work, ...drawing, scenario, opening: undefined, compare: { ...pair, [side]: { title } } };
};

/** B becomes a copy of the cluster as it is now. So does A, if the sides are only copies. */
export const withPinnedCluster = (work: Work, keepsCluster: boolean): Work => {
  const copy = { title: "", scenario: work.scenario };
  return { ...work, opening: undefined, compare: { ...work.compare, A: keepsCluster ? copy : undefined, B: copy } };
};
