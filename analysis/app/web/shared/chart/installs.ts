// SPDX-License-Identifier: GPL-2.0-only
// Helm installs from a common zero: their phases, and how the WAL and the client traffic grow.
import { html, set, svg } from "../dom";
import { list } from "../story/words";
import { type BreakdownSide, badgeOf, breakdownOf, breakdownText, letterOf, timeText, timeTicks } from "./breakdown";
import { heightsOf, scaleOf } from "./scales";
import { type Picture, sheetOf } from "./sheet";
import { digits, label } from "./words";

/** A run's releases (report/run/installs.h). Times are ms since they began. */
export interface Install {
  name: string;
  helm: boolean; // otherwise it is another workload with releases
  wall?: number; // until the last release ended; none: one failed
  measured?: number;
  failures?: string; // as in BreakdownSide; only Compare adds it
  releases: { name: string; end: number; error: string; phases: { name: string; from: number; to: number }[] }[];
  growth: [ms: number, wal: number, sent: number, received: number][]; // bytes
}

const MOST_RELEASES = 6;
const [WAL, SENT, RECEIVED] = [1, 2, 3];

const sideOf = ({ name, helm, wall, measured, failures, releases }: Install): BreakdownSide => {
  const noun = helm ? "install" : "release";
  const what = releases.length === 1 ? noun : releases.length === 2 ? `both ${noun}s` : `${releases.length} ${noun}s`;
  const failed = releases.find(({ error }) => error);
  return {
    name,
    ms: wall,
    measured,
    failures,
    labels:
      wall === undefined
        ? [failed ? `${failed.name} failed: ${failed.error}` : `The ${noun}s did not finish.`]
        : [`${what} ${timeText(wall)}`, timeText(wall)],
    rows: releases.slice(0, MOST_RELEASES).map(({ name, end, error, phases }) => ({
      names: [name, name],
      total: error ? "failed" : timeText(end),
      segments: phases.map(({ name, from, to }, i) => {
        const ms = (phases[i + 1]?.from ?? to) - (i === 0 ? 0 : from);
        const [time, short] = [ms < 1000 ? timeText(ms) : `${Math.round(ms / 1000)} s`, name.split(" ")[0]];
        return { ms, look: i % 2 ? "odd" : "even", labels: [`${name} ${time}`, `${short} ${time}`, short] };
      }),
    })),
  };
};

const growthOf = (installs: Install[], columns: number[], most: number, width: number): Picture => {
  const megabytes = installs.flatMap(({ growth }) => growth.flatMap((row) => columns.map((i) => row[i] / 1e6)));
  const { range, ticks } = heightsOf([0, ...megabytes], 1, 1);
  const [x, y] = [scaleOf([0, most], [52, width - 14]), scaleOf(range, [144, 16])];
  const curves = installs.flatMap(({ growth }, side) => {
    const points = (i: number) => [`${x(0)} ${y(0)}`, ...growth.map((row) => `${x(row[0])} ${y(row[i] / 1e6)}`)];
    const last = growth.at(-1) ?? [0, 0, 0, 0];
    return [
      ...columns.map((i) =>
        svg("path", {
          class: `sided-line side-${letterOf(side)}${i === RECEIVED ? " dashed" : ""}`,
          d: `M${points(i).join("L")}`,
        }),
      ),
      badgeOf(x(last[0]), y(last[columns[0]] / 1e6), letterOf(side), 16),
    ];
  });
  const key = columns.length < 2 ? [] : ["sent", "received"];
  return {
    height: 166,
    parts: [
      ...ticks.flatMap((tick) => [
        svg("path", { class: tick === 0 ? "ground" : "level", d: `M${x(0)} ${y(tick)}H${x(most)}` }),
        label(x(0) - 6, y(tick), tick === 0 ? "0" : `${tick} MB`, "", "end"),
      ]),
      ...timeTicks(x).map(([ms, text]) => label(x(ms), y(0) + 13, text, "", "middle")),
      ...curves,
      ...key.flatMap((text, i) => [
        svg("path", { class: `sided-line side-A${i ? " dashed" : ""}`, d: `M${x(0) + 10} ${28 + 17 * i}h22` }),
        label(x(0) + 38, 28 + 17 * i, width < 480 ? text : `${text} ${i ? "from" : "to"} the API server`, "halo"),
      ]),
    ],
  };
};

/** "38 MB in A and 40 MB in B" */
const totalsOf = (installs: Install[], column: number) => {
  const totals = installs.map(({ growth }) => {
    const megabytes = (growth.at(-1)?.[column] ?? 0) / 1e6;
    return `${megabytes >= 10 ? Math.round(megabytes) : digits(megabytes)} MB`;
  });
  return totals.every((total) => total === totals[0])
    ? `${totals[0]} in ${list(installs.map((_, i) => letterOf(i)))}`
    : list(totals.map((total, i) => `${total} in ${letterOf(i)}`));
};

/** @param least how long the time axis is at least, in ms */
export const installsOf = (installs: Install[], least = 0): HTMLElement[] => {
  const sides = installs.map(sideOf);
  const ends = installs.flatMap(({ releases, measured = 0 }) => [measured, ...releases.map(({ end }) => end)]);
  const most = 1.06 * Math.max(1, least, ...ends);
  const phases = sheetOf((width) => breakdownOf(sides, most, 20, width)).element;
  set(phases, { role: "img", "aria-label": breakdownText(sides) });
  if (installs.some(({ growth }) => growth.length === 0)) return [phases];
  const chart = (title: string, text: string, columns: number[]) =>
    html(
      "div",
      {},
      html("p", {}, html("b", {}, title), " ", text),
      sheetOf((width) => growthOf(installs, columns, most, width)).element,
    );
  return [
    phases,
    html(
      "div",
      { class: "growth" },
      chart("WAL size", `Each member writes ${totalsOf(installs, WAL)}.`, [WAL]),
      chart("Cumulative client traffic", `The members send ${totalsOf(installs, SENT)}.`, [SENT, RECEIVED]),
    ),
  ];
};
