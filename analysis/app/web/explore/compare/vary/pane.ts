// SPDX-License-Identifier: GPL-2.0-only
// The pane "Vary a setting": its fields, its chart, and what can be taken away from it.
import { sheetOf } from "../../../shared/chart/sheet";
import { copyText } from "../../../shared/copy-text";
import { html, set, write } from "../../../shared/dom";
import { fileLink } from "../../../shared/files";
import { toast } from "../../../shared/look/frame";
import { standaloneSvg } from "../../../shared/look/snapshot";
import type { Headline } from "../../../shared/story/headline";
import { complain, state } from "../../core/state";
import type { Pair, Varied } from "../../document/work";
import type { Setup } from "../pair/answers";
import { differencesOf, readable, settingOf } from "../pair/differences";
import type { Edits } from "../pair/edits";
import { type Both, SIDES } from "../../document/pairs";
import type { Simulations } from "../pair/simulations";
import { onlyAddsProxy, usesThesis } from "../pair/wording";
import { type Curves, curvesOf } from "./chart";
import { commandOf, curvesCsv, tableOf } from "./exports";
import { metricsOf, quantityOf, type Range, rangeOf, variablesOf } from "./range";
import { type Progress, SEEDS, sweep } from "./sweep";
import { questionOf, sweepHeadline } from "./wording";

/** While runs arrive, the chart is drawn at most this often, in ms. */
const BETWEEN_DRAWINGS = 150;

const field = (text: string, control: HTMLElement) => html("label", {}, text, control);

export class VaryPane {
  private readonly setting = html("select", { id: "varied", change: () => this.choose() });
  private readonly ends = ["from", "to"].map((id) =>
    html("input", { id, inputmode: "decimal", autocomplete: "off", change: () => this.type() }),
  );
  private readonly unit = html("span");
  private readonly numbers = html("span", {}, field("from", this.ends[0]), field("to", this.ends[1]), this.unit);
  private readonly metric: HTMLSelectElement = html("select", {
    id: "metric",
    change: () => this.change({ metric: this.metric.value }),
  });
  private readonly chart = sheetOf((width) => (this.shown ? curvesOf(this.shown, width) : { parts: [], height: 344 }));
  private readonly progress = html("p", { id: "swept" });
  private readonly files = html("p");
  private readonly commands = html("pre", { id: "command" });
  private readonly table = html("div", { class: "numbers", tabindex: 0, role: "group", "aria-label": "Values" });
  readonly element = html(
    "div",
    { id: "vary", hidden: true },
    html("div", { id: "range" }, field("Vary", this.setting), this.numbers, field("Show", this.metric)),
    this.chart.element,
    html(
      "div",
      { id: "takeaway" },
      html("h2", {}, "Results"),
      this.progress,
      html(
        "div",
        {},
        this.download("CSV", (shown) => curvesCsv(shown)),
        this.download("SVG", () => standaloneSvg(this.chart.element.firstElementChild as SVGElement)),
      ),
      html("h2", {}, "Run it on the command line"),
      this.files,
      html("div", {}, this.commands, html("button", { class: "linked", click: () => this.copy() }, "Copy")),
    ),
    html("details", { id: "values" }, html("summary", {}, "Values"), this.table),
  );
  private asked?: { pair: Pair; range: Range };
  private shown?: Curves;

  constructor(
    private readonly simulations: Simulations,
    private readonly edits: Edits,
  ) {}

  /** Fills in the fields. @returns the ends of the link whose RTT is varied, if it is one */
  prepare(pair: Pair, setups: Both<Setup>): string[] | undefined {
    const range = rangeOf(pair.vary ?? {}, setups);
    this.asked = { pair, range };
    const variables = variablesOf(setups);
    const group = (label: string, common?: true) =>
      html(
        "optgroup",
        { label },
        ...variables
          .filter((each) => each.common === common)
          .map(({ path, name }) => html("option", { value: path }, name)),
      );
    this.setting.replaceChildren(group("Common settings", true), group("Other settings"));
    this.setting.value = range.setting.path;
    this.metric.replaceChildren(
      ...metricsOf(setups).map((value) => html("option", { value }, setups.A.labels[value].name)),
    );
    this.metric.value = range.metric;
    this.numbers.hidden = Boolean(range.setting.choices);
    for (const [i, end] of this.ends.entries()) {
      if (end === document.activeElement && end.value !== end.defaultValue) continue; // it is being typed in
      end.value = end.defaultValue = String(range.stops.at(-i));
      set(end, { "aria-invalid": false });
    }
    write(this.unit, range.unit);
    return range.setting.ends;
  }

