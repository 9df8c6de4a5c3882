// SPDX-License-Identifier: GPL-2.0-only
// A lab as the engine describes it.

export interface Question {
  key: string;
  ask: string;
  choices: string[];
  points: number;
}

export interface Check {
  what: string;
  points: number;
}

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
  may_try: string[];
  scenario: string; // the given one
  // if `etcdlab lab start --page` made this file
  hand_in?: { student: string; exam: boolean; seal: string; release: string; variant?: string };
  marked?: boolean; // false: only the teacher can grade it
  variants?: (Partial<Task> & { keys: string[] })[]; // on a class page: what differs, and the hashes of the student's names and IDs
}
