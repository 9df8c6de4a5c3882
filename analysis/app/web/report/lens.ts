// SPDX-License-Identifier: GPL-2.0-only
// Reading and enlarging a chart along its lower axis, by pointer and by keys.
import { clamp, html, set, svg } from "../shared/dom";
import { type Range, type Scale, scaleOf } from "../shared/chart/scales";
import { animate, type Sheet } from "../shared/chart/sheet";

export interface Axis {
  name: string;
  whole: Range;
  logarithmic?: boolean;
  views: [name: string, range: Range][]; // each gets a button; the first is the whole
  stops?: number[]; // ascending: the only values that can be read
  /** Shows what is there, or nothing. @return the same in words */
  read(at?: number): string;
  zoomed?(range: Range): void;
}

const LEAST_DRAG = 8; // px
const MOST_ZOOM = 1e7;

export class Lens {
  readonly buttons = html("div", { class: "views screen", role: "group", "aria-label": "What the chart shows" });
  range: Range; // what is shown now
  private x!: Scale;
  private at?: number;
  private pressed?: number; // where a drag began
  private stopGliding = () => {};

  constructor(
    private sheet: Sheet,
    private axis: Axis,
  ) {
    const { element } = sheet;
    this.range = axis.whole;
    this.buttons.append(...axis.views.map(([name, range]) => html("button", { click: () => this.zoom(range) }, name)));
    this.markView(axis.whole);
    set(element, {
      role: "slider",
      tabindex: 0,
      "aria-label": `${axis.name}. Arrow keys read values, + and - zoom, 0 resets the zoom.`,
      "aria-valuemin": axis.whole[0],
      "aria-valuemax": axis.whole[1],
      "aria-valuenow": axis.whole[0],
      dblclick: () => this.zoom(axis.whole),
      blur: () => this.point(),
    });
    for (const type of ["down", "move", "up", "cancel", "leave"] as const)
      element.addEventListener(`pointer${type}`, (event) => this.onPointer(type, event));
    element.addEventListener("keydown", (event) => this.onKey(event));
  }

  /** Lays what is shown now between these pixels. */
  scale(pixels: Range): Scale {
    this.x = scaleOf(this.range, pixels, this.axis.logarithmic);
    return this.x;
  }

  glide(to: Range): void {
    const from = this.range;
    this.stopGliding();
    this.point();
    this.markView(to);
    this.stopGliding = animate(400, (share) => {
      this.range = to.map((edge, i) => edge + (from[i] - edge) * (1 - share) ** 3) as Range;
      this.sheet.draw();
    });
  }

  private markView(range: Range) {
    const { views, whole } = this.axis;
    for (const [i, [, view]] of views.entries())
      set(this.buttons.children[i], { "aria-pressed": String(String(view) === String(range)) });
    this.buttons.hidden = views.length === 1 && String(range) === String(whole);
  }

  private zoom(ends: number[]) {
    const { whole, zoomed } = this.axis;
    const range = ends.map((end) => clamp(end, ...whole)).sort((a, b) => a - b) as Range;
    if ((range[1] - range[0]) * MOST_ZOOM <= whole[1] - whole[0]) return;
    this.glide(range);
    zoomed?.(range);
  }

  private point(at?: number) {
    this.at = at;
    set(this.sheet.element, {
      "aria-valuenow": at ?? this.range[0],
      "aria-valuetext": this.axis.read(at) || undefined,
    });
    this.sheet.above.replaceChildren(at === undefined ? "" : this.band(this.x(at) - 0.6, this.x(at) + 0.6, "pointer"));
  }

  private band(a: number, b: number, look: string) {
    return svg("path", { class: look, d: `M${a} 20H${b}V${this.sheet.height - (this.axis.stops ? 40 : 20)}H${a}z` });
  }

  private nearest(pixel: number) {
    const stops = this.axis.stops?.filter((stop) => stop === clamp(stop, ...this.range)) ?? [this.x.valueAt(pixel)];
    return stops.reduce(
      (best, stop) => (Math.abs(this.x(stop) - pixel) < Math.abs(this.x(best) - pixel) ? stop : best),
      stops[0],
    );
  }

  private onPointer(type: string, event: PointerEvent) {
    const { element, width, above } = this.sheet;
    const box = element.getBoundingClientRect();
    const pixel = clamp(((event.clientX - box.left) * width) / box.width, ...this.x.pixels);
    const from = this.pressed ?? pixel;
    const drags = Math.abs(pixel - from) > LEAST_DRAG;
    if (type !== "move") this.pressed = type === "down" && event.button === 0 ? pixel : undefined;
    if (type === "down") element.setPointerCapture(event.pointerId);
    if (type === "cancel" || (type === "leave" && event.pointerType === "mouse")) this.point();
    else if (drags && type === "up") this.zoom([from, pixel].map(this.x.valueAt));
    else if (drags) above.replaceChildren(this.band(from, pixel, "dragged"));
    else if (type !== "leave") this.point(this.nearest(pixel));
  }

  /** Reads at a value. If that is out of sight, the chart follows. */
  private reach(value: number) {
    const at = clamp(value, ...this.axis.whole);
    const edge = clamp(at, ...this.range);
    if (at !== edge) {
      this.range = this.range.map((end) => (this.axis.logarithmic ? (end * at) / edge : end + at - edge)) as Range;
      this.markView(this.range);
      this.sheet.draw();
    }
    this.point(at);
  }

  private onKey(event: KeyboardEvent) {
    const {
      x,
      at,
      axis: { whole, stops },
    } = this;
    const span = x.pixels[1] - x.pixels[0];
    const step = (share: number) => {
      const to = at === undefined ? this.range[0] : x.valueAt(x(at) + share * span);
      this.reach(
        !stops
          ? to
          : share > 0
            ? (stops.find((stop) => stop >= to) ?? stops[stops.length - 1])
            : (stops.findLast((stop) => stop <= to) ?? stops[0]),
      );
    };
    const middle = at === undefined ? x.pixels[0] + span / 2 : x(at);
    const widen = (factor: number) => this.zoom([-0.5, 0.5].map((side) => x.valueAt(middle + side * factor * span)));
    const action = {
      ArrowLeft: () => step(-0.01),
      ArrowRight: () => step(0.01),
      Home: () => this.reach(stops?.[0] ?? whole[0]),
      End: () => this.reach(stops?.at(-1) ?? whole[1]),
      "+": () => widen(0.5),
      "-": () => widen(2),
      "0": () => this.zoom(whole),
      Escape: () => this.zoom(whole),
    }[event.key];
    if (!action || event.ctrlKey || event.altKey || event.metaKey) return;
    event.preventDefault();
    action();
  }
}
