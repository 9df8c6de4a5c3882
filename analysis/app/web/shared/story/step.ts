// SPDX-License-Identifier: GPL-2.0-only
// A step of a story: one thing that happens, and a sentence for it.
import type { Change } from "../run/cluster";

export interface Step {
  t: number;
  says: string;
  end?: number; // when it has happened, if that is before the next step
  offers?: (t: number) => Change; // what the next step does at that time, if the reader does not
}

/** In ms. */
export const readingTime = ({ says }: Step): number => 900 + 180 * says.split(" ").length;

/** If nothing may move, a step's picture is of this part of its time. */
export const STILL_AT = 0.6;

/** In ms. After a longer frame the tab was away, and nobody has read on. */
export const LONGEST_FRAME = 100;
