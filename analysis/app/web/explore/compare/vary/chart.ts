// SPDX-License-Identifier: GPL-2.0-only
// The curves of a sweep, with their bands over the seeds, their crossovers, and the values that are in doubt.
import { badgeOf } from "../../../shared/chart/breakdown";
import { heightsOf, type Scale, scaleOf, ticksOf } from "../../../shared/chart/scales";
import { NARROW, type Picture } from "../../../shared/chart/sheet";
import { label, Row, shortened, widthOf } from "../../../shared/chart/words";
import { svg } from "../../../shared/dom";
import type { SideName } from "../../document/work";
import type { Finding, Metric } from "../pair/answers";
import { type Both, otherOf } from "../../document/pairs";
import type { CurvePoint } from "./curves";
import type { Range } from "./range";
import { amountOf, withUnit } from "./wording";

export interface Curves {
  range: Range;
  metric: Metric;
  curves: Both<CurvePoint[]>;
  crossovers: Finding["crossovers"];
  titles: Both<string>;
  sides: SideName[]; // only A if both are the same scenario
}

const curveOf = ({ range, metric, curves, sides }: Curves, side: SideName, x: Scale, y: Scale) => {
  const { choices } = range.setting;
  const aside = choices ? 14 * (sides.indexOf(side) - (sides.length - 1) / 2) : 0;
  const points = curves[side].filter((point) => point.y !== undefined);
  const path = (of: "y" | "low" | "high") => points.map((point) => `${x(point.x) + aside} ${y(point[of] ?? 0)}`);
  const band = choices
    ? points.map(({ x: at, low = 0, high = 0 }) => `M${x(at) + aside - 7} ${y(low)}V${y(high)}h14V${y(low)}z`).join("")
    : `M${[...path("high"), ...path("low").reverse()].join("L")}z`;
  const marks = curves[side].flatMap((point) => {
    const { y: value, low = 0, high = 0, trouble } = point;
    if (value === undefined && !trouble) return [];
    const [cx, cy] = [x(point.x) + aside, y(value ?? 0)];
    const text =
      value === undefined ? "" : `${amountOf(value, metric.unit)} (${amountOf(low, "")} to ${amountOf(high, "")}) `;
    return svg(
      "g",
      {},
      svg("title", {}, `${range.values[range.stops.indexOf(point.x)]}: ${text}${trouble}`),
      trouble
        ? svg("path", { class: "cross", d: `M${cx - 5} ${cy - 5}l10 10m0-10l-10 10` })
        : svg("circle", { class: "sided", cx, cy, r: choices ? 5 : 2.5 }),
    );
  });
  return svg(
    "g",
    { class: `side-${side}` },
    points.length > 0 && svg("path", { class: "sided band", d: band }),
    points.length > 0 && !choices && svg("path", { class: "sided-line", d: `M${path("y").join("L")}` }),
    ...marks,
  );
};

const crossoverMarks = ({ metric, crossovers }: Curves, x: Scale, y: Scale) => {
  const [tops, [ground, top]] = [new Row(...x.pixels), y.pixels];
  return crossovers.flatMap((crossover) => {
    const at = x(crossover.x);
    const verdict = (side: SideName, text: string, room: number, offset: number) =>
      crossovers.length === 1 && widthOf(text) + 8 < room
        ? [label(at + offset, ground - 13, text, `strong halo sided side-${side}`, offset < 0 ? "end" : "start")]
        : [];
    const [before, after] = [crossover.before, otherOf(crossover.before)];
    return [
      svg("path", { class: "crossover", d: `M${at} ${ground}V${top - 4}` }),
      svg("circle", { class: "meeting", cx: at, cy: y(crossover.y), r: 5.5 }),
      ...tops.centre(at, top - 12, `crossover at about ${crossover.text}`, "strong halo"),
      ...verdict(before, `← ${before} ${metric.wins}`, at - x.pixels[0], -8),
      ...verdict(after, `${after} ${metric.wins} →`, x.pixels[1] + 30 - at, 8),
    ];
  });
};

/** Each side's badge and title at the end of its curve, apart from the other one. */
const endLabels = ({ curves, titles, sides }: Curves, x: Scale, y: Scale, room: number) => {
  const ends = sides.map((side) => y(curves[side].findLast((point) => point.y !== undefined)?.y ?? 0));
  const push = ends.length > 1 ? Math.max(0, 22 - Math.abs(ends[0] - ends[1])) / 2 : 0;
  return sides.flatMap((side, i) => {
    const at = ends[i] + (ends[0] <= ends[1] === (i === 0) ? -push : push);
    const title = room > 60 ? shortened(titles[side], room - 34) : "";
    return [badgeOf(x.pixels[1] + 10, at, side, 18), label(x.pixels[1] + 34, at, title, `strong sided side-${side}`)];
  });
};

export const curvesOf = (shown: Curves, width: number): Picture => {
  const { range, metric, curves, sides } = shown;
  const { setting, stops, values, unit, now } = range;
  const [height, room] = width < NARROW ? [280, 30] : [344, 130];
  const heights = heightsOf([0, ...sides.flatMap((side) => curves[side].map(({ high = 0 }) => high))], 1, 1);
  const left = Math.max(...heights.ticks.map((tick) => widthOf(String(tick)))) + 14;
  const [first, last] = [stops[0], stops[stops.length - 1]];
  const x = scaleOf(setting.choices ? [-0.5, last + 0.5] : [first, last], [left, width - room]);
  const y = scaleOf(heights.range, [height - 40, 44]);
  const named = (name: string, of: string) => shortened(of ? `${name} (${of})` : name, width);
  const foot = new Row(0, width);
  const ticks = setting.choices ? stops : [first, ...ticksOf(x.range, width < NARROW ? 5 : 10)];
  const isNow = now !== undefined && first <= now && now <= last;
  return {
    height,
    parts: [
      label(0, 10, named(metric.name, metric.unit), "strong"),
      label((left + width - room) / 2, height - 6, named(setting.name, unit), "strong", "middle"),
      ...heights.ticks.flatMap((tick) => [
        svg("path", { class: tick === 0 ? "ground" : "level", d: `M${left} ${y(tick)}H${x.pixels[1]}` }),
        label(left - 8, y(tick), String(tick), "", "end"),
      ]),
      ...ticks.flatMap((tick) => foot.centre(x(tick), y(0) + 13, setting.choices ? values[tick] : String(tick))),
      ...(isNow
        ? [
            svg("path", { class: "ground", d: `M${x(now)} ${y(0)}V44` }),
            label(x(now) + 6, y(0) - 32, `now ${withUnit(now, unit)}`, "halo"),
          ]
        : []),
      ...sides.map((side) => curveOf(shown, side, x, y)),
      ...(setting.choices ? [] : crossoverMarks(shown, x, y)),
      ...endLabels(shown, x, y, room),
    ],
  };
};
