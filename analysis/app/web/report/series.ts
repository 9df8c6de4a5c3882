// SPDX-License-Identifier: GPL-2.0-only
// How a series looks. Series differ in colour, and also in dash and shape: some readers do not tell colours apart.
import { svg } from "../shared/dom";
import type { Lines } from "./report";
import type { Scale } from "../shared/chart/scales";

export type Series = Lines["series"][number] & { colour: string; number: number };

const COLOURS = ["write", "pass", "copy", "vote", "quiet", "violet", "olive", "ink"];
const DASHES = ["none", "7 4", "2 3", "10 3 2 3", "14 4", "4 8", "14 3 2 3 2 3", "2 6", "9 9"];
const SHAPES = [
  "m-3.5 0a3.5 3.5 0 0 0 7 0a3.5 3.5 0 0 0-7 0",
  "m0-4.5l4.2 7.5h-8.4z",
  "m-3.2-3.2h6.4v6.4h-6.4z",
  "m0-4.6l4.6 4.6l-4.6 4.6l-4.6-4.6z",
  "m0 4.5l4.2-7.5h-8.4z",
  "m-3.5-3.5l7 7m0-7l-7 7",
  "m-4.5 0h9m-4.5-4.5v9",
];
const MOST_SHAPES = 30; // on a line; one with more points has only some

const colours = new Map([["failed", "dead"]]);

/** A hue keeps the colour that it got first: the one that its chart used least. */
export const seriesOf = ({ series }: Lines): Series[] => {
  const hues = series.map(({ hue, name }) => hue || name);
  const uses = (colour: string) => hues.filter((hue) => colours.get(hue) === colour).length;
  for (const hue of hues)
    colours.set(hue, colours.get(hue) ?? COLOURS.reduce((best, colour) => (uses(colour) < uses(best) ? colour : best)));
  return series.map((each, number) => ({ ...each, number, colour: `var(--${colours.get(hues[number])})` }));
};

/** What a series of steps is at `x`. */
export const heldAt = ({ points }: Series, x: number): number | null => points.findLast(([at]) => at <= x)?.[1] ?? null;

/** Each on top of those before it. */
export const stacked = (series: Series[], stops: number[]): Series[] => {
  const sums = stops.map(() => 0);
  return series.map((each) => {
    for (const [i, stop] of stops.entries()) sums[i] += heldAt(each, stop) ?? 0;
    return { ...each, points: stops.map((stop, i) => [stop, sums[i]]) };
  });
};

const drawn = (
  { colour, number }: Series,
  kind: Lines["kind"],
  paths: { line: string; area: string; spots: string[]; intervals?: string },
) =>
  svg(
    "g",
    { class: "series", style: `color:${colour}`, "data-series": number },
    kind === "areas" && svg("path", { class: "area", d: paths.area }),
    kind !== "points" && svg("path", { d: paths.line, "stroke-dasharray": DASHES[number % DASHES.length] }),
    svg("path", { class: "intervals", d: paths.intervals }),
    kind !== "areas" &&
      svg("path", {
        class: "shapes",
        d: paths.spots.map((spot) => `M${spot}${SHAPES[number % SHAPES.length]}`).join(""),
      }),
  );

export const sampleOf = (series: Series, kind: Lines["kind"]): SVGElement =>
  svg(
    "svg",
    { class: "sample", viewBox: "0 0 34 12", "aria-hidden": "true" },
    drawn(series, kind, { line: `M0 ${kind === "areas" ? 1 : 6}h34`, area: "M0 1h34v11H0z", spots: ["17 6"] }),
  );

export const traceOf = (series: Series, kind: Lines["kind"], x: Scale, y: Scale): SVGElement => {
  const { points, half_widths = [], number } = series;
  const every =
    kind === "points" || (kind === "lines" && points.length <= MOST_SHAPES) ? 1 : Math.ceil(points.length / 6);
  const isGap = (i: number) => (points[i]?.[1] ?? null) === null;
  const spots: string[] = [];
  let [line, intervals] = ["", ""];
  for (const [i, [at, value]] of points.entries()) {
    if (value === null) continue;
    const [spot, half] = [`${x(at)} ${y(value)}`, half_widths[i]];
    line += isGap(i - 1) ? `M${spot}` : kind === "lines" ? `L${spot}` : `H${x(at)}V${y(value)}`;
    if ((i + Math.floor(0.38 * every * (number + 1))) % every === 0 || (isGap(i - 1) && isGap(i + 1))) spots.push(spot);
    if (half && y(value) - y(value + half) > 1)
      intervals += `M${x(at) - 4} ${y(value + half)}h8m-4 0V${y(Math.max(y.range[0], value - half))}m-4 0h8`;
  }
  return drawn(series, kind, { line, area: line && `${line}V${y.pixels[0]}H${x(points[0][0])}z`, spots, intervals });
};
