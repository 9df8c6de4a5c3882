// SPDX-License-Identifier: GPL-2.0-only
// The rows that `etcdlab run` prints: below the cluster view, and for each side of a comparison.
import { find, html } from "../../shared/dom";
import type { Summary } from "../compare/pair/answers";
import type { Simulations } from "../compare/pair/simulations";
import { isLesson } from "../document/route";
import { state, watch } from "../core/state";

const heading = (text: string, scope: string) => (text ? html("th", { scope }, text) : html("td"));

/** A table whose first row and column are headings. */
export const headedTable = ([head = [], ...rows]: string[][]): HTMLElement =>
  html(
    "table",
    {},
    html("tr", {}, ...head.map((name) => heading(name, "col"))),
    ...rows.map(([label, ...cells]) =>
      html("tr", {}, heading(label, "row"), ...cells.map((cell) => html("td", {}, cell))),
    ),
  );

/** @param name of the scenario, for screen readers */
export const summaryOf = ({ leaders, rows }: Summary, leader: string, name: string): HTMLElement[] => [
  ...(leaders
    ? [
        html(
          "div",
          { class: "numbers", tabindex: 0, role: "group", "aria-label": `${name}, by leader` },
          headedTable(leaders),
        ),
        html("p", {}, `In detail, with the slowest leader, ${leader}:`),
      ]
    : []),
  html("dl", {}, ...rows.flatMap(([label, text]) => [html("dt", {}, label), html("dd", {}, text)])),
];

/** It takes runs of its own, with every leader and for as long as they need, so it waits until it is scrolled to. */
export const showSummary = (simulations: Simulations): void => {
  const section = find("summary");
  const fill = (...parts: HTMLElement[]) => section.replaceChildren(html("h2", {}, "Results"), ...parts);
  let questions = new AbortController();
  const simulate = async (signal: AbortSignal) => {
    try {
      const { results, leader } = await simulations.resultOf(state.work.scenario, signal);
      const differs = results.leaders ? "These results are for every leader, and the animation shows one." : "";
      fill(html("p", {}, `${results.sentence} ${results.why} ${differs}`), ...summaryOf(results, leader, "Results"));
    } catch (error) {
      if (!signal.aborted) fill(html("p", {}, (error as Error).message));
    }
  };
  const seen = new IntersectionObserver((entries) => {
    if (!entries.some(({ isIntersecting }) => isIntersecting)) return;
    seen.disconnect();
    simulate(questions.signal);
  });
  watch(
    () => [state.route.view === "cluster" && !isLesson(state.route), state.work.scenario],
    () => {
      questions.abort();
      questions = new AbortController();
      seen.disconnect();
      section.hidden = !state.key || state.route.view !== "cluster" || isLesson(state.route);
      fill(html("p", {}, "Simulating…"));
      seen.observe(section);
    },
  );
};
