// SPDX-License-Identifier: GPL-2.0-only
// The fields for objectives and failure rates. An empty field shows the value that applies without it, if there is one.
import { html, set } from "../../../shared/dom";
import { toast } from "../../../shared/look/frame";
import type { Failure, Review, Score } from "../../../shared/review/review";
import type { Extras } from "../../../shared/review/table";
import type { Criteria, Rate } from "../../document/work";

export type ChangeCriteria = (more: (before: Criteria) => Criteria) => void;

/** Without those that are switched off. */
export const usedCriteria = ({ unused = [], objectives, rates }: Criteria = {}): Criteria => ({
  objectives: unused.includes("objectives") ? undefined : objectives,
  rates: unused.includes("rates") ? undefined : rates,
});

const numberField = (label: string, take: (text: string) => void, value = "", placeholder = "–") => {
  const change = () => {
    // A comma before three digits could separate thousands, so it is not taken for a decimal point.
    const text = input.value
      .trim()
      .replace(/,(?!\d{3}$)/, ".")
      .replace(/^\./, "0.");
    const isValid = /^(\d+(\.\d+)?)?$/.test(text);
    set(input, { "aria-invalid": !isValid && "true" });
    if (!isValid) return toast("Enter only a number of at least 0, such as 0.5 or 1500.");
    input.defaultValue = input.value;
    take(text);
  };
  const input = html("input", { "aria-label": label, "data-key": label, inputmode: "decimal", value, placeholder });
  set(input, { autocomplete: "off", change });
  return input;
};

export const fieldsOf = ({ layouts }: Review, { objectives, rates }: Criteria, change: ChangeCriteria): Extras => {
  const objective = ({ name, label, more_is_better, ...score }: Score) => {
    const typed = objectives?.[name];
    const [, bound, unit = score.bound_unit] = typed?.split(" ") ?? []; // as `take` has written it
    const take = (text: string) =>
      change((before) => ({
        objectives: { ...before.objectives, [name]: text && `${more_is_better ? ">=" : "<="} ${text} ${unit}` },
      }));
    const field = numberField(
      `${label}: objective${unit && ` in ${unit}`}`,
      take,
      bound,
      typed ? "" : score.bound?.toString(),
    );
    return html("span", {}, more_is_better ? "≥" : "≤", field, unit);
  };
  const rate = ({ name, label }: Failure) => {
    const field = (part: keyof Rate, what: string, ofLayouts: (number | undefined)[]) => {
      const take = (text: string) =>
        change((before) => ({ rates: { ...before.rates, [name]: { ...before.rates?.[name], [part]: text } } }));
      const applied = [...new Set(ofLayouts)].map((value) => value ?? "–").join("/");
      return numberField(`${label}: ${what}`, take, rates?.[name]?.[part], applied);
    };
    const given = layouts.map(({ failure_rates }) => failure_rates[name]);
    const [perYear, minutes] = [given.map((each) => each?.per_year), given.map((each) => each && each.repair_s / 60)];
    const frequency = field("perYear", "failures per year", perYear);
    return html("span", {}, frequency, "/yr,", field("minutes", "repair time in minutes", minutes), "min");
  };
  return { objective: objectives && objective, rate: rates && rate };
};
