// SPDX-License-Identifier: GPL-2.0-only
// The first screen of a review's report.
import { toLink } from "../explore/link/link";
import { copyText } from "../shared/copy-text";
import { html } from "../shared/dom";
import { writeBadged } from "../shared/chart/badge";
import { toast } from "../shared/look/frame";
import type { Review } from "../shared/review/review";
import { nameOf } from "../shared/review/table";
import { ReviewView } from "../shared/review/view";
import { legend, miniMapOf } from "./mini-map";

/** A report does not know where its reader has the web app, so it offers the part of the link from "#" onwards. */
const linkButton = (scenario: string, settings: string[]) => {
  const click = () =>
    toLink({ view: "messages", scenario, settings })
      .then((link) => copyText(`#${link}`))
      .then(
        () => toast("Copied. To open this run, append the copied text to the address of the web app."),
        () => toast("The browser does not allow copying here."),
      );
  return html("button", { class: "framed copier screen", click }, "Copy link for the web app");
};

/** @param headline the elements of the answer and its reason, which get badges */
export const reviewOf = (review: Review, headline: Element[]): HTMLElement => {
  document.documentElement.classList.add("slide");
  for (const [i, line] of headline.entries()) writeBadged(line, review.marked[i]);
  const view = new ReviewView(linkButton);
  view.show(review, { legend, map: miniMapOf });
  // On a phone, the columns are too narrow for the maps.
  const maps = review.layouts.map((layout) => html("div", {}, nameOf(layout), miniMapOf(layout)));
  view.element.append(html("div", { class: "maps-below" }, ...maps, legend()));
  const warnings = review.warnings.map((warning) => html("li", {}, warning));
  return html("div", { class: "chart" }, view.element, html("ul", { id: "cautions" }, ...warnings));
};
