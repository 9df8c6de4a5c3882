// SPDX-License-Identifier: GPL-2.0-only
// The results of several sides on one time axis: each as a solid bar, its measurement as a diamond, its parts below.
import { clamp, svg } from "../dom";
import { type Scale, scaleOf, ticksOf } from "./scales";
import { NARROW, type Picture } from "./sheet";
import { digits, exact, label, shortened, widthOf } from "./words";

export interface Segment {
  ms: number;
  labels: string[]; // the longest first
  look: string; // a class of sheets.css or base.css
}

export interface BreakdownRow {
  names: [long: string, short: string];
  total: string;
  segments: Segment[];
  ghost?: Segment; // an outline after the last segment
}

export interface BreakdownSide {
  name: string;
  ms?: number; // none: it has no result, and the first label says why
  labels: string[];
  measured?: number;
  failures?: string; // shown below the result, which does not reveal them
  rows: BreakdownRow[];
}

export const letterOf = (side: number): string => "ABCDE"[side];

/** In seconds from 10 s on. */
export const timeText = (ms: number): string => (ms < 10_000 ? `${digits(ms)} ms` : `${digits(ms / 1000)} s`);

export const measuredText = (ms: number): string =>
  ms < 10_000 ? `${ms.toFixed(1)} ms` : `${(ms / 1000).toFixed(1)} s`;

export const badgeOf = (x: number, y: number, letter: string, size = 22): SVGElement =>
  svg(
    "g",
    { class: `side-${letter}` },
    svg("rect", { class: "sided", x, y: y - size / 2, width: size, height: size, rx: 4 }),
    label(x + size / 2, y, letter, "strong inverse", "middle"),
  );

/** The ticks of a time axis, with their labels. */
export const timeTicks = ({ range, pixels }: Scale): [ms: number, text: string][] =>
  ticksOf(range, clamp((pixels[1] - pixels[0]) / 55, 4, 10)).map((ms) => [
    ms,
    ms === 0 ? "0" : range[1] < 10_000 ? `${ms} ms` : `${exact(ms / 1000)} s`,
  ]);

const fitting = (room: number, labels: string[], size = 12) =>
  labels.find((text) => (widthOf(text, size > 12 ? 600 : 400) * size) / 12 + 6 < room) ?? "";

const stripes = () =>
  svg(
    "pattern",
    { id: "omitted-wait", width: 7, height: 7, patternUnits: "userSpaceOnUse", patternTransform: "rotate(45)" },
    svg("rect", { class: "plate", width: 7, height: 7 }),
    svg("rect", { class: "stripe", width: 2, height: 7 }),
  );

const segmentsOf = ({ segments, ghost }: BreakdownRow, x: Scale, y: number, height: number) => {
  let from = 0;
  return [...segments, ...(ghost ? [ghost] : [])].map((segment) => {
    const { ms, labels, look } = segment;
    const [left, width] = [x(from), x(from + ms) - x(from)];
    from += ms;
    const text = fitting(width, labels);
    const plate = widthOf(text, 400) + 6;
    const isPale = segment === ghost || ["even", "odd"].includes(look);
    return svg(
      "g",
      {},
      svg("title", {}, labels[0]),
      svg("rect", { class: segment === ghost ? look : `stretch ${look}`, x: left, y: y - height / 2, width, height }),
      look === "omitted" &&
        text !== "" &&
        svg("rect", { class: "plate", x: left + (width - plate) / 2, y: y - 8, width: plate, height: 16, rx: 2 }),
      label(left + width / 2, y, text, isPale ? "inked" : "inverse", "middle"),
    );
  });
};

