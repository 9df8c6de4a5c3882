// SPDX-License-Identifier: GPL-2.0-only
// Where nodes stand: the longer a round trip, the farther apart. And the other way round, for nodes that are moved or
// added.
import type { Change, Cluster } from "../run/cluster";
import { sum } from "../run/run";
import { bySite, nodesIn } from "../run/sites";

export interface Spot {
  x: number;
  y: number;
}

export type Places = Record<string, Spot>;

/** Places are laid out in this frame. It is the same for all, so that nothing moves when one node does. */
export const FRAME: Spot = { x: 100, y: 45 };
const NEAREST = 24; // room for two nodes and a figure between them
const AXES = ["x", "y"] as const;

export const distance = (a: Spot, b: Spot): number => Math.hypot(a.x - b.x, a.y - b.y);

/** A part of the way from one spot to another, and `aside` to the right. */
export const between = (a: Spot, b: Spot, part: number, aside = 0): Spot => {
  const [dx, dy, length] = [b.x - a.x, b.y - a.y, distance(a, b) || 1];
  return { x: a.x + dx * part - (dy / length) * aside, y: a.y + dy * part + (dx / length) * aside };
};

export const rounded = ({ x, y }: Spot): Spot => ({ x: Math.round(x * 10) / 10, y: Math.round(y * 10) / 10 });

/** Moves two spots a part of the way to a distance. */
const relax = (a: Spot, b: Spot, wanted: number, part: number) => {
  const now = distance(a, b) || 1;
  for (const axis of AXES) {
    const way = (b[axis] - a[axis]) * part * (1 - wanted / now);
    a[axis] += way;
    b[axis] -= way;
  }
};

const extent = (spots: Spot[], axis: keyof Spot) =>
  [Math.min, Math.max].map((pick) => pick(...spots.map((spot) => spot[axis])));

const scales = (spots: Spot[]) =>
  AXES.map((axis) => FRAME[axis] / (extent(spots, axis).reduce((least, most) => most - least) || 1e-9));

/** Turned so that they are largest in the frame, and stretched by half at most. */
const fitted = (spots: Spot[]): Spot[] => {
  const turns = Array.from({ length: 36 }, (_, i) => (i * Math.PI) / 36).map((angle) =>
    spots.map(({ x, y }) => ({
      x: x * Math.cos(angle) - y * Math.sin(angle),
      y: x * Math.sin(angle) + y * Math.cos(angle),
    })),
  );
  const best = turns.reduce((one, other) =>
    Math.min(...scales(other)) > 1.001 * Math.min(...scales(one)) ? other : one,
  );
  const both = scales(best);
  AXES.forEach((axis, i) => {
    const middle = sum(extent(best, axis)) / 2;
    for (const spot of best)
      spot[axis] = FRAME[axis] / 2 + (spot[axis] - middle) * Math.min(both[i], 1.5 * both[1 - i]);
  });
  return best;
};

/** So many spots in the frame. @param trips the numbers of two spots, and the round trip between them */
export const arranged = (count: number, trips: number[][]): Spot[] => {
  const longest = trips.reduce((most, [, , rtt]) => Math.max(most, rtt), 0) || 1;
  const wanted = trips.map(([a, b, rtt]) => ({ a, b, length: 15 + (85 * rtt) / longest }));
  // Few springs can get stuck, so they begin several times, and come to rest slowly.
  const few = count <= 12;
  const tries = (few ? [1, 2, 2.4, 4] : [2.4]).map((angle) => {
    const spots = Array.from({ length: count }, (_, i) => ({
      x: 50 * Math.cos(i * i * angle),
      y: 50 * Math.sin(i * i * angle),
    }));
    for (let part = 0.4; part > 0.005; part *= few ? 0.96 : 0.8)
      for (const { a, b, length } of wanted) relax(spots[a], spots[b], length, part);
    return { spots, strain: sum(wanted.map(({ a, b, length }) => (distance(spots[a], spots[b]) - length) ** 2)) };
  });
  return fitted(tries.reduce((one, other) => (other.strain < one.strain - 1 ? other : one)).spots);
};

