// SPDX-License-Identifier: GPL-2.0-only
// What the program writes into a report (output/renderers.cc). Times are ms since the load began. All texts are plain text.
import type { Install } from "../shared/chart/installs";
import type { Review } from "../shared/review/review";
import type { Timeline } from "../shared/run/timeline";
import type { Film } from "./film";

export interface Report {
  about: string; // "leader-crash, one run"
  parts: Part[]; // below the sentence
  next: { question: string; answer: string; command: string }[]; // up to three; a command may be empty
  next_of: string; // which of several runs they are about; else empty
  details: { title: string; gist: string; parts: Part[] }[];
  foot: string;
}

export type Part = (Words | Table | Timelines | Course | Installs | Bars | Lines | Drawing | Film | ReviewPart) & {
  screen_only?: true;
};

interface Words {
  kind: "text" | "command";
  text: string;
}

export interface Table {
  kind: "table";
  rows: (string | number | null)[][]; // the first names the columns; numbers have all their digits
  caption: string; // may be empty; of a searchable table, what its rows are called
  heat?: (number | null)[][]; // for each cell below the first row, how dark it is: 0 to 1
  searchable?: true; // the reader can sort and filter it
}

interface ReviewPart extends Review {
  kind: "review";
}

interface Timelines {
  kind: "timelines";
  runs: Timeline[];
}

/** Runs over time. Several stand below each other, on the same axes. */
export interface Course {
  kind: "course";
  noun: string; // what a dot is: "write", "read" or "request"
  runs: {
    name: string;
    until: number;
    every: number; // of so many requests one is told, and the slowest among them
    answered: [start: number, ms: number][]; // by start
    failed: [start: number, ms: number][];
    outages: { from: number; to: number; says: string }[]; // "1.6 s without an answer"
    /** A lane for each member, then for each release, and one for faults that strike no member. */
    lanes: {
      name: string;
      spans: { from: number; to: number; is: "leads" | "away" | "ails" | "phase"; says: string }[];
      marks: { at: number; is: "fault" | "heals" | "note"; says: string }[];
    }[];
  }[];
}

/** The releases of several runs, from a common zero. */
interface Installs {
  kind: "installs";
  runs: Install[];
}

/** Bars on one scale: the ways of a write, or any figures. */
export interface Bars {
  kind: "bars";
  unit: string; // may be empty
  text: string; // what it shows; may be empty
  factor?: string; // "2.14 times as fast": stands between the means of two groups
  short_factor?: string; // the same for narrow screens
  groups: {
    name: string;
    says: string;
    mean?: number;
    bars: {
      name: string;
      short_name?: string; // for narrow screens
      value: number;
      half_width?: number; // of its interval
      hops?: { name: string; ms: number }[]; // named as in the closed form; what they leave of the value is waiting
    }[];
  }[];
}

/** Series over a number (charts.h). */
export interface Lines {
  kind: "lines" | "steps" | "points" | "areas";
  title: string;
  text: string; // what it shows
  x: string; // the axis' name, with its unit
  y: string;
  series: {
    name: string;
    hue?: string; // series with the same hue have the same colour on the whole page; else the name is the hue
    points: [x: number, y: number | null][]; // null is a gap
    half_widths?: (number | null)[];
  }[];
}

/** A topology or a ladder, as the program draws it. */
interface Drawing {
  kind: "drawing";
  svg: string;
}
