// SPDX-License-Identifier: GPL-2.0-only
// What a chart is drawn on. It is drawn anew for each width, so its words keep their size.
import { html, isStill, set, svg, zoom } from "../dom";
import { isPrinting, watchPrinting } from "./paper";

/** A chart that is narrower is a phone's. */
export const NARROW = 560;

/** Gives labels 7.5 pt on A4. */
const WIDTH_ON_PAPER = 790;

export interface Picture {
  parts: SVGElement[];
  height: number;
}

export interface Sheet {
  element: HTMLElement;
  above: SVGElement; // for what moves over the picture
  width: number;
  height: number;
  draw(): void;
}

export const sheetOf = (picture: (width: number) => Picture, onPaper = WIDTH_ON_PAPER): Sheet => {
  const [drawing, above] = [svg("svg", { "aria-hidden": "true" }), svg("g", { class: "screen" })];
  const element = html("div", { class: "sheet" }, drawing);
  const room = () => (isPrinting() ? onPaper : element.clientWidth / zoom());
  const sheet = {
    element,
    above,
    width: 0,
    height: 0,
    draw: () => {
      sheet.width = room() || sheet.width || WIDTH_ON_PAPER;
      const { parts, height } = picture(sheet.width);
      sheet.height = height;
      set(drawing, { viewBox: `0 0 ${sheet.width} ${height}` });
      above.replaceChildren();
      drawing.replaceChildren(...parts, above);
    },
  };
  const fit = () => room() !== sheet.width && sheet.draw();
  queueMicrotask(fit); // by then it is in the document
  new ResizeObserver(() => requestAnimationFrame(fit)).observe(element);
  watchPrinting(sheet.draw);
  return sheet;
};

export const figureOf = (over: (Node | false)[], ...below: (Node | false)[]): HTMLElement =>
  html("figure", { class: "chart" }, html("div", { class: "over" }, ...over), ...below);

/** Calls `show` with shares from 0 to 1. @return what stops it */
export const animate = (duration: number, show: (share: number) => void): (() => void) => {
  const begin = performance.now();
  let frame = 0;
  const next = () => {
    const share = isStill() ? 1 : Math.min(1, (performance.now() - begin) / duration);
    show(share);
    if (share < 1) frame = requestAnimationFrame(next);
  };
  next();
  return () => cancelAnimationFrame(frame);
};
