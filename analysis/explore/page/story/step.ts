// SPDX-License-Identifier: GPL-2.0-only
// A step of a story: one thing that happens, and a sentence for it.
import type { Change } from "../run/cluster";

export interface Step {
  t: number;
  says: string;
  end?: number; // when it has happened, if that is before the next step
  offers?: (t: number) => Change; // what the next step does at that time, if the reader does not
}
