// SPDX-License-Identifier: GPL-2.0-only
// The state of a shared line at a moment of a run.
import type { Cluster, Line, Link } from "./cluster";
import type { Told } from "./history";
import { sum } from "./run";

interface LineState {
  shares: Record<string, number>; // of the line's time, by class of traffic
  queue_ms: number; // the mean wait of the cluster's packets, or of all if it sent none
  dropped: number;
}

/** Intervals are averaged over this time, in ms, so that the display does not flicker. */
const WINDOW = 500;

export const lineStateAt = ({ lines }: Told, from: string, to: string, now: number): LineState => {
  const classes = Object.entries(lines?.[`${from}->${to}`] ?? {}).map(([name, all]) => {
    const last = Math.max(
      0,
      all.findLastIndex(([t]) => t <= now),
    );
    return { name, samples: all.slice(0, last + 1).filter(([t]) => t > all[last][0] - WINDOW) };
  });
  const own = classes.filter(({ name }) => name !== "background").flatMap(({ samples }) => samples);
  const all = classes.flatMap(({ samples }) => samples);
  const waited = own.some(([, , packets]) => packets > 0) ? own : all;
  return {
    shares: Object.fromEntries(
      classes.map(({ name, samples }) => [name, sum(samples.map(([, share]) => share)) / samples.length]),
    ),
    queue_ms:
      sum(waited.map(([, , packets, wait]) => packets * wait)) / (sum(waited.map(([, , packets]) => packets)) || 1),
    dropped: sum(all.map(([, , , , dropped]) => dropped)),
  };
};

/** Whether a link between two nodes runs over a line. */
export const carries = ({ nodes }: Cluster, line: Line, ends: Link["ends"]): boolean =>
  line.ends.every((site) => nodes.some((node) => node.site === site && ends.includes(node.name)));
