// SPDX-License-Identifier: GPL-2.0-only
// Copies of what is on screen that stand alone: a chart as SVG, and a whole view as an HTML page or a PNG picture.
import { html, set, svg } from "../dom";

/** The properties that the style sheets give to the parts of a chart. */
const PAINT = [
  "fill",
  "fill-opacity",
  "font-family",
  "font-size",
  "font-weight",
  "opacity",
  "paint-order",
  "stroke",
  "stroke-dasharray",
  "stroke-linejoin",
  "stroke-width",
];

const xmlOf = (node: Node) => new XMLSerializer().serializeToString(node);

/** Each element with its counterpart in a deep copy. */
const twinsOf = (original: Element, copy: Element): [Element, Element][] => {
  const copies = [copy, ...copy.querySelectorAll("*")];
  return [original, ...original.querySelectorAll("*")].map((element, i) => [element, copies[i]]);
};

export const standaloneSvg = (chart: SVGElement): string => {
  const copy = chart.cloneNode(true) as SVGElement;
  for (const [element, twin] of twinsOf(chart, copy)) {
    const style = getComputedStyle(element);
    set(twin, { class: false, ...Object.fromEntries(PAINT.map((name) => [name, style.getPropertyValue(name)])) });
  }
  const [, , width, height] = (chart.getAttribute("viewBox") ?? "").split(" ").map(Number);
  const box = { x: -8, y: -8, width: width + 16, height: height + 16 };
  copy.prepend(svg("rect", { ...box, fill: getComputedStyle(chart).getPropertyValue("--raised") }));
  set(copy, { viewBox: Object.values(box).join(" "), width: box.width, height: box.height, "aria-hidden": false });
  return xmlOf(copy);
};

/** The style sheets and the visible part of `main`, with what its fields contain, as wide as it is now. */
const viewOf = (): HTMLElement[] => {
  const main = document.querySelector("main") as HTMLElement;
  const copy = main.cloneNode(true) as HTMLElement;
  for (const [element, twin] of twinsOf(main, copy)) {
    if (element instanceof HTMLInputElement) set(twin, { value: element.value, checked: element.checked });
    else if (element instanceof HTMLOptionElement) set(twin, { selected: element.selected });
    else if (
      element.id === "toast" ||
      (element instanceof HTMLElement && element.getClientRects().length === 0 && element.parentElement === main)
    )
      twin.remove();
  }
  const body = html("body", { style: `width:${document.body.offsetWidth}px` }, copy);
  // The copy's viewport has another height.
  const frozen = ({ textContent }: HTMLElement) =>
    (textContent ?? "").replace(/([\d.]+)[ds]?vh\b/g, (_, share) => `${(share * innerHeight) / 100}px`);
  return [...[...document.querySelectorAll("style")].map((style) => html("style", {}, frozen(style))), body];
};

/** What the style sheets expect of the root element. */
const rootAttributes = () => {
  const root = document.documentElement;
  return {
    class: root.className,
    "data-view": root.dataset.view,
    style: `font-size:${getComputedStyle(root).fontSize}`,
  };
};

/** @param foot says where it comes from */
export const viewAsPage = (title: string, foot: HTMLElement): string => {
  const parts = viewOf();
  const body = parts.pop() as HTMLElement;
  // Commands go, and controls that show a value become text.
  for (const command of body.querySelectorAll(
    "#tools, #takeaway > :not(#swept), #differs > :not(#differences), .linked, .add",
  ))
    command.remove();
  for (const control of body.querySelectorAll<HTMLInputElement>("button, input, select")) {
    const text = control.querySelector("[selected]")?.textContent ?? (control.value || control.textContent);
    control.classList.remove("down");
    const look = {
      class: control.className,
      style: control.getAttribute("style") ?? false,
      "aria-pressed": control.ariaPressed ?? false,
    };
    control.replaceWith(html("b", look, text ?? ""));
  }
  for (const details of body.querySelectorAll("#values")) set(details, { open: true });
  body.append(foot);
  const head = html("head", {}, html("meta", { charset: "utf-8" }), html("title", {}, title), ...parts);
  return `<!DOCTYPE html>\n${html("html", { lang: "en", ...rootAttributes() }, head, body).outerHTML}\n`;
};

/** At twice the resolution of the layout. */
export const viewAsPicture = async (): Promise<Blob> => {
  const [width, height] = [
    document.body.offsetWidth,
    Math.ceil(document.querySelector("main")?.scrollHeight ?? 0) + 16,
  ];
  const drawing = svg(
    "svg",
    { width, height, ...rootAttributes() },
    svg("foreignObject", { width, height }, ...viewOf()),
  );
  const image = html("img", { src: `data:image/svg+xml,${encodeURIComponent(xmlOf(drawing))}` });
  await image.decode();
  const canvas = html("canvas", { width: 2 * width, height: 2 * height });
  const context = canvas.getContext("2d") as CanvasRenderingContext2D;
  context.fillStyle = getComputedStyle(document.documentElement).backgroundColor;
  context.fillRect(0, 0, canvas.width, canvas.height);
  context.drawImage(image, 0, 0, canvas.width, canvas.height);
  return new Promise((resolve, reject) =>
    canvas.toBlob((blob) => (blob ? resolve(blob) : reject(new Error("This browser cannot save the picture.")))),
  );
};
