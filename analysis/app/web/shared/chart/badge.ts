// SPDX-License-Identifier: GPL-2.0-only
// The letter of a side or a layout, in its colour.
import { unbroken } from "./words";
import { html } from "../dom";

export const badge = (letter: string): HTMLElement => html("span", { class: `badge side-${letter}` }, letter);

/** Writes a sentence of the engine, which puts U+0001 before each letter that is a badge. */
export const writeBadged = (element: Element, marked: string): void => {
  const [start, ...parts] = unbroken(marked).split("\u0001");
  element.replaceChildren(start, ...parts.flatMap((part) => [badge(part.charAt(0)), part.slice(1)]));
};
