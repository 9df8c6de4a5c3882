// SPDX-License-Identifier: GPL-2.0-only
// Links on the map, each with its round trip: a figure, or a field.
import { clamp, html, set, svg } from "../dom";
import type { Link } from "../run/cluster";
import { between, distance, type Spot } from "./places";
import type { Sheet } from "./sheet";

export interface DrawnLink {
  ends: Link["ends"];
  line: SVGElement;
  label: HTMLElement;
}

export interface LinkView extends DrawnLink {
  /** Shows a round trip, unless somebody is typing another. */
  show(rtt: number): void;
}

const tripText = (rtt: number) => String(Number(rtt.toPrecision(4)));

export const fixedLink = ({ ends, rtt_ms }: Link): DrawnLink => ({
  ends,
  line: svg("line", { class: "link" }),
  label: html(
    "div",
    { class: "trip", title: `RTT between ${ends.join(" and ")}` },
    tripText(rtt_ms),
    html("span", {}, "ms"),
  ),
});

/** @param typed none: the RTT cannot be changed */
export const linkView = ({ ends }: Link, typed?: (text: string) => void, names = ends): LinkView => {
  const input = html("input", {
    inputmode: "decimal",
    autocomplete: "off",
    readonly: !typed,
    "data-key": ends.join(" "),
    "aria-label": `RTT between ${names.join(" and ")}, in ms`,
  });
  let typing = false;
  const fit = () => input.style.setProperty("width", `${Math.max(2, input.value.length) + 0.2}ch`);
  set(input, {
    focus: () => input.select(),
    input: () => {
      typing = true;
      fit();
    },
    blur: () => {
      typing = false;
    },
    change: () => {
      typing = false;
      typed?.(input.value);
    },
  });
  const show = (rtt: number) => {
    const text = tripText(rtt);
    if (!typing && input.value !== text) input.value = text;
    fit();
  };
  return {
    ends,
    line: svg("line", { class: "link" }),
    label: html("label", { class: "trip" }, input, html("span", {}, "ms")),
    show,
  };
};

const fromLine = (spot: Spot, [a, b]: Spot[]) =>
  distance(
    spot,
    between(
      a,
      b,
      clamp(((spot.x - a.x) * (b.x - a.x) + (spot.y - a.y) * (b.y - a.y)) / (distance(a, b) ** 2 || 1), 0, 1),
    ),
  );

/** Each label goes where it is clear of nodes, their captions, the labels before it and, if it can, other links. */
export const placeLinks = (
  views: DrawnLink[],
  spots: Record<string, Spot>,
  { node, zoom, width, height }: Omit<Sheet, "toPixels" | "toPlace">,
  hasCaptions = true,
): void => {
  const lines = views.map(({ ends }) => ends.map((name) => spots[name]));
  // half of its size, as are those of what is taken
  const label = { x: (views[0]?.label.offsetWidth ?? 0) / 2, y: 13 * zoom };
  const taken = Object.values(spots).flatMap(({ x, y }) => [
    { x, y, wide: node * 0.45, high: node * 0.45 },
    ...(hasCaptions ? [{ x, y: y + node / 2 + 19 * zoom, wide: 26 * zoom, high: 15 * zoom }] : []),
  ]);
  views.forEach((view, i) => {
    const [a, b] = lines[i];
    set(view.line, { x1: a.x, y1: a.y, x2: b.x, y2: b.y });
    const merit = (spot: Spot) => {
      const clear = Math.min(
        3,
        spot.x - label.x,
        width - spot.x - label.x,
        spot.y - label.y,
        height - spot.y - label.y,
        ...taken.map(({ x, y, wide, high }) =>
          Math.max(Math.abs(spot.x - x) - wide - label.x, Math.abs(spot.y - y) - high - label.y),
        ),
      );
      return (
        5 * clear +
        Math.min(20, ...lines.filter((_, other) => other !== i).map((line) => fromLine(spot, line))) -
        fromLine(spot, [a, b])
      );
    };
    const [{ spot }] = [
      ...[0.5, 0.44, 0.56, 0.38, 0.62, 0.32, 0.68, 0.26, 0.74, 0.2, 0.8].map((part) => between(a, b, part)),
      ...[-0.3, 0.3, -0.7, 0.7].map((side) => between(a, b, 0.5, side * node)),
    ]
      .map((each) => ({ spot: each, merit: Math.round(merit(each)) }))
      .sort((one, other) => other.merit - one.merit);
    taken.push({ ...spot, wide: label.x, high: label.y });
    Object.assign(view.label.style, { left: `${spot.x}px`, top: `${spot.y}px` });
  });
};
