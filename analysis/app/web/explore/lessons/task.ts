// SPDX-License-Identifier: GPL-2.0-only
// A lab as the engine describes it.
import type { Check, Question } from "./grades";

export interface Task {
  name: string;
  title: string;
  goal: string;
  minutes: number;
  topics: string[];
  follows: string[];
  afterwards: string;
  text: string[];
  hints: string[];
  questions: Question[];
  checks: Check[];
  may_change: string[];
  scenario?: string; // of a built-in lab
  // if `etcdlab lab start --page` made this file
  hand_in?: { student: string; exam: boolean; seal: string; release: string };
  marked?: boolean; // false: only the teacher can grade it
}
