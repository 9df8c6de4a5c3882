// SPDX-License-Identifier: GPL-2.0-only
// Runs over time: a dot for each request, the outages, and below them the lanes.
import { clamp, html, svg } from "../shared/dom";
import { sum } from "../shared/run/run";
import { long, seconds } from "../shared/story/words";
import { laneOf, lanesAt } from "./lanes";
import { type Axis, Lens } from "./lens";
import { isPrinting } from "../shared/chart/paper";
import type { Course } from "./report";
import { extent, heightsOf, momentsOf, type Range, type Scale, scaleOf } from "../shared/chart/scales";
import { figureOf, NARROW, type Picture, sheetOf } from "../shared/chart/sheet";
import { exact, label, Row, shortened, widthOf } from "../shared/chart/words";

type Run = Course["runs"][number];
type Heights = ReturnType<typeof heightsOf>;

const within = (requests: Run["answered"], [from, to]: Range) =>
  requests.filter(([start]) => from <= start && start <= to);

const longestFirst = (outages: Run["outages"]) => [...outages].sort((a, b) => b.to - b.from - (a.to - a.from));

const levelText = (ms: number) => (ms === 0 ? "0" : ms < 1000 ? `${ms} ms` : `${exact(ms / 1000)} s`);

const dots = ({ answered }: Run, x: Scale, y: Scale) => {
  const shown = within(answered, x.range);
  const perPixel = shown.length / (x.pixels[1] - x.pixels[0]);
  const d = shown.map(([start, ms]) => `M${x(start)} ${y(Math.max(ms, y.range[0]))}h0`).join("");
  return svg("path", {
    class: "answered",
    "stroke-width": perPixel > 3 ? 2.4 : perPixel > 0.3 ? 3 : perPixel > 0.05 ? 4 : 6,
    d,
  });
};

/** As many as can be told apart. They stand above the scale: a failure has no latency. */
const crosses = ({ failed }: Run, x: Scale, y: number) => {
  let [d, last] = ["", Number.NEGATIVE_INFINITY];
  for (const at of within(failed, x.range)
    .map(([start]) => x(start))
    .sort((a, b) => a - b)) {
    if (at - last >= 7) [d, last] = [`${d}M${at - 2.5} ${y - 2.5}l5 5m0-5l-5 5`, at];
  }
  return svg("path", { class: "crosses", d });
};

const gaps = ({ outages }: Run, x: Scale, top: number, ground: number) => {
  const row = new Row(...x.pixels);
  return longestFirst(outages)
    .filter(({ from, to }) => to > x.range[0] && from < x.range[1])
    .flatMap(({ from, to, says }) => {
      const [left, right] = [from, to].map((t) => x(clamp(t, ...x.range)));
      return [
        svg("rect", { class: "gap", x: left, y: top, width: Math.max(0.5, right - left), height: ground - top }),
        ...row.centre((left + right) / 2, top - 12, shortened(says, x.pixels[1] - x.pixels[0]), "alarm"),
      ];
    });
};

const pictureOf = ({ runs }: Course, heights: Heights, lens: Lens, width: number): Picture => {
  const names = runs.flatMap(({ lanes }) => lanes.map(({ name }) => name));
  const gutter = Math.min(
    Math.max(80, width / 6),
    Math.max(...["failed", ...names, ...heights.ticks.map(levelText)].map((name) => widthOf(name))),
  );
  const x = lens.scale([gutter + 10, width - 10]);
  const [high, pitch] = [
    width < NARROW || runs.length > 1 || isPrinting() ? 120 : 152,
    names.length > 5 || isPrinting() ? 21 : 24,
  ];
  const parts: SVGElement[] = [];
  let level = 0;
  for (const run of runs) {
    if (runs.length > 1) parts.push(label(0, level + 10, shortened(run.name, 0.8 * width), "strong large"));
    const top = level + (runs.length > 1 ? 22 : 0) + (run.outages.length > 0 ? 22 : 10);
    const ground = top + high + (run.failed.length > 0 ? 22 : 0);
    const y = scaleOf(heights.range, [ground, ground - high], heights.logarithmic);
    for (const tick of heights.ticks)
      parts.push(
        svg("path", { class: "level", d: `M${x.pixels[0]} ${y(tick)}H${x.pixels[1]}` }),
        label(gutter, y(tick), levelText(tick), "", "end"),
      );
    parts.push(...gaps(run, x, top, ground), dots(run, x, y));
    if (run.failed.length > 0) parts.push(crosses(run, x, top + 7), label(gutter, top + 7, "failed", "alarm", "end"));
    level = ground + 22;
    for (const lane of run.lanes) {
      parts.push(
        label(gutter, level, shortened(lane.name, gutter), "strong", "end"),
        ...laneOf(lane, run.until, x, level),
      );
      level += pitch;
    }
  }
  const foot = new Row(0, width);
  parts.push(
    ...momentsOf(x.range, Math.max(5, width / 110)).flatMap(([t, says]) => foot.centre(x(t), level + 2, says)),
  );
  return { parts, height: level + 12 };
};

