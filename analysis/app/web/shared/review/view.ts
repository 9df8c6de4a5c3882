// SPDX-License-Identifier: GPL-2.0-only
// A review's table with the selected run, which is next to the table, or below its row on a phone.
import { isPrinting, watchPrinting } from "../chart/paper";
import { timelinesOf } from "../chart/timelines";
import { unbroken } from "../chart/words";
import { html, refill, renew } from "../dom";
import { badge } from "../chart/badge";
import { commandOf } from "../look/copy";
import type { Entry, Review } from "./review";
import { type Extras, keyOf, sectionsOf } from "./table";

/** With more layouts, the run is below the table. */
const FEW_LAYOUTS = 3;

/** The width of the run on a printed slide, in px. */
const [BESIDE_TABLE, BELOW_TABLE] = [400, 1200];

export class ReviewView {
  private readonly table = html("table", { "aria-label": "Scorecard and failures" });
  private readonly run = html("div", { class: "selected-run", "aria-live": "polite" });
  private readonly aside = html("div", { class: "aside" }, this.run);
  private readonly runRow = html("tr", {}, html("td"));
  readonly element = html("div", { class: "review" }, html("div", {}, this.table, this.aside));
  private shown?: { review: Review; extras: Extras };
  private selected?: string;
  private showsDoubles = false;

  /** @param opener makes the button that leads to a run in the Cluster tab */
  constructor(private readonly opener: (scenario: string, settings: string[]) => HTMLElement) {
    new ResizeObserver(() => requestAnimationFrame(() => this.placeRun())).observe(this.element);
    watchPrinting(() => this.placeRun());
  }

  /** The selection stays, if the new review has a run there. */
  show(review: Review, extras: Extras): void {
    this.shown = { review, extras };
    this.element.classList.toggle("many-layouts", review.layouts.length > FEW_LAYOUTS);
    this.draw();
  }

  private draw() {
    if (!this.shown) return;
    const { review, extras } = this.shown;
    const entries = [...review.failures, ...review.scores].flatMap((row) =>
      ("cells" in row ? row.cells : row.values).map((entry: Entry, i) => ({ ...entry, key: keyOf(row, i) })),
    );
    const entry =
      entries.find(({ key, run }) => run && key === this.selected) ??
      entries.find(({ run }) => run && run === review.selected);
    const toggleDoubles = () => {
      this.showsDoubles = !this.showsDoubles;
      this.draw();
    };
    const select = (key: string) => this.select(key);
    const controls = { selected: entry?.key, showsDoubles: this.showsDoubles, select, toggleDoubles };
    this.runRow.remove();
    renew(this.table, sectionsOf(review, extras, controls));
    refill(this.run, entry?.run ? this.partsOfRun(review, entry.run, entry.runs) : []);
    this.placeRun();
  }

  /** The pressed cell stays in its place, although a run above it may close. */
  private select(key: string) {
    const top = () => this.table.querySelector(`[data-key="${CSS.escape(key)}"]`)?.getBoundingClientRect().top ?? 0;
    const before = top();
    this.selected = key;
    this.draw();
    scrollBy(0, top() - before);
  }

  private partsOfRun({ layouts, runs }: Review, key: string, count = 0) {
    const { layout, title, text, timeline, command, settings } = runs[key];
    const { letter, scenario } = layouts[layout];
    const repeat = commandOf(command);
    repeat.append(
      html("div", { class: "screen" }, ...repeat.querySelectorAll("button"), this.opener(scenario, settings)),
    );
    return [
      html("h2", {}, badge(letter), html("span", {}, title), count > 1 && html("small", {}, `worst of ${count} runs`)),
      html("p", {}, unbroken(text)),
      timelinesOf([timeline], layouts.length > FEW_LAYOUTS ? BELOW_TABLE : BESIDE_TABLE),
      repeat,
    ];
  }

  /** The style sheet decides when the table has a phone's layout. */
  private placeRun() {
    const isStacked = !isPrinting() && getComputedStyle(this.table).display === "block";
    const row = isStacked && this.table.querySelector('[aria-pressed="true"]')?.closest("tr");
    const place = row ? this.runRow.cells[0] : this.aside;
    if (this.run.parentNode !== place) place.append(this.run);
    if (!row) this.runRow.remove();
    else if (row.nextSibling !== this.runRow) row.after(this.runRow);
  }
}
