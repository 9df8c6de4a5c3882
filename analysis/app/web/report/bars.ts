// SPDX-License-Identifier: GPL-2.0-only
// Bars on one scale, with their hops, intervals and means.
import { html, isStill, set, svg } from "../shared/dom";
import { round, stretchesOf } from "../shared/look/charts";
import { isPrinting } from "../shared/chart/paper";
import type { Bars } from "./report";
import { extent, type Scale, scaleOf } from "../shared/chart/scales";
import { animate, figureOf, NARROW, sheetOf } from "../shared/chart/sheet";
import { digits, exact, label, Row, shortened, widthOf, wrapped } from "../shared/chart/words";

type Group = Bars["groups"][number];
type Bar = Group["bars"][number];

interface Layout {
  x: Scale;
  width: number;
  thick: number;
  namesAbove: boolean; // they are too long to stand beside their bars
  nameOf(bar: Bar): string;
}

const KEYS = { write: "client link", pass: "to and from the leader", copy: "quorum", work: "processing and waiting" };
const LONGEST_RACE = 4000; // ms

const stretches = ({ hops, value }: Bar) => (hops?.length ? stretchesOf(hops, value) : []);

const totalOf = ({ value, half_width }: Omit<Bar, "name">, unit: string) =>
  `${digits(value)}${half_width && half_width > Math.abs(value) / 1e4 ? ` ± ${digits(Number(half_width.toPrecision(2)))}` : ""} ${unit}`.trim();

const layoutOf = ({ groups, unit }: Bars, width: number): Layout => {
  const bars = groups.flatMap((group) => group.bars);
  const nameOf = ({ name, short_name }: Bar) => (width < NARROW && short_name) || name;
  const [names, totals] = [nameOf, (bar: Bar) => totalOf(bar, unit)].map((words) =>
    Math.max(...bars.map((bar) => widthOf(words(bar)))),
  );
  const namesAbove = names > 0.3 * width;
  const ends = [
    0,
    ...groups.map(({ mean }) => mean ?? 0),
    ...bars.flatMap(({ value, half_width = 0 }) => [value - half_width, value + half_width]),
  ];
  const gap = width < NARROW ? 12 : 30;
  const x = scaleOf(extent(ends), [namesAbove || names === 0 ? 0 : names + gap, width - totals - gap]);
  return { x, width, nameOf, namesAbove, thick: bars.length > 8 || isPrinting() ? 18 : width < NARROW ? 22 : 28 };
};

/** @param plain the colour of a bar without hops */
const barOf = (bar: Bar, plain: string, { x, thick }: Layout, y: number) => {
  const hops = stretches(bar);
  let from = 0;
  const parts = (hops.length > 0 ? hops : [{ kind: plain, time: bar.value, name: bar.name }]).flatMap(
    ({ kind, time, name }, i, all) => {
      const [left, right] = extent([x(from), x(i === all.length - 1 ? bar.value : from + time)]);
      from += time;
      const box = svg(
        "rect",
        { class: `stretch ${kind}`, x: left, y: y - thick / 2, width: Math.max(2, right - left), height: thick },
        svg("title", {}, `${name}: ${digits(time)}`),
      );
      return hops.length > 0 && right - left > widthOf(digits(time)) + 6
        ? [box, label((left + right) / 2, y, digits(time), "within", "middle")]
        : [box];
    },
  );
  const { value, half_width } = bar;
  if (x.range[0] < 0) parts.push(svg("path", { class: "life", d: `M${x(0)} ${y - thick / 2 - 4}v${thick + 8}` }));
  if (!half_width || x(half_width) - x(0) < 0.5) return parts;
  const d = `M${x(value - half_width)} ${y - 5}v10m0-5H${x(value + half_width)}m0-5v10`;
  return [...parts, svg("path", { class: "rim", d }), svg("path", { class: "stroke", d })];
};

const headingOf = ({ name, says }: Group, { x, width }: Layout, top: number) => {
  const indent = name ? Math.max(x.pixels[0], 1.25 * widthOf(name) + 12) : 0;
  const beside = !name || !says || indent + widthOf(says, 400) <= width;
  const lines = wrapped(says, width).map((line, i) =>
    label(beside ? indent : 0, top + (beside ? 12 : 30) + 16 * i, line, "halo"),
  );
  const height = name || says ? 14 + (beside ? 0 : 18) + 16 * Math.max(1, lines.length) : 4;
  return { parts: [label(0, top + 12, shortened(name, width / 1.25), "strong large halo"), ...lines], height };
};

/** The words of one or two means. Two that are close turn away from each other. */
const meanWords = (means: number[], unit: string, { x, width }: Layout, y: number) => {
  const words = [...means]
    .sort((a, b) => a - b)
    .map((value) => ({
      at: x(value),
      says: totalOf({ value }, unit) + (width < NARROW && means.length > 1 ? "" : " on average"),
    }));
  const row = new Row(0, width);
  if (words.length === 1 || words[0].says === words[1].says) return row.centre(words[0].at, y, words[0].says, "strong");
  const apart = words.flatMap(({ at, says }) => row.centre(at, y, says, "strong"));
  return apart.length === 2
    ? apart
    : new Row(0, width).centre(
        (words[0].at + words[1].at) / 2,
        y,
        `${digits(Math.min(...means))} and ${words[1].says}`,
        "strong",
      );
};