/** @param near how far from the moment a request may have begun */
const runAt = ({ answered, failed, outages, lanes, every }: Run, noun: string, t: number, near: number) => {
  const outage = outages.find(({ from, to }) => from <= t && t < to);
  const took = within(answered, [t - near, t + near]).map(([, ms]) => ms);
  const [mean, most] = [sum(took) / took.length, extent(took)[1]];
  const cost = every > 1 || most > 3 * mean ? `up to ${long(most)}` : long(mean);
  const waiting = failed.filter(([start, ms]) => start <= t && t < start + ms).length;
  const doomed = every > 1 ? `Some ${noun}s` : waiting === 1 ? `One ${noun}` : `${waiting} ${noun}s`;
  return [
    ...lanesAt(lanes, t, near),
    outage ? `${outage.says}.` : took.length > 0 && `The ${noun} latency is ${cost}.`,
    waiting > 0 && `${doomed} in flight will fail.`,
  ]
    .filter(Boolean)
    .join(" ");
};

const viewsOf = (runs: Run[], whole: Range): Axis["views"] => {
  const views: Axis["views"] = [["Whole run", whole]];
  const [longest] = longestFirst(runs.flatMap(({ outages }) => outages));
  if (!longest) return views;
  const margin = 0.45 * (longest.to - longest.from);
  const range = [longest.from - margin, longest.to + margin].map((t) => clamp(t, ...whole)) as Range;
  return String(range) === String(whole)
    ? views
    : [...views, [runs.some(({ outages }) => outages.length > 1) ? "Longest outage" : "Outage", range]];
};

export const courseOf = (course: Course): HTMLElement => {
  const { runs, noun } = course;
  const end = Math.max(...runs.map(({ until }) => until)) || 1;
  const begin = Math.min(
    ...runs.flatMap(({ answered, failed }) => [answered, failed].map(([first]) => first?.[0] ?? end)),
  );
  // Kubernetes settles before its first request counts
  const whole: Range = [begin > end / 5 && begin < end ? begin - (end - begin) / 50 : 0, end];
  const heights = heightsOf(
    runs.flatMap(({ answered }) => answered.map(([, ms]) => ms)).filter((ms) => ms > 0),
    0.25,
    15,
  );
  const every = Math.max(...runs.map((run) => run.every));
  const dot = every > 1 ? `represents up to ${every} ${noun}s` : `is a ${noun}`;
  const key = html(
    "p",
    {},
    `Each dot ${dot}, and its height is the latency${heights.logarithmic ? ", on a logarithmic scale" : ""}. `,
    html("span", { class: "screen roomy" }, "Hover over the chart or use the arrow keys. Drag to zoom."),
  );
  const reading = html("p", { class: "reading screen" });
  const read = (t?: number) => {
    reading.replaceChildren();
    if (t === undefined) return "";
    const near = ((lens.range[1] - lens.range[0]) * 10) / sheet.width;
    reading.append(
      html("b", {}, `${seconds(t, clamp(Math.ceil(4 - Math.log10(near)), 0, 6))}: `),
      runs
        .map(
          (run) =>
            (runs.length > 1 ? `In ${run.name}, ` : "") +
            (t > run.until + near ? "the run has ended." : runAt(run, noun, t, near)),
        )
        .join(" "),
    );
    return reading.textContent ?? "";
  };
  const sheet = sheetOf((width) => pictureOf(course, heights, lens, width));
  const lens: Lens = new Lens(sheet, { name: "Time, in ms", whole, views: viewsOf(runs, whole), read });
  return figureOf([html("div", { class: "told" }, reading, key), lens.buttons], sheet.element);
};
