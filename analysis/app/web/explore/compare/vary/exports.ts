// SPDX-License-Identifier: GPL-2.0-only
// A sweep as a table, as CSV, and as the commands that repeat it.
import { html } from "../../../shared/dom";
import { csvOf } from "../../../shared/files";
import type { SideName } from "../../document/work";
import type { Setup } from "../pair/answers";
import { readable, settingOf } from "../pair/differences";
import type { Curves } from "./chart";
import type { Range } from "./range";
import { lengthsOf, SEEDS } from "./sweep";

const cell = (value?: number) => (value === undefined ? "–" : String(Number(value.toPrecision(5))));

export const tableOf = ({ range, metric, curves, sides }: Curves): HTMLElement => {
  const columns = sides.flatMap((side) => ["mean", "minimum", "maximum"].map((name) => `${side} ${name}`));
  return html(
    "table",
    {},
    html("caption", {}, metric.unit ? `${metric.name} (${metric.unit})` : metric.name),
    html("tr", {}, ...[range.setting.name, ...columns].map((name) => html("th", { scope: "col" }, name))),
    ...range.values.map((value, i) =>
      html(
        "tr",
        {},
        html("th", { scope: "row" }, readable(value)),
        ...sides.flatMap((side) => {
          const { y, low, high, trouble } = curves[side][i];
          return [y, low, high].map((each) => html("td", { title: trouble || false }, cell(each), trouble && " ×"));
        }),
      ),
    ),
  );
};

export const curvesCsv = ({ range, curves, titles, sides }: Curves): string =>
  csvOf([
    ["side", "title", range.setting.path, "metric", "mean", "min", "max", "runs", "note"],
    ...sides.flatMap((side) =>
      curves[side].map(({ y, low, high, runs, trouble, doubt }, i) => [
        side,
        titles[side],
        range.values[i],
        range.metric,
        y ?? null,
        low ?? null,
        high ?? null,
        runs,
        trouble || doubt,
      ]),
    ),
  ]);

export const shellWord = (text: string): string =>
  /^[\w%+,./:=@-]+$/.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`;

export const commandOf = ({ setting, values }: Range, side: SideName, setup: Setup): string => {
  const lengths = lengthsOf(setup, setting).map((length) => ` --set ${length}`);
  const options = `${side}.json --replications ${SEEDS}${lengths.join("")}`;
  return settingOf(setup, setting.path)
    ? `etcdlab sweep ${options} --vary ${shellWord(`${setting.path}=${values}`)}`
    : `etcdlab compare ${options}`;
};
