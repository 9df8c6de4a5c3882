// SPDX-License-Identifier: GPL-2.0-only
// Sorting and filtering a table.
import { html, set } from "../shared/dom";
import type { Table } from "./report";

export type Cell = Table["rows"][number][number];

/** A filter is a part of a text, or a number with an operator. */
const accepts = (filter: string): ((cell: Cell) => unknown) => {
  const [, operator, number] = /^([<>]=?|=)\s*(-?[\d.]+(?:e[-+]?\d+)?)$/.exec(filter) ?? [];
  if (!operator)
    return (cell) =>
      String(cell ?? "")
        .toLowerCase()
        .includes(filter);
  const limit = Number(number);
  return (cell) => typeof cell === "number" && operator.includes(cell < limit ? "<" : cell > limit ? ">" : "=");
};

const { compare } = new Intl.Collator("en", { numeric: true });

/** Empty cells come last in both directions. */
const order = (a: Cell, b: Cell, direction: number) => {
  if (a === null || b === null) return Number(a === null) - Number(b === null);
  return direction * (typeof a === "number" && typeof b === "number" ? a - b : compare(String(a), String(b)));
};

/**
 * The columns' names become buttons that sort, with a filter below each.
 * @param show gets the numbers of the rows that pass
 */
export const makeSearchable = (
  head: HTMLTableSectionElement,
  rows: Cell[][],
  show: (found: number[]) => void,
): void => {
  const names = [...head.rows[0].cells];
  const sorted = [...rows.keys()];
  const search = () => {
    const tests = filters.flatMap(({ value }, column) =>
      value.trim() ? [{ column, passes: accepts(value.trim().toLowerCase()) }] : [],
    );
    show(sorted.filter((row) => tests.every(({ column, passes }) => passes(rows[row][column]))));
  };
  const filters = names.map((name) =>
    html("input", {
      size: 5,
      "aria-label": `filter ${name.textContent}`,
      placeholder: name.className === "number" ? "> 0" : "filter",
      input: search,
    }),
  );
  for (const [column, name] of names.entries()) {
    const click = () => {
      const down = name.getAttribute("aria-sort") === "ascending";
      for (const other of names) set(other, { "aria-sort": other === name && (down ? "descending" : "ascending") });
      sorted.sort((a, b) => order(rows[a][column], rows[b][column], down ? -1 : 1));
      search();
    };
    name.replaceChildren(html("button", { click }, ...name.childNodes));
  }
  head.append(html("tr", { class: "filters" }, ...filters.map((filter) => html("td", {}, filter))));
};