const resultOf = ({ ms, labels, measured }: BreakdownSide, x: Scale, y: number, height: number, narrow: boolean) => {
  if (ms === undefined) return [label(x(0), y, shortened(labels[0], x.pixels[1] - x(0)), "alarm")];
  const inside = fitting(Math.min(x(ms), x(measured ?? ms)) - x(0) - 16, labels, 14);
  const end = x(Math.max(ms, measured ?? 0));
  const parts = [
    svg("rect", { class: "sided", x: x(0), y: y - height / 2, width: x(ms) - x(0), height, rx: 2 }),
    inside
      ? label(x(0) + 8, y, inside, "strong large inverse")
      : label(end + 14, y, labels.at(-1) ?? "", "strong large sided"),
  ];
  if (measured === undefined) return parts;
  parts.push(svg("path", { class: "diamond", d: `M${x(measured)} ${y - 8}l8 8-8 8-8-8z` }));
  const text = `measured ${measuredText(measured)}`;
  if (narrow) return parts;
  const after = end + (inside ? 14 : 90);
  if (x(ms) - x(measured) > widthOf(text) + 24) return [...parts, label(x(measured) + 14, y, text, "inverse")];
  return after + widthOf(text) > x.pixels[1]
    ? [...parts, label(Math.min(x(ms), x(measured)) - 14, y, text, "inverse", "end")]
    : [...parts, label(after, y, text, "inked halo")];
};

/** @param most the end of the axis, in ms @param thick the height of a row where there is room */
export const breakdownOf = (sides: BreakdownSide[], most: number, thick: number, width: number): Picture => {
  const narrow = width < NARROW + 40;
  const rows = sides.flatMap((side) => side.rows);
  const totals = Math.max(0, ...rows.map(({ total }) => widthOf(total))) + 12;
  const names = Math.min(width / 5, Math.max(0, ...rows.map((row) => widthOf(row.names[Number(narrow)], 400))));
  const indent = narrow ? 0 : 30;
  const titles = narrow ? 0 : Math.min(width / 4, Math.max(...sides.map(({ name }) => 1.25 * widthOf(name))) + 42);
  const x = scaleOf([0, most], [Math.max(titles, indent + names + totals + (narrow ? 6 : 20)), width - 4]);
  const height = narrow ? Math.min(thick, 22) : thick;
  const gap = Math.round(height / 5);
  let top = 2;
  const drawn = sides.map((side, i) => {
    const middle = () => top + (height + 4) / 2;
    const room = narrow ? width - (side.measured === undefined ? 30 : 160) : x(0) - 36;
    const parts = [
      badgeOf(0, middle(), letterOf(i)),
      label(30, middle(), side.name === letterOf(i) ? "" : shortened(side.name, room / 1.25), "strong large"),
    ];
    if (narrow && side.measured !== undefined)
      parts.push(label(width, middle(), `◆ measured ${measuredText(side.measured)}`, "inked", "end"));
    if (narrow) top += height + 6;
    parts.push(...resultOf(side, x, middle(), height + 4, narrow));
    top += height + 5 + gap;
    if (side.failures) {
      parts.push(label(narrow ? 0 : x(0), top + 7, side.failures, "alarm large halo"));
      top += 18 + gap;
    }
    for (const row of side.rows) {
      const y = top + height / 2;
      parts.push(
        label(indent, y, shortened(row.names[Number(narrow)], names + 12)),
        label(x(0) - (narrow ? 6 : 12), y, row.total, "strong", "end"),
        ...segmentsOf(row, x, y, height),
      );
      top += height + gap;
    }
    if (i < sides.length - 1) top += narrow ? 8 : height > 26 ? height : 12;
    return svg("g", { class: `side-${letterOf(i)}` }, ...parts);
  });
  const axis = timeTicks(x).flatMap(([ms, text]) => [
    svg("path", { class: "level", d: !narrow && `M${x(ms)} 0V${top}` }),
    label(x(ms), top + 15, text, "", width - x(ms) < 20 ? "end" : "middle"),
  ]);
  const ground = svg("path", { class: "ground", d: `M${x(0)} ${top + 2}H${x(most)}` });
  return { parts: [stripes(), ...axis, ground, ...drawn], height: top + 24 };
};

/** The same for a screen reader. */
export const breakdownText = (sides: BreakdownSide[]): string =>
  sides
    .map(({ name, labels, measured, failures, rows }, i) =>
      [
        `${letterOf(i)}, ${name}: ${labels[0]}${measured === undefined ? "" : `, measured ${measuredText(measured)}`}.`,
        ...(failures ? [`${failures}.`] : []),
        ...rows.map(
          ({ names, total, segments }) =>
            `${names[0]} ${total} (${segments.map((each) => each.labels[0]).join(", ")}).`,
        ),
      ].join(" "),
    )
    .join(" ");
