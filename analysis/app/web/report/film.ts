// SPDX-License-Identifier: GPL-2.0-only
// A request or an election, replayed with the map and the sentences of the page. explore/report-film.h records it.
import { html, set, svg, write } from "../shared/dom";
import { Drawing, FEW_NODES } from "../shared/map/drawing";
import { fixedLink } from "../shared/map/links";
import { Marks } from "../shared/map/marks";
import { nodeView } from "../shared/map/node";
import { placesOf } from "../shared/map/places";
import type { Cluster } from "../shared/run/cluster";
import type { History } from "../shared/run/history";
import { courseOf } from "../shared/run/run";
import { filmStoryOf } from "../shared/story/film";
import { ms, seconds } from "../shared/story/words";
import { Reel } from "./reel";

export interface Film {
  kind: "film";
  of: "request" | "election";
  request: number; // the id of the one that ends the film; 0: none
  zero: number; // when the request was sent or the leader was lost, in ms of simulated time
  at: number; // the same on the report's clock
  cluster: Cluster; // without costs
  history: History; // its times count from the film's start
  thinned: boolean; // other requests are left out
}

const mapOf = (cluster: Cluster) => {
  const [marks, tip] = [
    svg("svg", { class: "layer marks", role: "group", "aria-label": "Messages in flight" }),
    html("p", { class: "tip", hidden: true }),
  ];
  const map = html("div", { class: "map" });
  const drawing = new Drawing(map, new Marks(marks, tip));
  drawing.links = cluster.links.map(fixedLink);
  drawing.nodes = new Map(
    cluster.nodes.map((node) => [
      node.name,
      nodeView(node, cluster, html("div", { pointerenter: () => drawing.point(node.name) })),
    ]),
  );
  map.append(
    svg("svg", { class: "layer", "aria-hidden": "true" }, ...drawing.links.map(({ line }) => line)),
    ...[...drawing.nodes.values()].map(({ element }) => element),
    ...drawing.links.map(({ label }) => label),
    marks,
    tip,
  );
  return { map, drawing };
};

const controlsOf = (reel: Reel) => {
  const icon = svg("path");
  const play = html(
    "button",
    { class: "play", click: () => reel.toggle() },
    svg("svg", { viewBox: "0 0 16 16", "aria-hidden": "true" }, icon),
  );
  const back = html("button", { class: "framed", click: () => reel.step(-1) }, "Back");
  const next = html("button", { class: "solid", click: () => reel.step(1) }, "Next step");
  const slider = html("input", {
    type: "range",
    max: reel.steps.length,
    step: "any",
    "aria-label": "Playback position",
  });
  set(slider, { input: () => reel.go(slider.valueAsNumber) });
  const [says, clock] = [html("p", { class: "says", "aria-live": "polite" }), html("span", { class: "clock" })];
  const show = (time: string) => {
    const { index, steps, playing, position } = reel;
    write(says, steps[index].says);
    write(clock, time);
    slider.valueAsNumber = position;
    set(slider, { "aria-valuetext": `Step ${index + 1} of ${steps.length}` });
    set(play, { "aria-label": playing ? "Pause" : "Play" });
    set(icon, { d: playing ? "M3 2h4v12H3zM9 2h4v12H9z" : "M4 1.5v13l10-6.5z" });
    set(back, { "aria-disabled": String(index === 0) });
    set(next, { "aria-disabled": String(index === steps.length - 1) });
  };
  return { elements: [says, html("div", { class: "controls" }, play, slider, clock, back, next)], show };
};

const STEP_KEYS: Record<string, number | undefined> = { ArrowRight: 1, PageDown: 1, ArrowLeft: -1, PageUp: -1 };

const onKey = (reel: Reel, event: KeyboardEvent) => {
  const [by, plays] = [STEP_KEYS[event.key], event.key === " " && !(event.target as Element).matches("button")];
  if (!(by || plays) || event.ctrlKey || event.metaKey || event.altKey || event.shiftKey) return;
  event.preventDefault();
  if (by) reel.step(by);
  else reel.toggle();
};

const noteOf = ({ of, zero, at, thinned, history: { begin, window, until } }: Film) =>
  [
    `Times are relative to ${of === "election" ? "the loss of the leader" : "the start of the request"}, at ${seconds(at, 2)}.`,
    begin > zero && "The animation shows only the last part.",
    thinned && "Other requests are not shown.",
    window[1] < until && `After ${ms(begin + window[1] - zero)}, only vote messages are shown.`,
  ]
    .filter(Boolean)
    .join(" ");

export const filmOf = (film: Film): HTMLElement => {
  const { of, zero, cluster, history } = film;
  const [run, places] = [{ ...courseOf({ history }), cluster }, placesOf(cluster)];
  const request = history.requests.find(({ id }) => id === film.request);
  const { map, drawing } = mapOf(cluster);
  const draw = () => {
    drawing.draw(run, reel.now, reel.playing, request?.client);
    const time = history.begin + reel.now - zero;
    controls.show(`${time < -0.001 ? "−" : ""}${ms(Math.abs(time))}`);
  };
  const main = history.messages.filter(
    (each) =>
      each.from !== each.to &&
      (of === "request" ? each.kind !== "beat" : each.request === film.request || /(ask|yes|no|over)$/.test(each.kind)),
  );
  const reel = new Reel(filmStoryOf(run, of, request), history.until, main, draw);
  const controls = controlsOf(reel);
  const element = html(
    "div",
    {
      class: cluster.nodes.length > FEW_NODES ? "film many" : "film",
      role: "group",
      "aria-label": `Animation of the ${of}`,
      tabindex: -1,
    },
    map,
    ...controls.elements,
    html("small", {}, noteOf(film)),
  );
  element.addEventListener("keydown", (event) => onKey(reel, event));
  new ResizeObserver(() => {
    if (map.clientWidth === 0) return;
    drawing.place(places, run.cluster);
    draw();
  }).observe(map);
  return element;
};
