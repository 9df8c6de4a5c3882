// SPDX-License-Identifier: GPL-2.0-only
// A whole run on one axis: a stroke for each request, and below a lane for each member.
import { svg } from "../dom";
import type { History } from "../run/history";
import type { Lives, Turn } from "../run/members";

export interface Plot {
  parts: SVGElement[];
  ticks: [x: number, text: SVGElement][];
  height: number;
  foot: number; // the height of the axis' figures
  xOf(t: number): number;
  /** The middle of a member's lane; of the requests, for any other name. */
  yOf(name?: string): number;
}

/** The largest of 1, 2, 5, 10, … that is at most `value`. */
const round = (value: number) => {
  const power = 10 ** Math.floor(Math.log10(value));
  return power * ([5, 2].find((factor) => factor * power <= value) ?? 1);
};

const timeText = (t: number, step: number) => (step >= 500 ? `${t / 1000} s` : `${Number(t.toPrecision(6))} ms`);

const strokes = ({ requests, until }: History, xOf: Plot["xOf"], top: number): SVGElement[] => {
  const shown = requests.filter(({ start }) => start >= 0);
  const most = 1.08 * shown.reduce((longest, { outcome, start, end }) => (outcome === "ok" ? Math.max(longest, end - start) : longest), 0) || 1000;
  const y = (waited: number) => (top - Math.min(1, waited / most) * (top - 4)).toFixed(1);
  const x = (t: number) => xOf(Math.min(t, until)).toFixed(1);
  const paths = { rise: "", end: "", failed: "" };
  for (const { start, end, outcome } of shown) {
    const tip = `M${x(end)} ${y(end - start)}`;
    paths[outcome === "ok" ? "rise" : "failed"] += `M${x(start)} ${top}L${x(Math.min(end, start + most))} ${y(end - start)}H${x(end)}`;
    if (outcome === "ok") paths.end += `${tip}h0`;
    else if (outcome !== "waits") paths.failed += `${tip}m-4-4l8 8m0-8l-8 8`;
  }
  const level = round(0.9 * most);
  return [svg("path", { class: "level", d: `M${x(0)} ${y(level)}H${x(until)}` }), svg("text", { y: y(level), dy: "0.35em" }, timeText(level, 5 * level)),
    svg("g", { class: shown.length > (xOf(until) - xOf(0)) / 8 && "dense" }, ...Object.entries(paths).map(([kind, d]) => svg("path", { class: kind, d })))];
};

const lane = (life: Turn[], until: number, xOf: Plot["xOf"], y: number, thick: number): SVGElement[] => {
  const turns = life.filter(({ was, is }, i) => i === 0 || was.up !== is.up || was.role !== is.role || was.term !== is.term);
  return turns.flatMap(({ t, is: { up, role, term } }, i) => {
    const end = Math.min(turns[i + 1]?.t ?? until, until);
    const [left, right] = [xOf(Math.max(0, t)), xOf(end)];
    if (!up || end < 0 || t > until) return [];
    const line = svg("path", { class: "life", d: `M${left} ${y}H${right}` });
    if (role !== "leader") return role === "follower" ? [line] : [line, svg("path", { class: role, d: `M${left} ${y - 5.5}l5.5 10h-11z` })];
    return [svg("rect", { class: "reign", x: left, y: y - thick / 2, width: Math.max(2, right - left), height: thick, rx: 2 }),
      svg("text", { class: "term", x: left + thick, y, dy: "0.35em" }, right - left > 8 * thick && `leads, term ${term}`)];
  });
};

export const plotOf = (history: History, lives: Lives, width: number, zoom: number): Plot => {
  const names = [...lives.keys()];
  const label = (name: string) => (name.length > 10 ? `${name.slice(0, 9)}…` : name);
  const gutter = Math.max(42, ...names.map((name) => 7 * label(name).length + 6)) * zoom;
  const [top, pitch, foot] = [50, names.length > 4 ? 14 : 17, 18].map((size) => size * zoom);
  const height = top + 10 + names.length * pitch + foot;
  const xOf = (t: number) => gutter + (t / (history.until || 1)) * (width - gutter);
  const yOf = (name = "") => (lives.has(name) ? top + 10 + (names.indexOf(name) + 0.5) * pitch : top / 2);
  const step = round(((history.until || 1) * 160 * zoom) / width);
  const ticks = Array.from({ length: history.until / step + 1 }, (_, i): Plot["ticks"][number] =>
    [xOf(i * step), svg("text", { x: xOf(i * step), y: height - 3, "text-anchor": width - xOf(i * step) < 24 ? "end" : "middle" }, timeText(i * step, step))]);
  const lanes = [...lives].flatMap(([name, life]) => [svg("text", { y: yOf(name), dy: "0.35em" }, label(name)), ...lane(life, history.until, xOf, yOf(name), pitch - 3)]);
  return { parts: [...strokes(history, xOf, top), ...lanes, ...ticks.map(([, text]) => text)], ticks, height, foot, xOf, yOf };
};
