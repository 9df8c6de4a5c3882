// SPDX-License-Identifier: GPL-2.0-only
// Making and changing elements. Texts always go in as texts.

type Attributes = Record<string, string | number | boolean | undefined | (() => unknown)>;
type Child = Node | string | false | undefined;

/** A function is a listener: `click: () => …`. What is as it should be is left alone. */
export const set = (element: Element, attributes: Attributes): void => {
  for (const [name, value] of Object.entries(attributes)) {
    const text = value === true ? "" : String(value);
    if (typeof value === "function") element.addEventListener(name, value);
    else if (value === undefined || value === false) element.removeAttribute(name);
    else if (element.getAttribute(name) !== text) element.setAttribute(name, text);
  }
};

const filled = <E extends Element>(element: E, attributes: Attributes, children: Child[]): E => {
  set(element, attributes);
  element.append(...children.filter((child) => child !== false && child !== undefined));
  return element;
};

export const html = <Tag extends keyof HTMLElementTagNameMap>(
  tag: Tag,
  attributes: Attributes = {},
  ...children: Child[]
): HTMLElementTagNameMap[Tag] => filled(document.createElement(tag), attributes, children);

export const svg = (tag: keyof SVGElementTagNameMap, attributes: Attributes = {}, ...children: Child[]): SVGElement =>
  filled(document.createElementNS("http://www.w3.org/2000/svg", tag), attributes, children);

export const find = <E extends Element = HTMLElement>(id: string): E => document.querySelector(`#${id}`) as E;

export const press = (id: string, action: () => unknown): void => find(id).addEventListener("click", action);

export const write = (element: Element, text: string): void => {
  if (element.textContent !== text) element.textContent = text;
};

/** Replaces an element's children. The focus goes to the new one with the same `data-key`. */
export const refill = (element: Element, children: Node[]): void => {
  const key = element.contains(document.activeElement) && document.activeElement?.getAttribute("data-key");
  element.replaceChildren(...children);
  if (key) element.querySelector<HTMLElement>(`[data-key="${CSS.escape(key)}"]`)?.focus({ preventScroll: true });
};

/**
 * The same for what changes by itself, while somebody may be pressing it: nodes stay, with their listeners, and take
 * over what differs.
 * So equal keys must mean equal listeners.
 */
export const renew = (element: Element, children: Node[]): void => {
  const kindOf = (node: Node) => `${node.nodeName} ${(node as HTMLElement).dataset?.key}`;
  const old = [...element.childNodes];
  if (String(old.map(kindOf)) !== String(children.map(kindOf))) {
    refill(element, children);
    return;
  }
  for (const [i, next] of children.entries()) {
    const node = old[i];
    if (node instanceof Element && next instanceof Element) {
      for (const name of [...node.getAttributeNames(), ...next.getAttributeNames()])
        set(node, { [name]: next.getAttribute(name) ?? false });
      renew(node, [...next.childNodes]);
    } else if (node.nodeValue !== next.nodeValue) node.nodeValue = next.nodeValue;
  }
};

/** Writes a message of the engine, which has `code` in backticks. Input that it "quotes" is shown as it was typed. */
export const writeMessage = (element: Element, text: string): Element => {
  const parts = text.split(/("(?:[^"\\\n]|\\.)*"|\B`[^`\n]+`\B)/);
  const nodeOf = (part: string, i: number) =>
    i % 2 === 1 && part.startsWith("`") ? html("code", {}, part.slice(1, -1)) : new Text(part);
  renew(element, text ? parts.map(nodeOf) : []);
  return element;
};

export const clamp = (value: number, least: number, most: number): number => Math.max(least, Math.min(value, most));

/** Drawings grow with the type: 1 if that has 16 px. */
export const zoom = (): number => Number.parseFloat(getComputedStyle(document.documentElement).fontSize) / 16;

export const isNarrow = (): boolean => matchMedia("(max-width: 44rem)").matches;

export const isStill = (): boolean => matchMedia("(prefers-reduced-motion: reduce)").matches;
