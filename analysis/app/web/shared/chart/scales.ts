// SPDX-License-Identifier: GPL-2.0-only
// Where a value lies on an axis, and which values an axis names.
import { round } from "../look/charts";
import { exact } from "./words";

export type Range = [from: number, to: number];

export interface Scale {
  (value: number): number;
  range: Range;
  pixels: Range;
  valueAt(pixel: number): number;
}

export const extent = (values: number[]): Range =>
  values.length === 0 ? [0, 0] : [values.reduce((a, b) => Math.min(a, b)), values.reduce((a, b) => Math.max(a, b))];

export const scaleOf = (range: Range, pixels: Range, logarithmic = false): Scale => {
  const [there, back] = logarithmic ? [Math.log, Math.exp] : [Number, Number];
  const from = there(range[0]);
  const slope = (pixels[1] - pixels[0]) / (there(range[1]) - from || 1);
  return Object.assign((value: number) => Math.round(10 * (pixels[0] + (there(value) - from) * slope)) / 10, {
    range,
    pixels,
    valueAt: (pixel: number) => back(from + (pixel - pixels[0]) / slope),
  });
};

const multiples = ([from, to]: Range, step: number) => {
  const first = Math.ceil(exact(from / step));
  return Array.from({ length: Math.floor(exact(to / step)) - first + 1 }, (_, i) => exact((first + i) * step));
};

/** The smallest of 1, 2, 5, 10, … that is at least `value`. */
const roundUp = (value: number) => exact(1 / round(1 / value));

/** Round values, with about `most` steps between them. */
export const ticksOf = ([from, to]: Range, most: number, logarithmic = false): number[] => {
  if (!logarithmic || to < 5 * from) return multiples([from, to], roundUp((to - from || 1) / most));
  const decades = Math.log10(to / from);
  return multiples([Math.log10(from) - 1, Math.log10(to)], Math.ceil(decades / (most + 2)))
    .flatMap((power) => (3 * decades <= most + 2 ? [1, 2, 5] : [1]).map((factor) => exact(factor * 10 ** power)))
    .filter((tick) => from <= tick && tick <= to);
};

const STEPS_UP = 5;

/**
 * An upright axis with round ends. It is logarithmic if the lowest `share` of the values would lie flat on its ground.
 */
export const heightsOf = (
  values: number[],
  share: number,
  spread: number,
): { range: Range; ticks: number[]; logarithmic: boolean } => {
  const [least, most] = extent(values);
  const logarithmic = least > 0 && values.filter((value) => value * spread < most).length > share * values.length;
  const step = roundUp((Math.max(0, most) - Math.min(0, least) || 1) / STEPS_UP);
  const range: Range = logarithmic
    ? [exact(round(least)), roundUp(most)]
    : [step * Math.floor(Math.min(0, least) / step), step * Math.max(1, Math.ceil(most / step))];
  return { range, logarithmic, ticks: logarithmic ? ticksOf(range, STEPS_UP, true) : multiples(range, step) };
};

const [SECOND, MINUTE, HOUR] = [1000, 60_000, 3_600_000];

/** Round moments, in the unit that suits their distance. */
export const momentsOf = ([from, to]: Range, most: number): [ms: number, says: string][] => {
  const step = (to - from) / most;
  const [unit, name] =
    step > HOUR / 3
      ? [HOUR, "h"]
      : step > 50 * SECOND
        ? [MINUTE, "min"]
        : to > 1.5 * SECOND
          ? [SECOND, "s"]
          : [1, "ms"];
  return ticksOf([from / unit, to / unit], most).map((tick) => [tick * unit, `${tick} ${name}`]);
};