/** An arrow from the first mean to the second. */
const factorOf = ({ factor = "", short_factor = factor }: Bars, [from, to]: number[], width: number, y: number) => {
  const [side, room] = [Math.sign(to - from), Math.abs(to - from)];
  const says = widthOf(factor) + 8 > room && width < NARROW ? short_factor : factor;
  return [
    svg("path", {
      class: "stroke",
      d: room > 14 && `M${from + 3 * side} ${y}H${to - 4 * side}m${-6 * side} -4l${6 * side} 4l${-6 * side} 4`,
    }),
    ...new Row(0, width).centre((from + to) / 2, y - 12, says, "strong halo"),
  ];
};

const pictureOf = (chart: Bars, layout: Layout) => {
  const { groups, unit, factor } = chart;
  const { x, width, thick, namesAbove, nameOf } = layout;
  const plain = groups.some(({ bars }) => bars.some(({ hops }) => hops?.length)) ? "unparted" : "write";
  const means = groups.flatMap(({ mean }) => mean ?? []);
  const isPair = groups.length === 2 && means.length === 2; // both means reach down to the foot
  const [parts, words, rows, tops]: [SVGElement[], SVGElement[], { value: number; y: number }[], number[]] = [
    [],
    [],
    [],
    [],
  ];
  let level = 0;
  const meanLine = (mean: number, top: number) =>
    svg("path", { class: "stroke mean", d: `M${x(mean)} ${top - 4}V${level}` });
  for (const [i, group] of groups.entries()) {
    const heading = headingOf(group, layout, level);
    words.push(...heading.parts);
    level += heading.height;
    tops.push(level);
    for (const bar of group.bars) {
      const y = level + thick / 2 + (namesAbove ? 18 : 0);
      words.push(
        label(0, namesAbove ? level + 7 : y, shortened(nameOf(bar), width), "strong halo"),
        label(width, y, totalOf(bar, unit), "strong", "end"),
      );
      parts.push(...barOf(bar, plain, layout, y));
      rows.push({ value: bar.value, y });
      level = y + thick / 2 + Math.round(thick / 3.5);
    }
    if (group.mean !== undefined && !isPair) {
      parts.push(meanLine(group.mean, tops[i]), ...meanWords([group.mean], unit, layout, level + 10));
      level += 18;
    }
    if (i < groups.length - 1) level += thick / 2;
  }
  if (!isPair) return { parts: [...parts, ...words], height: level, rows };
  const [left, right] = extent(means.map(x));
  const free = right - left > 75 ? rows.find(({ value, y }) => y > tops[1] && x(value) <= left + 2) : undefined;
  level += factor && !free ? 34 : 12;
  if (factor) words.push(...factorOf(chart, means.map(x), width, free ? free.y + 4 : level - 10));
  return {
    parts: [
      ...parts,
      ...means.map((mean, i) => meanLine(mean, tops[i])),
      ...words,
      ...meanWords(means, unit, layout, level + 12),
    ],
    height: level + 22,
    rows,
  };
};

/** @param show gets how long the requests have been under way; nothing when the race is over */
const raceButton = (longest: number, show: (ms?: number) => void) => {
  const slower = exact(round(LONGEST_RACE / longest));
  const pace = slower === 1 ? "" : slower > 1 ? `, ${slower} times slower` : `, ${exact(1 / slower)} times faster`;
  const end = 1.2 * longest; // the last one rests at its goal
  let stop = () => {};
  const click = () => {
    stop();
    stop = animate(end * slower, (share) => show(share < 1 ? share * end : undefined));
  };
  return html("button", { class: "solid screen", click }, `Animate${pace}`);
};

export const barsOf = (chart: Bars): HTMLElement => {
  const { groups, unit, text, factor = "" } = chart;
  const bars = groups.flatMap((group) => group.bars);
  let runners: (ms: number) => SVGElement[];
  const sheet = sheetOf((width) => {
    const layout = layoutOf(chart, width);
    const picture = pictureOf(chart, layout);
    const { x, thick } = layout;
    runners = (ms) =>
      picture.rows.map(({ value, y }) =>
        svg("rect", {
          class: "racer",
          x: x(Math.min(ms, value)) - 2,
          y: y - thick / 2 - 3,
          width: 5,
          height: thick + 6,
        }),
      );
    return picture;
  });
  const told = groups.map(
    (group) =>
      `${group.name} ${group.says}: ${group.bars.map((bar) => `${bar.name} ${totalOf(bar, unit)}`).join(", ")}.`,
  );
  set(sheet.element, { role: "img", "aria-label": [...told, factor].join(" ") });
  const kinds = new Set(bars.flatMap(stretches).map(({ kind }) => kind));
  const keys = Object.entries(KEYS)
    .filter(([kind]) => kinds.has(kind))
    .map(([kind, says]) => html("span", { class: kind }, says));
  const race =
    kinds.size > 0 &&
    !isStill() &&
    raceButton(Math.max(...bars.map(({ value }) => value)), (ms) =>
      sheet.above.replaceChildren(...(ms === undefined ? [] : runners(ms))),
    );
  return figureOf(
    [
      (text !== "" || kinds.size > 0) &&
        html("div", { class: "told" }, html("p", {}, text), html("div", { class: "key" }, ...keys)),
      race,
    ],
    sheet.element,
  );
};
