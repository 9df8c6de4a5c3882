// SPDX-License-Identifier: GPL-2.0-only
// Figures and labels: their digits, their width, and a place where they cover no other.
import { html, svg } from "../dom";
import { figure } from "../story/words";

/** The page's figure, also of what is tiny or negative. */
export const digits = (value: number): string =>
  value < 0 ? `−${digits(-value)}` : value < 0.1 ? String(Number(value.toPrecision(3))) : figure(value);

/** Without what binary fractions add: 0.3, not 0.30000000000000004. */
export const exact = (value: number): number => Number(value.toPrecision(12));

/** A figure and its unit stay on one line. */
export const unbroken = (text: string): string => text.replace(/(\d) (?=(?:[mµ]?s|min|h|[kMG]i?B)\b|%)/g, "$1\u00a0");

const ruler = html("canvas").getContext("2d") as CanvasRenderingContext2D;
const family = getComputedStyle(document.documentElement).fontFamily;

/** In the type of charts, which has 12 px. */
export const widthOf = (text: string, weight = 600): number => {
  ruler.font = `${weight} 12px ${family}`;
  return ruler.measureText(text).width;
};

/** Loses its middle, because long names often differ at their end. */
export const shortened = (text: string, room: number): string => {
  const letters = [...text];
  let short = text;
  for (let kept = Math.min(letters.length >> 1, room >> 3); kept > 0 && widthOf(short) > room; kept--) {
    short = [...letters.slice(0, kept), "…", ...letters.slice(-kept)].join("");
  }
  return short;
};

export const wrapped = (text: string, room: number): string[] => {
  const lines: string[] = [];
  for (const word of text.split(" ").filter(Boolean)) {
    const fits = lines.length > 0 && widthOf(`${lines.at(-1)} ${word}`, 400) <= room;
    lines.push(fits ? `${lines.pop()} ${word}` : shortened(word, room));
  }
  return lines;
};

/** @param y its middle */
export const label = (x: number, y: number, text: string, look = "", anchor = "start"): SVGElement =>
  svg("text", { x, y: y + 4, class: look, "text-anchor": anchor }, text);

/** A line of a chart, whose room goes to who asks first. */
export class Row {
  private taken: [from: number, to: number][] = [];

  constructor(
    private left: number,
    private right: number,
  ) {}

  block(from: number, to: number): void {
    this.taken.push([from, to]);
  }

  /** Takes the first free place that begins between `first` and `last`, and says where it begins. */
  take(width: number, first: number, last = first): number | undefined {
    const isFree = (x: number) =>
      x >= this.left && x <= this.right - width && this.taken.every(([from, to]) => to <= x || x + width <= from);
    const found = [first, ...this.taken.map(([, to]) => to)]
      .filter((x) => first <= x && x <= last)
      .sort((a, b) => a - b)
      .find(isFree);
    if (found !== undefined) this.block(found - 8, found + width + 8);
    return found;
  }

  /** A label around `x`, or as near as the row's ends allow. None if the place is taken. */
  centre(x: number, y: number, text: string, look = ""): SVGElement[] {
    const width = widthOf(text);
    const found = this.take(width, Math.max(this.left, Math.min(x - width / 2, this.right - width)));
    return found === undefined ? [] : [label(found + width / 2, y, text, look, "middle")];
  }
}
