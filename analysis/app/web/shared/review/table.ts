// SPDX-License-Identifier: GPL-2.0-only
// The scorecard and the failure matrix. They are one table, so that a layout reads down one column.
import { unbroken } from "../chart/words";
import { html, svg } from "../dom";
import { badge } from "../chart/badge";
import type { Entry, Failure, Layout, Review, Score } from "./review";

/** What a report or the web app adds to the table. */
export interface Extras {
  legend?(): Node;
  map?(layout: Layout): Node;
  objective?(score: Score): Node;
  rate?(failure: Failure): Node;
}

interface Controls {
  selected?: string; // see keyOf
  showsDoubles: boolean;
  select(key: string): void;
  toggleDoubles(): void;
}

const RING = "M7 1.5a5.5 5.5 0 0 1 0 11a5.5 5.5 0 0 1 0-11";
const ICONS: Record<string, [outline: string, filled?: string]> = {
  none: [RING],
  outage: [RING, "M7 7V1.5A5.5 5.5 0 0 1 12.5 7Z"],
  cut: [RING, "M7 1.5a5.5 5.5 0 0 1 0 11Z"],
  lost: [RING, RING],
  met: ["m2 7.5 3.5 3.5L12 3.5"],
  missed: ["m3 3 8 8M11 3l-8 8"],
};

const iconOf = (state: string) =>
  svg("svg", { viewBox: "0 0 14 14", "aria-hidden": "true" }, ...(ICONS[state] ?? []).map((d) => svg("path", { d })));

export const keyOf = (row: Score | Failure, layout: number): string =>
  `${"cells" in row ? "cell" : "value"} ${row.name} ${layout}`;

export const nameOf = ({ letter, name_parts: [main, small] }: Layout): HTMLElement =>
  html("b", { class: "layout-name" }, badge(letter), html("span", {}, main, " ", html("small", {}, small)));

const boundOf = ({ objective }: Score) => objective.replace("<=", "≤").replace(">=", "≥") || undefined;

const heading = (text: string, small: string) => [html("b", {}, text), " ", html("small", {}, small)];

export const sectionsOf = ({ layouts, scores, failures }: Review, extras: Extras, controls: Controls): Node[] => {
  const hasObjectives = Boolean(extras.objective) || scores.some(boundOf);
  const hasGiven = hasObjectives || Boolean(extras.rate);
  const given = (content?: Node | string | false) => hasGiven && html("td", { class: "given" }, content);
  const entryOf = (key: string, { text, note, run }: Entry, state: string, look: object, spoken = "") => {
    const button = { "aria-pressed": String(key === controls.selected), click: () => controls.select(key) };
    return html(
      run ? "button" : "span",
      { ...look, "data-key": key, "data-state": state, ...(run ? button : {}) },
      iconOf(state),
      html("span", {}, html("b", {}, unbroken(text)), " ", html("small", {}, note)),
      spoken && html("span", { class: "unseen" }, spoken),
    );
  };
  const rowOf = (label: string, extra: Node | string | undefined, entries: Node[]) => {
    const cells = entries.map((entry, i) => html("td", { "data-letter": layouts[i].letter }, entry));
    return html("tr", {}, html("th", { scope: "row" }, label), given(extra), ...cells);
  };
  const scoreRow = (score: Score) => {
    const entries = score.values.map((value, i) => {
      const state = value.met === undefined ? "" : value.met ? "met" : "missed";
      const look = { class: value.best ? "value best" : "value" };
      return entryOf(keyOf(score, i), value, state, look, state && `, objective ${state}`);
    });
    return rowOf(score.label, (extras.objective ?? boundOf)(score), entries);
  };
  const failureRow = (failure: Failure) => {
    const entries = failure.cells.map((cell, i) => {
      const look = { class: "cell", style: `--share:${(100 * cell.lost) / (cell.total || 1)}%` };
      return entryOf(keyOf(failure, i), cell, cell.outcome, look);
    });
    return rowOf(failure.label, failure.double ? undefined : extras.rate?.(failure), entries);
  };
  const head = html(
    "tr",
    {},
    html("td", {}, extras.legend?.()),
    given(hasObjectives && "Objective"),
    ...layouts.map((layout) => html("th", { scope: "col" }, nameOf(layout), extras.map?.(layout))),
  );
  const singles = html(
    "tr",
    { class: "heading" },
    html("th", { scope: "rowgroup" }, ...heading("Single failures", "worst case")),
    given(extras.rate && "Rate, repair time"),
    html("td", { colspan: layouts.length }, "An API server is cut off if it runs but cannot reach the leader."),
  );
  const toggle = html(
    "button",
    { "data-key": "doubles", "aria-expanded": String(controls.showsDoubles), click: controls.toggleDoubles },
    ...heading("Double failures", "of nodes, links and sites"),
  );
  return [
    html("thead", {}, head),
    html("tbody", { class: "scores" }, ...scores.map(scoreRow)),
    html("tbody", { class: "singles" }, singles, ...failures.filter(({ double }) => !double).map(failureRow)),
    html(
      "tbody",
      { class: "doubles" },
      html("tr", {}, html("td", { colspan: head.cells.length }, toggle)),
      ...failures.filter(({ double }) => double && controls.showsDoubles).map(failureRow),
    ),
  ];
};
