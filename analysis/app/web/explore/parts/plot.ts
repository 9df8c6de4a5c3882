// SPDX-License-Identifier: GPL-2.0-only
// A whole run on one axis: a stroke or a dot for each request, and below a lane for each member.
import { svg } from "../../shared/dom";
import { round } from "../../shared/look/charts";
import { shortNames } from "../../shared/map/short-names";
import type { History } from "../../shared/run/history";
import type { Turn } from "../../shared/run/members";
import { outagesOf, type Run, waysAt } from "../../shared/run/run";
import { ms, seconds } from "../../shared/story/words";

export interface Plot {
  parts: SVGElement[];
  ticks: [x: number, text: SVGElement][];
  height: number;
  foot: number; // the height of the axis' figures
  xOf(t: number): number;
  /** The middle of a member's lane; of the requests, for any other name. */
  yOf(name?: string): number;
}

const timeText = (t: number, step: number) => (step >= 500 ? `${t / 1000} s` : `${Number(t.toPrecision(6))} ms`);

const strokes = ({ requests, until }: History, xOf: Plot["xOf"], top: number): SVGElement[] => {
  const shown = requests.filter(({ start }) => start >= 0);
  const most =
    1.08 *
      shown.reduce(
        (longest, { outcome, start, end }) => (outcome === "ok" ? Math.max(longest, end - start) : longest),
        0,
      ) || 1000;
  const y = (waited: number) => (top - Math.min(1, waited / most) * (top - 4)).toFixed(1);
  const x = (t: number) => xOf(Math.min(t, until)).toFixed(1);
  const paths = { failed: "", rise: "", end: "" };
  for (const { start, end, outcome } of shown) {
    const tip = `M${x(end)} ${y(end - start)}`;
    paths[outcome === "ok" ? "rise" : "failed"] +=
      `M${x(start)} ${top}L${x(Math.min(end, start + most))} ${y(end - start)}H${x(end)}`;
    if (outcome === "ok") paths.end += `${tip}h0`;
    else if (outcome !== "waits") paths.failed += `${tip}m-4-4l8 8m0-8l-8 8`;
  }
  const level = round(0.9 * most);
  return [
    svg("path", { class: "level", d: `M${x(0)} ${y(level)}H${x(until)}` }),
    svg("text", { y: y(level), dy: "0.35em" }, timeText(level, 5 * level)),
    svg(
      "g",
      { class: shown.length > (xOf(until) - xOf(0)) / 8 && "dense" },
      ...Object.entries(paths).map(([kind, d]) => svg("path", { class: kind, d })),
    ),
  ];
};

/** A dot for each write that did not have to wait, what they cost in each phase, and the times without any. */
const dots = (run: Run, xOf: Plot["xOf"], top: number): SVGElement[] => {
  const levels = run.phases.map(({ t }) =>
    waysAt(run, t, "write")
      .filter(({ share }) => share > 0)
      .map((way) => way.ms)
      .sort((a, b) => b - a),
  );
  const most = 1.1 * Math.max(...levels.flat());
  const y = (cost: number) => top * (1 - (0.95 * cost) / most);
  const quick = run.history.requests.filter(
    ({ outcome, start, end }) => outcome === "ok" && start >= 0 && end - start < most,
  );
  const said = (x: number, at: number, text: string, anchor: string) =>
    svg("text", { class: "said", x, y: at, dy: "0.35em", "text-anchor": anchor }, text);
  const figures = run.phases.flatMap(({ t, to }, i) => {
    const [left, right] = [xOf(t), xOf(Math.min(to, run.history.until))];
    const apart = levels[i].reduce(
      (kept: number[], cost) => (kept.every((other) => y(cost) - y(other) > top / 4.2) ? kept.concat(cost) : kept),
      [],
    );
    return i > 0 && right - left < 1.2 * top
      ? []
      : apart.map((cost) => said(i === 0 ? left - 6 : right - 6, y(cost), ms(cost), "end"));
  });
  const gaps = outagesOf(run).flatMap(([from, to]) => [
    svg("rect", { class: "gap", x: xOf(from), y: 2, width: xOf(to) - xOf(from), height: top - 2 }),
    said(xOf((from + to) / 2), top / 2, `outage ${seconds(to - from)}`, "middle"),
  ]);
  return [
    svg("path", {
      class: "end dots",
      d: quick.map(({ start, end }) => `M${xOf(end).toFixed(1)} ${y(end - start).toFixed(1)}h0`).join(""),
    }),
    ...gaps,
    ...figures,
  ];
};

const lane = (life: Turn[], until: number, xOf: Plot["xOf"], y: number, thick: number): SVGElement[] => {
  const turns = life.filter(
    ({ was, is }, i) => i === 0 || was.up !== is.up || was.role !== is.role || was.term !== is.term,
  );
  return turns.flatMap(({ t, is: { up, role, term } }, i) => {
    const end = Math.min(turns[i + 1]?.t ?? until, until);
    const [left, right] = [xOf(Math.max(0, t)), xOf(end)];
    if (!up || end < 0 || t > until) return [];
    const line = svg("path", { class: "life", d: `M${left} ${y}H${right}` });
    if (role !== "leader")
      return role === "follower" ? [line] : [line, svg("path", { class: role, d: `M${left} ${y - 5.5}l5.5 10h-11z` })];
    return [
      svg("rect", {
        class: "reign",
        x: left,
        y: y - thick / 2,
        width: Math.max(2, right - left),
        height: thick,
        rx: 2,
      }),
      svg(
        "text",
        { class: "term", x: left + thick, y, dy: "0.35em" },
        right - left > 8 * thick && `leader, term ${term}`,
      ),
    ];
  });
};

/** @param siteOf given if the plot is about sites: it has their names then, and dots */
export const plotOf = (
  run: Run,
  width: number,
  zoom: number,
  siteOf?: (member: string) => string | undefined,
): Plot => {
  const { history, lives } = run;
  const names = [...lives.keys()];
  const title = (name: string) => siteOf?.(name) ?? name;
  const labels = shortNames(names.map(title), width > 600 ? 20 : 10);
  const label = (name: string) => labels.get(title(name)) ?? name;
  const gutter = Math.max(siteOf ? 56 : 42, ...names.map((name) => 6.6 * label(name).length + 10)) * zoom;
  const [top, pitch, foot] = [50, names.length > 4 ? 14 : 17, 18].map((size) => size * zoom);
  const height = top + 10 + names.length * pitch + foot;
  const xOf = (t: number) => gutter + (t / (history.until || 1)) * (width - gutter);
  const yOf = (name = "") => (lives.has(name) ? top + 10 + (names.indexOf(name) + 0.5) * pitch : top / 2);
  const step = round(((history.until || 1) * 160 * zoom) / width);
  const ticks = Array.from({ length: history.until / step + 1 }, (_, i): Plot["ticks"][number] => [
    xOf(i * step),
    svg(
      "text",
      { x: xOf(i * step), y: height - 3, "text-anchor": width - xOf(i * step) < 24 ? "end" : "middle" },
      timeText(i * step, step),
    ),
  ]);
  const lanes = [...lives].flatMap(([name, life]) => [
    svg("text", { y: yOf(name), dy: "0.35em" }, label(name)),
    ...lane(life, history.until, xOf, yOf(name), pitch - 3),
  ]);
  return {
    parts: [...(siteOf ? dots(run, xOf, top) : strokes(history, xOf, top)), ...lanes, ...ticks.map(([, text]) => text)],
    ticks,
    height,
    foot,
    xOf,
    yOf,
  };
};
