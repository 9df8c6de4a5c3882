// SPDX-License-Identifier: GPL-2.0-only
// The availability of runs on one axis: their faults, and a bar for each timeline.
import { set, svg } from "../dom";
import { type Period, REASONS, type Span, type Timeline, type TimelineRow } from "../run/timeline";
import { seconds } from "../story/words";
import { badgeOf, letterOf } from "./breakdown";
import { isPrinting } from "./paper";
import { momentsOf, type Scale, scaleOf } from "./scales";
import { type Picture, sheetOf } from "./sheet";
import { label, Row, shortened, widthOf, wrapped } from "./words";

const LINE = 16; // the height of a bar, and of a line of text
const MOST_FAULT_LINES = 3;

/** However short it is, it can be seen. */
const boxOf = (look: string, { from, to }: Span, x: Scale, y: number, height: number, hint?: string) =>
  svg(
    "rect",
    { class: look, x: x(from), y, width: Math.max(1.5, x(to) - x(from)), height },
    hint && svg("title", {}, `${hint}, from ${seconds(from, 2)} to ${seconds(to, 2)}`),
  );

const fits = (text: string, { from, to }: Span, x: Scale) => widthOf(text) + 10 < x(to) - x(from);

/** Its height is the share that failed. */
const periodOf = (period: Period, { kind }: TimelineRow, x: Scale, y: number): SVGElement[] => {
  const { share, reason, from, to } = period;
  const height = Math.max(1.5, (1 - share) * LINE);
  const [top, percent] = [y + LINE - height, `${Number((100 * (1 - share)).toPrecision(2))}\u00a0%`];
  if (kind === "requests") return [boxOf("alarm", period, x, top, height, `${percent} bad`)];
  const why = kind === "one-cluster" ? "two clusters" : REASONS[reason ?? "not-running"];
  const says = `${why}${share > 0 ? ` for ${percent} of the connections` : ""}`;
  return [
    boxOf("inverse", period, x, top, height),
    boxOf(reason === "not-running" ? "absent" : "gap", period, x, top, height, says),
    ...(share === 0 && fits(says, period, x)
      ? [label(x((from + to) / 2), y + LINE / 2, says, "reason", "middle")]
      : []),
  ];
};

const barOf = (row: TimelineRow, { until, leaders }: Timeline, x: Scale, y: number): SVGElement[] => {
  const periods = row.periods.flatMap((period) => periodOf(period, row, x, y));
  if (row.kind === "requests") {
    const ground = svg("path", { class: "ground", d: `M${x(0)} ${y + LINE}H${x(row.until)}` });
    const after = fits("not measured", { from: row.until, to: until }, x) ? "not measured" : "";
    return [ground, label(x(row.until) + 5, y + LINE / 2, after), ...periods];
  }
  const names = (row.kind === "commit" ? leaders : [])
    .filter((reign) => fits(reign.says, reign, x))
    .map(({ from, says }) => label(x(from) + 5, y + LINE / 2, says, "strong inverse"));
  return [boxOf(row.kind === "commit" ? "reign" : "works", { from: 0, to: until }, x, y, LINE), ...names, ...periods];
};

/** Each fault takes the first line that has room. If none has, it is only a stroke. */
const faultsOf = ({ faults }: Timeline, x: Scale, top: number): Picture => {
  const [left, right] = x.pixels;
  const ends: number[] = [];
  const parts = faults.flatMap((fault) => {
    const says = shortened(fault.says, right - left);
    const start = Math.min(x(fault.from), right - widthOf(says));
    const line = [...ends, -Infinity].slice(0, MOST_FAULT_LINES).findIndex((end) => end < start);
    const y = top + Math.max(0, line) * (LINE + 4);
    const stroke = boxOf("reign", fault, x, y + LINE - 1, 2, fault.says);
    if (line < 0) return [stroke];
    ends[line] = Math.max(x(fault.to), start + widthOf(says)) + 8;
    return [stroke, label(start, y + LINE / 2 - 2, says, "strong")];
  });
  return { parts, height: ends.length * (LINE + 4) };
};

/** The words are next to the bars if that leaves these enough room, and otherwise above them. */
const pictureOf = (runs: Timeline[], width: number): Picture => {
  const rows = runs.flatMap((run) => run.rows);
  const left = 12 + Math.max(...rows.map(({ title }) => widthOf(title, 400)));
  const right = 12 + Math.max(...rows.map(({ totals }) => widthOf(totals)));
  const isWide = left + right < width / 2;
  const x = scaleOf([0, Math.max(1, ...runs.map(({ until }) => until))], isWide ? [left, width - right] : [0, width]);
  const parts: SVGElement[] = [];
  let y = 0;
  const addWords = ({ title, totals, periods }: TimelineRow) => {
    const look = periods.every(({ reason }) => reason === "not-running") ? "" : "alarm";
    parts.push(label(0, y + LINE / 2, shortened(title, width), "inked"));
    if (isWide) return parts.push(label(width - right + 12, y + LINE / 2, totals, look));
    y += widthOf(`${title} ${totals}`) > width ? LINE : 0;
    for (const line of wrapped(totals, 0.9 * width)) {
      parts.push(label(width, y + LINE / 2, line, look, "end"));
      y += LINE;
    }
  };
  for (const [side, run] of runs.entries()) {
    if (runs.length > 1) {
      y += side > 0 ? 36 : 24;
      parts.push(
        badgeOf(0, y - 14, letterOf(side), 20),
        label(28, y - 14, shortened(run.name, 0.7 * width), "strong large"),
      );
    }
    const faults = faultsOf(run, x, y);
    parts.push(...faults.parts);
    y += faults.height;
    for (const row of run.rows) {
      addWords(row);
      parts.push(...barOf(row, run, x, y));
      y += LINE + (isPrinting() ? 1 : 3);
    }
  }
  const foot = new Row(0, width);
  const moments = momentsOf(x.range, Math.max(5, width / 110));
  return { parts: [...parts, ...moments.flatMap(([t, says]) => foot.centre(x(t), y + 8, says))], height: y + LINE };
};

const textOf = ({ name, rows }: Timeline) => [
  name && `${name}.`,
  ...rows.map(({ title, totals }) => `${title}: ${totals}.`),
];

/** The document needs the pattern `hatching`. @param onPaper its printed width in px, if that is not a page of A4 */
export const timelinesOf = (runs: Timeline[], onPaper?: number): HTMLElement => {
  const { element } = sheetOf((width) => pictureOf(runs, width), onPaper);
  set(element, { class: "sheet timelines", role: "img", "aria-label": runs.flatMap(textOf).join(" ").trim() });
  return element;
};
