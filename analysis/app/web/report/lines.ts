// SPDX-License-Identifier: GPL-2.0-only
// Series over a number: their axes, their key, and what they are where one points.
import { html, set, svg } from "../shared/dom";
import { Lens } from "./lens";
import { isPrinting } from "../shared/chart/paper";
import type { Lines } from "./report";
import { extent, heightsOf, type Range, scaleOf, ticksOf } from "../shared/chart/scales";
import { heldAt, type Series, sampleOf, seriesOf, stacked, traceOf } from "./series";
import { figureOf, NARROW, type Picture, sheetOf } from "../shared/chart/sheet";
import { digits, exact, label, Row, shortened, widthOf } from "../shared/chart/words";

const [TOP, FOOT] = [28, 40];

const charts: { figure: HTMLElement; name: string; whole: Range; lens: Lens }[] = [];

/** Whether the values are spread more evenly by their ratios than by their differences. */
const growsByFactors = (stops: number[]) => {
  const [least, most] = extent(stops);
  const offset = (logarithmic: boolean) =>
    Math.abs(
      scaleOf([least, most], [-100, 100], logarithmic)((stops[(stops.length - 1) >> 1] + stops[stops.length >> 1]) / 2),
    );
  return least > 0 && most >= 15 * least && offset(true) < offset(false);
};

const tickText = (value: number) =>
  (Math.abs(value) < 1e4 ? String(value) : value.toLocaleString("en").replaceAll(",", "\u202f")).replace(/^-/, "−");

const pictureOf = (chart: Lines, series: Series[], stops: number[], lens: Lens, width: number): Picture => {
  const values = series.flatMap(({ points }) => points.flatMap(([, value]) => value ?? []));
  const ends = series.flatMap(({ points, half_widths = [] }) =>
    points.flatMap(([, value], i) =>
      value === null ? [] : [-1, 1].map((side) => value + side * (half_widths[i] ?? 0)),
    ),
  );
  const isSigned = values.some((value) => value <= 0); // else an interval ends at the ground
  const heights = heightsOf(
    [...values, ...ends.filter((end) => isSigned || end > 0)],
    ["lines", "points"].includes(chart.kind) ? 0.4 : 1,
    40,
  );
  const ground = TOP + (isPrinting() ? 150 : width < NARROW ? 180 : 230);
  const left = Math.max(width < NARROW ? 0 : 36, ...heights.ticks.map((tick) => widthOf(tickText(tick)))) + 14;
  const [x, y] = [lens.scale([left, width - 10]), scaleOf(heights.range, [ground, TOP], heights.logarithmic)];
  const logarithmic = growsByFactors(stops);
  const shown = stops.filter((stop) => x.range[0] <= stop && stop <= x.range[1]);
  const namesStops =
    chart.kind === "lines" &&
    shown.length > 0 &&
    stops.length <= 12 &&
    stops.every((stop) => String(exact(stop)).length < 8);
  const ticks = namesStops ? shown.map(exact) : ticksOf(x.range, Math.max(5, width / 110), logarithmic);
  const named = (name: string, isLogarithmic: boolean) =>
    shortened(isLogarithmic ? `${name} (logarithmic)` : name, width);
  const foot = new Row(0, width);
  const box = { x: left - 6, y: 0, width: width - left + 2, height: ground + 6 }; // cuts off what a zoom leaves out
  return {
    height: ground + FOOT,
    parts: [
      label(0, 8, named(chart.y, heights.logarithmic), "strong"),
      label(width, ground + FOOT - 6, named(chart.x, logarithmic), "strong", "end"),
      ...heights.ticks.flatMap((tick) => [
        svg("path", { class: tick === 0 ? "ground" : "level", d: `M${left} ${y(tick)}H${width - 10}` }),
        label(left - 12, y(tick), tickText(tick), "", "end"),
      ]),
      ...ticks.flatMap((tick) => [
        svg("path", { class: "ground", d: `M${x(tick)} ${ground}v5` }),
        ...foot.centre(x(tick), ground + 15, tickText(tick)),
      ]),
      svg(
        "svg",
        { ...box, viewBox: Object.values(box).join(" ") },
        ...series.map((each) => traceOf(each, chart.kind, x, y)),
      ),
    ],
  };
};

