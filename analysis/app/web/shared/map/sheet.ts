// SPDX-License-Identifier: GPL-2.0-only
// From places to the map's pixels, and back.
import { clamp, isNarrow, zoom } from "../dom";
import { FRAME, rounded, type Spot } from "./places";

export interface Sheet {
  width: number;
  height: number;
  node: number; // how wide one is
  zoom: number;
  toPixels(place: Spot): Spot;
  toPlace(pixels: Spot): Spot;
}

export const sheetOf = (map: HTMLElement): Sheet => {
  const [width, height, by] = [map.clientWidth, map.clientHeight, zoom()];
  const node = Number.parseFloat(getComputedStyle(map).getPropertyValue("--member")) * 16 * by;
  const title = map.classList.contains("has-sites") ? 20 : 0;
  const [side, top, bottom] = (isNarrow() ? [22, 10 + title, 66 + title] : [46, 22 + title, 72]).map(
    (edge) => node / 2 + edge * by,
  );
  const turned = ({ x, y }: Spot) => (height > width * 1.15 ? { x: y, y: x } : { x, y });
  const frame = turned(FRAME);
  const stretch = isNarrow() ? 2 : 1.5; // with more, distances would lie
  const [wide, high] = [(width - 2 * side) / frame.x, (height - top - bottom) / frame.y];
  const scale = { x: Math.min(wide, stretch * high), y: Math.min(high, stretch * wide) };
  const origin = { x: (width - frame.x * scale.x) / 2, y: top + (height - top - bottom - frame.y * scale.y) / 2 };
  const inside = ({ x, y }: Spot) => ({
    x: clamp(x, node / 2, width - node / 2),
    y: clamp(y, node / 2, height - node / 2 - 36 * by),
  });
  return {
    width,
    height,
    node,
    zoom: by,
    toPixels: (place) => inside({ x: origin.x + turned(place).x * scale.x, y: origin.y + turned(place).y * scale.y }),
    toPlace: (pixels) =>
      rounded(turned({ x: (inside(pixels).x - origin.x) / scale.x, y: (inside(pixels).y - origin.y) / scale.y })),
  };
};