  /** Simulates what has been prepared, and draws the curves as they grow. */
  async run(
    titles: Both<string>,
    setups: Both<Setup>,
    say: (headline: Headline) => void,
    signal: AbortSignal,
  ): Promise<void> {
    if (!this.asked) return;
    const { pair, range } = this.asked;
    const isSame = differencesOf(setups).length === 0;
    const sides = isSame ? SIDES.slice(0, 1) : SIDES;
    const metric = setups.A.labels[range.metric];
    const isUntitled = SIDES.every((side) => !pair[side].title);
    const names = isUntitled && onlyAddsProxy(setups) ? ["round robin", "the leader proxy"] : [...sides];
    const save = (side: "A" | "B") => () =>
      this.simulations.saved(pair, side).then((text) => fileLink(`${side}.json`, text).click(), complain);
    this.files.replaceChildren(
      "Download ",
      ...sides.flatMap((side, i) => [
        i > 0 ? " and " : "",
        html("button", { class: "linked", click: save(side) }, `${side}.json`),
      ]),
      ", and run:",
    );
    const constant = SIDES.find((side) => !settingOf(setups[side], range.setting.path));
    const commands = sides.map((side) => commandOf(range, side, setups[side]));
    write(this.commands, commands.join("\n"));
    let drawn = 0;
    const draw = ({ curves, verdicts, finding, seeds, done }: Progress) => {
      if (done < 1 && performance.now() - drawn < BETWEEN_DRAWINGS) return;
      drawn = performance.now();
      this.shown = { range, metric, curves, crossovers: finding?.crossovers ?? [], titles, sides };
      const [sentence, why] = finding
        ? sweepHeadline(range, curves, isSame && state.route.lab ? questionOf(range) : finding)
        : ["Simulating the curves…", ""];
      // The curves show one metric, which may hide that another one points the other way.
      const hidden = verdicts.findIndex((each) => each?.verdict === "trade-off");
      const tradeOffs = verdicts.filter((each) => each?.verdict === "trade-off").length;
      const caveats = [
        constant && `${constant} does not have this setting, so its value is the same at every point.`,
        why,
        hidden >= 0 &&
          `Other metrics disagree at ${tradeOffs} of ${verdicts.length} values, such as ${readable(range.values[hidden])}. ${verdicts[hidden]?.sentence}`,
        usesThesis(setups) && "The curves use the thesis’ model.",
        seeds > 0 && done < 1 && "This result is preliminary.",
      ];
      say([sentence, caveats.filter(Boolean).join(" ")]);
      write(
        this.progress,
        `Each point is the mean of ${SEEDS} seeds, and the band spans their minimum and maximum.${done < 1 ? ` ${Math.floor(100 * done)} % of the runs have ended.` : ""}`,
      );
      set(this.element, { "data-seeds": seeds });
      set(this.chart.element, { role: "img", "aria-label": sentence });
      this.chart.draw();
      this.table.replaceChildren(tableOf(this.shown));
    };
    await sweep(this.simulations, isSame ? { ...pair, B: pair.A } : pair, setups, range, names, draw, signal);
  }

  private download(type: string, content: (shown: Curves) => string) {
    const click = () => this.shown && fileLink(`vary.${type.toLowerCase()}`, content(this.shown)).click();
    return html("button", { class: "framed", click }, `Download ${type}`);
  }

  private copy() {
    copyText(this.commands.textContent ?? "").then(() => toast("The commands were copied."), complain);
  }

  private choose() {
    this.change({ setting: this.setting.value, from: undefined, to: undefined });
  }

  private type() {
    if (!this.asked) return;
    const { setting, unit } = this.asked.range;
    const [from, to] = this.ends.map((end) => {
      const [value, typed] = quantityOf(end.value) ?? [];
      const isValid =
        value !== undefined &&
        ["", unit].includes(typed ?? "") &&
        (setting.quantity !== "whole" || Number.isInteger(value));
      set(end, { "aria-invalid": !isValid && "true" });
      return isValid ? value : undefined;
    });
    if (from === undefined || to === undefined)
      toast(`Enter a ${setting.quantity === "whole" ? "whole " : ""}number of at least 0${unit && `, in ${unit}`}.`);
    else if (from >= to) toast('"from" must be smaller than "to".');
    else {
      for (const end of this.ends) end.defaultValue = end.value;
      this.change({ setting: setting.path, from, to });
    }
  }

  private change(more: Varied) {
    this.edits.replace((pair) => ({ ...pair, vary: { ...pair.vary, ...more } }));
  }
}