const readingOf = (series: Series, kind: Lines["kind"], at: number) => {
  const { points, half_widths, name } = series;
  const i = points.findIndex(([x]) => x === at);
  const value = kind === "steps" || kind === "areas" ? heldAt(series, at) : (points[i]?.[1] ?? null);
  const half = half_widths?.[i];
  return value === null
    ? []
    : [
        html(
          "p",
          {},
          sampleOf(series, kind),
          html("span", {}, `${name} `),
          html("b", {}, digits(value), half ? ` ± ${digits(half)}` : ""),
        ),
      ];
};

/** A button for each series: pointing at it brings the series forward, a click hides it. */
const keyOf = (series: Series[], kind: Lines["kind"], drawing: HTMLElement, toggle: (one: Series) => boolean) => {
  const stress = (number?: number) => {
    for (const trace of drawing.querySelectorAll<SVGElement>(".series"))
      trace.classList.toggle("faded", number !== undefined && trace.dataset.series !== String(number));
  };
  return html(
    "div",
    { class: "names", role: "group", "aria-label": "Visible series" },
    ...series.map((one) => {
      const button = html(
        "button",
        { "aria-pressed": "true", pointerenter: () => stress(one.number), pointerleave: () => stress() },
        sampleOf(one, kind),
        one.name,
      );
      set(button, { click: () => set(button, { "aria-pressed": String(toggle(one)) }) });
      return button;
    }),
  );
};

export const linesOf = (chart: Lines): HTMLElement => {
  const { kind, x: name } = chart;
  const all = seriesOf(chart);
  const stops = [...new Set(all.flatMap(({ points }) => points.map(([x]) => x)))].sort((a, b) => a - b);
  const whole: Range = stops.length > 1 ? extent(stops) : [(stops[0] ?? 0) - 1, (stops[0] ?? 0) + 1];
  const logarithmic = growsByFactors(stops);
  let shown = all;
  const layered = () => (kind === "areas" ? stacked(shown, stops).reverse() : shown);
  let layers = layered();
  const sheet = sheetOf((width) => pictureOf(chart, layers, stops, lens, width));
  const values = html("div", { class: "values screen" });
  const read = (at?: number) => {
    values.replaceChildren();
    if (at === undefined) return "";
    const share = scaleOf(lens.range, [0, 100], logarithmic)(at);
    set(values, { style: share < 50 ? `--left:${share + 7}%` : `--right:${102 - share}%` });
    values.append(
      html("b", {}, `${name}: ${tickText(Number.isInteger(at) ? at : Number(at.toPrecision(5)))}`),
      ...shown.flatMap((each) => readingOf(each, kind, at)),
    );
    return [...values.children].map(({ textContent }) => textContent).join(", ");
  };
  // Charts of a detail with the same axis show the same part of it.
  const zoomed = (range: Range) => {
    const others = charts.filter(
      (other) => other.figure !== figure && other.figure.parentNode === figure.parentNode && other.name === name,
    );
    for (const other of others)
      other.lens.glide(
        String(range) === String(whole) ? other.whole : range[0] > 0 ? range : [other.whole[0], range[1]],
      );
  };
  const lens: Lens = new Lens(sheet, { name, whole, logarithmic, stops, views: [["Show all", whole]], read, zoomed });
  const toggle = (one: Series) => {
    shown = all.filter((each) => shown.includes(each) !== (each === one));
    layers = layered();
    sheet.draw();
    return shown.includes(one);
  };
  sheet.element.append(values);
  const figure = figureOf(
    [
      html("div", { class: "told" }, html("p", {}, html("b", {}, chart.title)), html("p", {}, chart.text)),
      lens.buttons,
    ],
    sheet.element,
    all.length > 1 && keyOf(all, kind, sheet.element, toggle),
  );
  charts.push({ figure, name, whole, lens });
  return figure;
};
