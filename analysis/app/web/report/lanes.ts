// SPDX-License-Identifier: GPL-2.0-only
// A lane below a run's requests: when a member led, was away or ailed, and what struck it.
import { clamp, svg } from "../shared/dom";
import type { Course } from "./report";
import type { Scale } from "../shared/chart/scales";
import { label, Row, widthOf } from "../shared/chart/words";

type Lane = Course["runs"][number]["lanes"][number];

/** From the lowest to the one on top. What ails is thicker than a lead, so both show. */
const SPANS = {
  away: { look: "blank", thick: 4 },
  phase: { look: "phase", thick: 16 },
  ails: { look: "gap", thick: 20 },
  leads: { look: "reign", thick: 16 },
};
const RADIUS = 9; // of a sign

const signOf = (is: Lane["marks"][number]["is"], x: number, y: number, crowded: boolean) => {
  if (crowded) return svg("path", { class: `sign is-${is}`, d: `M${x} ${y - 10}v20` });
  if (is === "note") return svg("rect", { class: "is-note", x: x - 5, y: y - 5, width: 10, height: 10 });
  return svg(
    "g",
    { class: `sign is-${is}` },
    svg("circle", { cx: x, cy: y, r: RADIUS }),
    svg("path", { d: `M${x} ${y}${is === "fault" ? "m-3-3l6 6m0-6l-6 6" : "m0 4.5v-8.5m-3 3l3-3l3 3"}` }),
  );
};

/** Words on a ground of their own. */
const plate = (x: number, y: number, says: string) => [
  svg("rect", { class: "blank", x: x - 3, y: y - 6.5, width: widthOf(says, 400) + 6, height: 13, rx: 2 }),
  label(x, y, says),
];

/** Words lie on a lead or beside it, never across its end. Those that find no room are left to the chart's reading. */
const wordsOf = (
  spans: (Lane["spans"][number] & { left: number; right: number })[],
  marks: Lane["marks"],
  x: Scale,
  y: number,
) => {
  const [row, gap] = [new Row(...x.pixels), RADIUS + 5];
  const leads = spans.filter(({ is }) => is === "leads");
  for (const { at } of marks) row.block(x(at) - RADIUS - 1, x(at) + gap);
  for (const edge of leads.flatMap(({ left, right }) => [left, right])) row.block(edge - 2, edge + 6);
  const isOnLead = (place: number) => leads.some(({ left, right }) => left < place && place < right);
  const said = (says: string, place?: number) =>
    place === undefined ? [] : isOnLead(place) ? [label(place, y, says, "term")] : plate(place, y, says);
  const ofMarks = marks
    .filter(({ says }) => says)
    .flatMap(({ at, says }) => {
      const width = widthOf(says, 400);
      const [before, after] = [x(at) - gap - width, x(at) + gap];
      const last = marks.reduce(
        (least, next) => (next.at > at ? Math.min(least, x(next.at)) : least),
        after + width + gap,
      );
      return said(
        says,
        row.take(width, after, last) ??
          (isOnLead(before) || marks.some((other) => other.at < at && x(other.at) > before - 4 * gap)
            ? undefined
            : row.take(width, before)),
      );
    });
  const ofSpans = spans.flatMap(({ is, left, right, from, says }) => {
    const [width, isSaid] = [
      widthOf(says, 400),
      is !== "leads" && is !== "phase" && marks.some((mark) => mark.at === from && mark.says),
    ];
    const place = isSaid || !says || right - left < width ? undefined : row.take(width, left + 6, right - width - 2);
    return is === "phase" && place !== undefined ? [label(place, y, says, "inked")] : said(says, place);
  });
  return [...ofSpans, ...ofMarks];
};

export const laneOf = (lane: Lane, until: number, x: Scale, y: number): SVGElement[] => {
  const inside = (t: number) => x(clamp(t, ...x.range));
  const spans = lane.spans
    .filter(({ from, to }) => to > x.range[0] && from < x.range[1])
    .map((span) => ({ ...span, left: inside(span.from), right: inside(span.to) }));
  const marks = lane.marks.filter(({ at }) => at === clamp(at, ...x.range));
  const crowded = marks.length * 3 * RADIUS > x.pixels[1] - x.pixels[0];
  const bands = Object.entries(SPANS).flatMap(([kind, { look, thick }]) =>
    spans
      .filter(({ is }) => is === kind)
      .map(({ left, right }) =>
        svg("rect", {
          class: look,
          x: left,
          y: y - thick / 2,
          width: Math.max(1.5, right - left),
          height: thick,
          rx: 1.5,
        }),
      ),
  );
  const life = svg("path", {
    class: lane.spans.some(({ is }) => is === "phase") ? "level" : "life",
    d: `M${inside(0)} ${y}H${inside(until)}`,
  });
  const signs = [...marks]
    .sort((a, b) => Number(b.is === "note") - Number(a.is === "note"))
    .map(({ at, is }) => signOf(is, x(at), y, crowded));
  return [life, ...bands, ...(crowded ? [] : wordsOf(spans, marks, x, y)), ...signs];
};

const STATE_WORDS: Record<string, string | undefined> = { away: "down", ails: "degraded" };

/** Who leads at a moment, and what else the lanes have there. @param near how far a mark may be from it */
export const lanesAt = (lanes: Lane[], t: number, near: number): string[] => {
  const now = ({ spans }: Lane) => spans.filter(({ from, to }) => from <= t && t <= to);
  const leaders = lanes
    .filter((lane) => now(lane).some(({ is }) => is === "leads"))
    .map(({ name }) => `${name} is the leader.`);
  const knowsLeaders = lanes.some(({ spans }) => spans.some(({ is }) => is === "leads"));
  const others = lanes.flatMap((lane) => {
    const marks = lane.marks.filter(({ at }) => Math.abs(at - t) <= near);
    const words = new Set(
      (marks.length > 0 ? marks : now(lane).filter(({ is }) => is !== "leads")).map(
        ({ says, is }) => says || (STATE_WORDS[is] ?? is),
      ),
    );
    return words.size > 0 ? [`${lane.name}: ${[...words].join(", ")}.`] : [];
  });
  return [...(knowsLeaders && leaders.length === 0 ? ["there is no leader."] : leaders), ...others];
};
