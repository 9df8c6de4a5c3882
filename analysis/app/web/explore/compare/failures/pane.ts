// SPDX-License-Identifier: GPL-2.0-only
// The pane "Failures": the review of both sides, with the objectives and failure rates that the user has set.
import { html, set, write } from "../../../shared/dom";
import type { Review } from "../../../shared/review/review";
import { ReviewView } from "../../../shared/review/view";
import type { Session } from "../../core/session";
import { state } from "../../core/state";
import type { Criteria } from "../../document/work";
import type { Edits } from "../pair/edits";
import { pairOf } from "../../document/pairs";
import { type ChangeCriteria, fieldsOf, usedCriteria } from "./fields";
import type { Reviewer, ReviewRequest } from "../pair/reviewer";

const RATES_HINT =
  "Give each failure a rate for one node, link, site or region, and a repair time. It counts once it has both.";

export class FailuresPane {
  private readonly view = new ReviewView((scenario, settings) => {
    // A new document, so that the run replaces neither the cluster nor a side. Its Compare has this review.
    const click = () => this.session.open({ scenario, settings, compare: pairOf(state.work) });
    return html("button", { class: "framed copier", "data-key": "open", click }, "Open in Cluster");
  });
  private readonly status = html("p", { id: "review-status" });
  private readonly boxes = { objectives: this.checkbox("objectives"), rates: this.checkbox("rates") };
  readonly tools = html(
    "div",
    { id: "criteria", hidden: true },
    html("label", {}, this.boxes.objectives, "Set objectives"),
    html("label", {}, this.boxes.rates, "Set failure rates"),
    this.status,
  );
  readonly element = html("div", { id: "failures", hidden: true }, this.view.element);
  private complete = ""; // the sides whose double failures were simulated last

  constructor(
    private readonly session: Session,
    private readonly reviewer: Reviewer,
    private readonly edits: Edits,
  ) {}

  /** Shows the single failures first. @param shown called for each review that is drawn */
  async run(
    sides: ReviewRequest["sides"],
    typed: Criteria,
    shown: (review: Review, note: string) => void,
    signal: AbortSignal,
  ): Promise<void> {
    const criteria = usedCriteria(typed);
    this.boxes.objectives.checked = Boolean(criteria.objectives);
    this.boxes.rates.checked = Boolean(criteria.rates);
    const stage = async (pairs: ReviewRequest["pairs"], noun: string) => {
      const progress = (ended: number, total: number) => write(this.status, `Simulating ${noun}: ${ended} of ${total}`);
      const ask = async (given: Criteria) =>
        (await this.reviewer.review({ ...given, sides, pairs }, signal, progress)).review;
      // The table must stay if the engine refuses a value, because the field for correcting it is there.
      const review = await ask(criteria).catch(async ({ message: why }): Promise<Review> => {
        const answer = "These objectives and failure rates cannot be used.";
        return { ...(await ask({})), answer, why, marked: [answer, why] };
      });
      this.draw(review, criteria);
      const note = `${review.method} Bold values are clearly better. Assumed: ${review.assumed}`;
      shown(review, criteria.rates ? `${RATES_HINT} ${note}` : note);
    };
    if (this.complete !== JSON.stringify(sides)) await stage("none", "single failures");
    await stage("survived", "double failures");
    this.complete = JSON.stringify(sides);
    write(this.status, "");
  }

  private draw(review: Review, criteria: Criteria) {
    const inputs = () => [...this.element.querySelectorAll("input")];
    const typing = inputs().find((input) => input === document.activeElement && input.value !== input.defaultValue);
    set(this.element, { class: criteria.rates && "with-rates" });
    this.view.show(review, fieldsOf(review, criteria, this.change));
    for (const input of inputs()) if (input !== typing) input.value = input.defaultValue;
  }

  private checkbox(key: "objectives" | "rates") {
    const change = () =>
      this.change((before) => {
        const others = (before.unused ?? []).filter((each) => each !== key);
        return { [key]: before[key] ?? {}, unused: usedCriteria(before)[key] ? [...others, key] : others };
      });
    return html("input", { type: "checkbox", id: `set-${key}`, change });
  }

  private readonly change: ChangeCriteria = (more) =>
    this.edits.replace(({ criteria = {}, ...pair }) => ({ ...pair, criteria: { ...criteria, ...more(criteria) } }));
}
