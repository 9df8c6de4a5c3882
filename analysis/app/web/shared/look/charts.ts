// SPDX-License-Identifier: GPL-2.0-only
// What the charts of the page and of reports share. style/charts.css has their look.
import { clamp, svg } from "../dom";
import { sum } from "../run/run";
import { isWork } from "../story/requests";

/** The largest of 1, 2, 5, 10, … that is at most `value`. */
export const round = (value: number): number => {
  const power = 10 ** Math.floor(Math.log10(value));
  return power * ([5, 2].find((factor) => factor * power <= value) ?? 1);
};

/** Fills what has the class `gap`. A document needs it once. */
export const hatching = (): SVGElement =>
  svg(
    "svg",
    { id: "patterns", "aria-hidden": "true" },
    svg(
      "pattern",
      { id: "hatching", width: 7, height: 7, patternUnits: "userSpaceOnUse", patternTransform: "rotate(45)" },
      svg("path", { d: "M1 0v7" }),
    ),
  );

/** The same as DisplayName in analysis/closed-form/explain.h. */
const DISPLAY_NAMES: Record<string, string> = { "disk sync": "fsync", "read index answer": "read index response" };

const kindOf = (hop: string) =>
  isWork(hop) ? "work" : /quorum/.test(hop) ? "copy" : /client|proxy/.test(hop) ? "write" : "pass";

/**
 * The parts of a way's bar: the formula's hops, and what the simulation `took` beyond them. A kind is the class of a
 * colour.
 */
export const stretchesOf = (
  hops: { name: string; ms: number; node?: string }[],
  took: number,
): { kind: string; time: number; name: string }[] => {
  const total = sum(hops.map(({ ms }) => ms));
  // The formula only estimates fsync and CPU time, so these shrink first if the simulation was faster.
  const work = sum(hops.filter(({ name }) => isWork(name)).map(({ ms }) => ms));
  const shareOf = (name: string) => clamp(isWork(name) ? (took - total + work) / work : took / (total - work), 0, 1);
  return [
    ...hops.map(({ name, ms, node }) => ({
      kind: kindOf(name),
      time: ms * shareOf(name),
      name: (DISPLAY_NAMES[name] ?? name) + (node ? ` (${node})` : ""),
    })),
    { kind: "work", time: took - total, name: "waiting" },
  ].filter(({ time }) => time > took / 200);
};
