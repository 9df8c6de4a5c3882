// SPDX-License-Identifier: GPL-2.0-only
// Draws a report around its headline, from the data in the page.
import { installsOf } from "../shared/chart/installs";
import { timelinesOf } from "../shared/chart/timelines";
import { find, html, write } from "../shared/dom";
import { hatching } from "../shared/look/charts";
import { showTheme } from "../shared/look/frame";
import { barsOf } from "./bars";
import { commandOf } from "../shared/look/copy";
import { courseOf } from "./course";
import { filmOf } from "./film";
import { linesOf } from "./lines";
import { isPrinting, watchPrinting } from "../shared/chart/paper";
import type { Part, Report } from "./report";
import { reviewOf } from "./review";
import { seriesOf } from "./series";
import { tableOf } from "./table";
import { unbroken } from "../shared/chart/words";

/** The program has escaped the texts in it. */
const drawingOf = (markup: string) =>
  Object.assign(html("div", { class: "drawn scroll", tabindex: 0, role: "group", "aria-label": "Drawing" }), {
    innerHTML: markup,
  });

const partOf = (part: Part): HTMLElement => {
  switch (part.kind) {
    case "text":
      return html("p", { class: "text" }, unbroken(part.text));
    case "command":
      return commandOf(part.text);
    case "table":
      return tableOf(part);
    case "course":
      return courseOf(part);
    case "timelines":
      return html("figure", { class: "chart" }, timelinesOf(part.runs));
    case "installs":
      return html("figure", { class: "chart" }, ...installsOf(part.runs));
    case "bars":
      return barsOf(part);
    case "drawing":
      return drawingOf(part.svg);
    case "film":
      return filmOf(part);
    case "review":
      return reviewOf(part, headline);
    default:
      return linesOf(part);
  }
};

const isForPaper = ({ kind, screen_only }: Part) => !screen_only && kind !== "film";

/** Its parts are drawn when they are first seen. */
const detailOf = ({ title, gist, parts }: Report["details"][number]) => {
  const places = new Map(parts.map((part) => [part, new Comment()]));
  const fill = () => {
    for (const [part, place] of places) {
      if (!detail.open || (isPrinting() && !isForPaper(part))) continue;
      const element = partOf(part);
      element.classList.toggle("screen", !isForPaper(part));
      place.replaceWith(element);
      places.delete(part);
    }
  };
  const detail = html(
    "details",
    { class: !parts.some(isForPaper) && "screen", toggle: fill },
    html("summary", {}, html("h2", {}, title), " ", html("small", {}, unbroken(gist))),
    html("div", { class: "inside" }, ...places.values()),
  );
  let wasOpen = false;
  watchPrinting(() => {
    [wasOpen, detail.open] = [detail.open, isPrinting() || wasOpen];
    fill();
  });
  return detail;
};

const questionsOf = (next: Report["next"], of: string) =>
  html(
    "section",
    { id: "questions" },
    html("h2", {}, "What to look at next", of && ` for ${of}`),
    html(
      "ol",
      {},
      ...next.map(({ question, answer, command }) =>
        html(
          "li",
          {},
          html("h3", {}, unbroken(question)),
          html("p", {}, unbroken(answer)),
          command !== "" && commandOf(command),
        ),
      ),
    ),
  );

const { about, parts, next, next_of, details, foot }: Report = JSON.parse(find("report").textContent ?? "");

// Colours must not depend on which detail is opened first.
for (const part of [...parts, ...details.flatMap((detail) => detail.parts)]) if ("series" in part) seriesOf(part);

const headline = [...document.querySelectorAll("h1, #why")];
for (const line of headline) write(line, unbroken(line.textContent ?? ""));

// All but the headline is replaced, so a page that a browser has saved is drawn anew.
document.body.replaceChildren(
  html(
    "header",
    {},
    html("strong", {}, "etcdlab"),
    html("span", { id: "about" }, about),
    html("button", { class: "plain screen roomy", click: () => print() }, "Print"),
    html("button", { class: "plain screen", id: "theme" }),
  ),
  html(
    "main",
    {},
    ...headline,
    hatching(),
    ...parts.map((part) => partOf(part)),
    next.length > 0 && questionsOf(next, next_of),
    html("section", { id: "details", "aria-label": "Details" }, ...details.map(detailOf)),
  ),
  html("footer", {}, foot),
  html("div", { id: "toast", class: "screen", role: "status" }),
  ...document.scripts,
);
showTheme();
