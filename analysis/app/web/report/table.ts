// SPDX-License-Identifier: GPL-2.0-only
// A table with three digits. What one copies has all of them.
import { html, write } from "../shared/dom";
import { tabbed } from "../shared/files";
import { sum } from "../shared/run/run";
import { copyButton } from "../shared/look/copy";
import { COLUMN_WIDTH, isPrinting, PAPER_WIDTH, watchPrinting } from "../shared/chart/paper";
import type { Table } from "./report";
import { type Cell, makeSearchable } from "./search";
import { widthOf } from "../shared/chart/words";

const MOST_ROWS = 200; // that are drawn until the reader asks for more
const LONG_TEXT = 24; // letters; a longer cell may have several lines

const shown = (cell: Cell = null) => {
  if (typeof cell !== "number") return cell ?? "–";
  return (Number.isInteger(cell) || Math.abs(cell) >= 99.95 ? String(Math.round(cell)) : cell.toPrecision(3)).replace(
    /^-/,
    "−",
  );
};

/** Some rows and columns of a table. Rows are counted from below the names. */
const gridOf = ({ rows, heat }: Table, numbers: number[], columns: number[]) => {
  const looks = rows[0].map((_, column) =>
    column > 0 && rows.some((row, i) => i > 0 && typeof row[column] === "number") ? "number" : "",
  );
  const cellOf = (row: number, column: number) => {
    const [cell, dark] = [rows[row + 1][column], heat?.[row]?.[column]];
    const [text, isName] = [shown(cell), (row < 0 || column === 0) && cell !== ""];
    return html(
      isName ? "th" : "td",
      {
        scope: isName && (row < 0 ? "col" : "row"),
        class: row >= 0 && text.length > LONG_TEXT ? "prose" : looks[column],
        style: typeof dark === "number" && `--heat:${dark}`,
        title: typeof cell === "number" && !Number.isInteger(cell) && cell,
      },
      ...(row < 0 ? text.split(/(?<=_|\D\.)/).flatMap((piece) => [piece, html("wbr")]) : [text]),
    );
  };
  const rowOf = (row: number) => html("tr", {}, ...columns.map((column) => cellOf(row, column)));
  return html(
    "table",
    { class: heat ? "grid heat" : "grid" },
    html("thead", {}, rowOf(-1)),
    html("tbody", {}, ...numbers.map(rowOf)),
  );
};

/** Nothing scrolls on paper: columns that do not fit go on in another table, which repeats the first. */
const onPaper = (table: Table, numbers: number[]) => {
  const [type, padding] = [10.67 / 12, 9]; // as in style/paper.css
  const widths = table.rows[0].map(
    (name, column) =>
      padding +
      type *
        [
          ...shown(name).split(/ |(?<=_|\D\.)/),
          ...numbers.map((row) => shown(table.rows[row + 1][column]).slice(0, LONG_TEXT)),
        ].reduce((most, text) => Math.max(most, widthOf(text, column === 0 ? 600 : 400)), 0),
  );
  const pieces = [[0]];
  for (let column = 1; column < widths.length; column++) {
    const last = pieces[pieces.length - 1];
    if (sum([...last, column].map((each) => widths[each])) > PAPER_WIDTH) pieces.push([0, column]);
    else last.push(column);
  }
  return html(
    "div",
    { class: sum(widths) - padding > COLUMN_WIDTH && "wide" },
    ...pieces.map((columns) => gridOf(table, numbers, columns)),
  );
};

export const tableOf = (table: Table): HTMLElement => {
  const {
    rows: [names, ...rows],
    caption,
    searchable,
  } = table;
  let [found, most] = [[...rows.keys()], MOST_ROWS];
  const [grid, about, paper] = [
    gridOf(table, [], [...names.keys()]),
    html("p", { class: "about", role: searchable && "status" }),
    html("div", { class: "paper" }),
  ];
  const more = html("button", { class: "framed copier screen", click: () => show(found, 2 * most) }, "More rows");
  const show = (numbers: number[], limit = MOST_ROWS) => {
    [found, most] = [numbers, limit];
    grid.tBodies[0].replaceWith(gridOf(table, found.slice(0, most), [...names.keys()]).tBodies[0]);
    more.hidden = found.length <= most;
    const says = searchable ? `${found.length} of ${rows.length} ${caption || "rows"}` : caption;
    write(about, more.hidden ? says : `${says} (the first ${most}${searchable ? "" : ` of ${rows.length} rows`})`);
  };
  show(found);
  if (searchable) makeSearchable(grid.createTHead(), rows, show);
  watchPrinting(() => paper.replaceChildren(isPrinting() ? onPaper(table, found.slice(0, most)) : ""));
  return html(
    "div",
    { class: "table" },
    about,
    html("div", { class: "scroll screen", tabindex: 0, role: "group", "aria-label": caption || "Table" }, grid),
    paper,
    copyButton("Copy table", "Table with full precision", () => tabbed([names, ...found.map((row) => rows[row])])),
    more,
  );
};
