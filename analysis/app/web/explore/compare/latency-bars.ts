// SPDX-License-Identifier: GPL-2.0-only
// The breakdown of latency: for each side its mean, and the hops of a request through each member.
import { type BreakdownRow, breakdownOf, breakdownText, type Segment, timeText } from "../../shared/chart/breakdown";
import { sheetOf } from "../../shared/chart/sheet";
import { digits } from "../../shared/chart/words";
import { html, set } from "../../shared/dom";
import { stretchesOf } from "../../shared/look/charts";
import type { Cluster } from "../../shared/run/cluster";
import { siteOfNode } from "../../shared/run/sites";
import type { Path, Result, Setup } from "./pair/answers";
import { type Both, SIDES } from "../document/pairs";
import { failuresOf, isThesis } from "./pair/wording";

const KEY = {
  write: "API server to member and back",
  pass: "follower to leader and back",
  copy: "wait for a quorum (a majority)",
  work: "fsync, CPU and queueing",
  omitted: "the wait that the thesis omits",
  ghost: "the wait that the thesis omits",
  whole: "mean of the successful requests; with faults or Kubernetes, it is not broken down",
};

/** By the hops' names in `etcdlab explain --json`. */
const HOP_NAMES: Record<string, string> = { "client link": "request", "client link back": "response" };

const segmentOf = (name: string, ms: number, look: string): Segment => ({
  ms,
  look,
  labels: [`${name} ${digits(ms)}`, digits(ms)],
});

const rowOf = ({ member, ms, hops, omitted_ms }: Path, leader: string, cluster: Cluster): BreakdownRow => {
  const [usesThesis, site] = [cluster.accounting === "thesis", siteOfNode(cluster, member)];
  const role = member === leader && hops.length > 0 ? " (leader)" : "";
  const name = member.startsWith(site.replaceAll(" ", "-")) ? member : `${member} in ${site}`;
  const segments = stretchesOf(hops, ms).flatMap(({ kind, time, name }) => {
    if (hops.length === 0) return [{ ms: time, look: "whole", labels: [timeText(time)] }];
    const omitted = kind === "copy" && !usesThesis ? Math.min(time, omitted_ms) : 0;
    return [segmentOf(name, omitted, "omitted"), segmentOf(HOP_NAMES[name] ?? name, time - omitted, kind)].filter(
      (segment) => segment.ms > ms / 1000,
    );
  });
  return {
    names: [`via ${name}${role}`, `via ${member}`],
    total: timeText(ms),
    segments,
    ghost:
      usesThesis && omitted_ms > 0
        ? { ms: omitted_ms, look: "ghost", labels: [`omitted: quorum ${digits(omitted_ms)}`, "omitted"] }
        : undefined,
  };
};

export const latencyBarsOf = (titles: Both<string>, setups: Both<Setup>, results: Both<Result>): HTMLElement[] => {
  const sides = SIDES.map((side) => {
    const { mean_ms, paths, leader, install, noun, has_timeouts } = results[side];
    const { cluster } = setups[side];
    const showsOmission = isThesis(setups) || cluster.accounting === "thesis";
    const time = mean_ms === undefined ? "" : timeText(mean_ms);
    const mean = `mean ${results.A.noun === results.B.noun ? "" : `${noun} `}${time}`;
    const labels = has_timeouts ? [`${mean}, including timeouts`, `${time} with timeouts`, time] : [mean, time];
    return {
      name: titles[side],
      ms: mean_ms,
      labels: time ? labels : ["No request succeeded."],
      measured: install ? undefined : setups[side].measured_ms,
      failures: failuresOf(results[side]),
      rows: paths.map((path) => rowOf(showsOmission ? path : { ...path, omitted_ms: 0 }, leader, cluster)),
    };
  });
  const rows = sides.flatMap((side) => side.rows);
  // With the ghosts, the scale is the same in both models.
  const ends = rows.map(({ segments, ghost }) => segments.reduce((end, { ms }) => end + ms, ghost?.ms ?? 0));
  const most = 1.03 * Math.max(0.001, ...ends, ...sides.flatMap(({ ms = 0, measured = 0 }) => [ms, measured]));
  const bars = sheetOf((width) => breakdownOf(sides, most, rows.length > 6 ? 20 : rows.length > 4 ? 26 : 34, width));
  set(bars.element, { role: "img", "aria-label": breakdownText(sides) });
  const looks = new Set(rows.flatMap(({ segments, ghost }) => [...segments, ghost].map((each) => each?.look)));
  const key = Object.entries(KEY).filter(([look]) => looks.has(look));
  return [
    bars.element,
    html("div", { class: "key" }, ...key.map(([look, text]) => html("span", { class: look }, text))),
  ];
};
