// SPDX-License-Identifier: GPL-2.0-only
// Where sites stand on the map: as their round trips have it, but so that nothing hides anything.
import { between, distance, type Spot } from "../../shared/map/places";
import { sum } from "../../shared/run/run";

/** Its middle, and half of its size. */
export interface Box extends Spot {
  wide: number;
  high: number;
}

/** How far apart two boxes are; less than 0 if they overlap. */
const gapOf = (a: Box, b: Box): number =>
  Math.max(Math.abs(a.x - b.x) - a.wide - b.wide, Math.abs(a.y - b.y) - a.high - b.high);

export const pairsOf = <T>(all: T[]): [T, T][] => all.flatMap((a, i) => all.slice(i + 1).map((b): [T, T] => [a, b]));

/** Small boxes along the part of a link that can be seen. */
export const along = (a: Box, b: Box): Box[] => {
  const dots: Box[] = [];
  for (let part = 0, step = 12 / distance(a, b); part < 1; part += step)
    dots.push({ x: a.x + (b.x - a.x) * part, y: a.y + (b.y - a.y) * part, wide: 5, high: 5 });
  return dots.filter((dot) => gapOf(dot, a) > -5 && gapOf(dot, b) > -5);
};

/** By how much outlines are too close to each other, or to the links of others. */
const crowding = (boxes: Box[], gap: number) =>
  sum(
    pairsOf(boxes).map(([a, b]) => {
      if (gapOf(a, b) < 0) return 10 * (gap - gapOf(a, b)); // worse than any hidden link
      const dots = along(a, b);
      const hidden = boxes
        .filter((other) => other !== a && other !== b)
        .map((other) => Math.max(0, ...dots.map((dot) => gap / 4 - gapOf(dot, other))));
      return 3 * Math.max(0, gap - gapOf(a, b)) + sum(hidden);
    }),
  );

/**
 * Outlines go from their places towards a ring around the map's middle, no farther than it takes.
 * @param size the map's
 */
export const spreadOut = (boxes: Box[], size: Spot, gap: number): Box[] => {
  const middle = { x: sum(boxes.map(({ x }) => x)) / boxes.length, y: sum(boxes.map(({ y }) => y)) / boxes.length };
  const angleOf = ({ x, y }: Spot) => Math.atan2(y - middle.y, x - middle.x);
  const order = [...boxes].sort((a, b) => angleOf(a) - angleOf(b));
  const reach = (part: number) => Math.max(-1, Math.min(1, 1.2 * part)); // into the corners, too
  const moved = (part: number, turn: number) =>
    boxes.map((box) => {
      const angle = 2 * Math.PI * (order.indexOf(box) / boxes.length + turn);
      const goal = {
        x: size.x / 2 + (size.x / 2 - box.wide - 6) * reach(Math.cos(angle)),
        y: size.y / 2 + (size.y / 2 - box.high - 6) * reach(Math.sin(angle)),
      };
      return { ...box, ...between(box, goal, part) };
    });
  let best = { boxes, crowded: crowding(boxes, gap) };
  for (let tenths = 1; tenths <= 10 && best.crowded > 0; ++tenths) {
    for (let turn = 0; turn < 12; ++turn) {
      const tried = moved(tenths / 10, (6 + turn) / 12);
      const crowded = crowding(tried, gap);
      if (crowded < best.crowded) best = { boxes: tried, crowded };
    }
  }
  return best.boxes;
};

/** The free place that is nearest to where a box wants to be; none if there is none within `reach`. */
export const nearestFree = (box: Box, taken: Box[], size: Spot, reach: number): Box | undefined => {
  for (let radius = 0; radius <= reach; radius += 4 + radius / 8) {
    for (let i = 0; i < 16; ++i) {
      const tried = {
        x: box.x + radius * Math.sin((i * Math.PI) / 8),
        y: box.y - radius * Math.cos((i * Math.PI) / 8),
        wide: box.wide,
        high: box.high,
      };
      const inside =
        Math.abs(tried.x - size.x / 2) + box.wide < size.x / 2 &&
        Math.abs(tried.y - size.y / 2) + box.high < size.y / 2;
      if (inside && taken.every((other) => gapOf(tried, other) >= 0)) return tried;
    }
  }
  return undefined;
};
