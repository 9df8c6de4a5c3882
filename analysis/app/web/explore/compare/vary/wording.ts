// SPDX-License-Identifier: GPL-2.0-only
// The headline of a sweep.
import type { Headline } from "../../../shared/story/headline";
import type { Finding } from "../pair/answers";
import type { Both } from "../../document/pairs";
import type { CurvePoint } from "./curves";
import type { Range } from "./range";

export const withUnit = (value: number | string, unit: string): string =>
  `${value}${unit && !unit.startsWith("/") ? "\u00a0" : ""}${unit}`;

export const amountOf = (value: number, unit: string): string =>
  withUnit(value >= 1000 ? Math.round(value).toLocaleString("en") : Number(value.toPrecision(3)), unit);

/** "the RTT between e1 and e2" */
export const subjectOf = ({ setting: { name, path } }: Range): string =>
  name === path ? name : `the ${/^.[A-Z]/.test(name) ? name : name.charAt(0).toLowerCase() + name.slice(1)}`;

/** In a lab, it is left to the student to interpret a single curve. */
export const questionOf = (range: Range): Finding => ({
  sentence: `How does ${subjectOf(range)} affect the result?`,
  why: "Compare the points and their bands.",
  crossovers: [],
});

/** The finding, and what the marks on the curves mean. */
export const sweepHeadline = (range: Range, curves: Both<CurvePoint[]>, { sentence, why }: Finding): Headline => {
  const troubled = range.stops.filter((_, i) => curves.A[i].trouble || curves.B[i].trouble);
  const trouble = [...curves.A, ...curves.B].find((point) => point.trouble)?.trouble.replace(/\.$/, "");
  const count = troubled.length === 1 ? "One value is" : `${troubled.length} values are`;
  const doubt = [...curves.A, ...curves.B].find((point) => !point.trouble && point.doubt)?.doubt;
  const remarks = [
    why,
    trouble && `${count} marked with a cross and not used: ${trouble}.`,
    doubt && `Some runs have a warning: ${doubt}.`,
  ];
  return [sentence, remarks.filter(Boolean).join(" ")];
};