/** Sites in two rows, and the nodes of each site next to each other. */
const layOutSites = (cluster: Cluster, sites: Cluster): Places => {
  const groups = sites.nodes.map(({ name }) => nodesIn(cluster, name)).sort((a, b) => b.length - a.length);
  const above = Math.floor(groups.length / 2);
  const places: Places = {};
  for (const [row, y] of [
    [groups.slice(0, above), 0],
    [groups.slice(above), FRAME.y],
  ] as const) {
    const steps = row.flat().length - row.length;
    const step = Math.min(1.3 * NEAREST, FRAME.x / (steps + 1.7 * (row.length - 1)));
    const gap = (FRAME.x - steps * step) / (row.length - 1 || 2);
    let x = row.length === 1 ? gap : 0;
    for (const nodes of row) {
      for (const [i, { name }] of nodes.entries()) places[name] = rounded({ x: x + i * step, y });
      x += (nodes.length - 1) * step + gap;
    }
  }
  return places;
};

const layOut = ({ nodes, links }: Cluster): Places => {
  const spots = arranged(
    nodes.length,
    links.map(({ ends, rtt_ms }) => [...ends.map((name) => nodes.findIndex((node) => node.name === name)), rtt_ms]),
  );
  for (let round = 0; round < 60; ++round) {
    for (const a of spots) for (const b of spots) if (a !== b && distance(a, b) < NEAREST) relax(a, b, NEAREST, 0.2);
    for (const spot of spots) for (const axis of AXES) spot[axis] = Math.max(0, Math.min(spot[axis], FRAME[axis]));
  }
  // The first member stands left, the first API server low.
  const [member, api] = (["member", "api"] as const).map(
    (kind) =>
      spots[
        Math.max(
          0,
          nodes.findIndex((node) => node[kind]),
        )
      ],
  );
  const mirrored = ({ x, y }: Spot) => ({
    x: member.x > FRAME.x / 2 ? FRAME.x - x : x,
    y: api.y < FRAME.y / 2 ? FRAME.y - y : y,
  });
  return Object.fromEntries(nodes.map(({ name }, i) => [name, rounded(mirrored(spots[i]))]));
};

/** Where there is most room. */
const freest = (places: Places): Spot => {
  const room = (spot: Spot) => Math.min(...Object.values(places).map((other) => distance(spot, other)));
  return Array.from({ length: 21 * 10 }, (_, i) => ({ x: (i % 21) * 5, y: Math.floor(i / 21) * 5 })).reduce(
    (best, spot) => (room(spot) > room(best) ? spot : best),
  );
};

/** Nodes keep the places that they were given. */
export const placesOf = (cluster: Cluster, given: Places = {}): Places => {
  const names = cluster.nodes.map(({ name }) => name);
  const places = Object.fromEntries(Object.entries(given).filter(([name]) => names.includes(name)));
  const sites = bySite(cluster);
  if (sites && Object.keys(places).length < names.length) return layOutSites(cluster, sites);
  if (Object.keys(places).length === 0) return layOut(cluster);
  for (const name of names) if (!Object.hasOwn(places, name)) places[name] = freest(places);
  return places;
};

/** ms for a unit of distance, and how to write a round trip in steps that suit it: 5 ms on the thesis' links. */
const scaleOf = ({ links }: Cluster, places: Places) => {
  const scale =
    sum(links.map(({ rtt_ms }) => rtt_ms)) / sum(links.map(({ ends: [a, b] }) => distance(places[a], places[b]))) ||
    0.01;
  const step = 5 * 10 ** Math.floor(Math.log10(scale));
  return { scale, text: (rtt: number) => `${Number(Math.max(step / 5, step * Math.round(rtt / step)).toFixed(6))}ms` };
};

/** Each round trip of a node changes by as much as its way gets longer. */
export const tripsAfterMove = (cluster: Cluster, before: Places, after: Places, name: string): Change[] => {
  const { scale, text } = scaleOf(cluster, before);
  return cluster.links
    .filter(({ ends }) => ends.includes(name))
    .map(({ ends, rtt_ms }) => {
      const [was, is] = [before, after].map((places) => distance(places[ends[0]], places[ends[1]]));
      return { do: "round-trip", ends, rtt: text(rtt_ms + (is - was) * scale) };
    });
};

/** The round trips of one more node, at the place that `placesOf` will give it. */
export const tripsOfNew = (cluster: Cluster, places: Places): Record<string, string> => {
  const [{ scale, text }, spot] = [scaleOf(cluster, places), freest(places)];
  return Object.fromEntries(Object.entries(places).map(([name, other]) => [name, text(distance(spot, other) * scale)]));
};
