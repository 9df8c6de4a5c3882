// SPDX-License-Identifier: GPL-2.0-only
// The map of sites: those of the placement as outlines, the others small, and the ways of a write in their colours.
import { find, html, isNarrow, refill, set, svg, write, zoom } from "../../shared/dom";
import type { Menu } from "../map/menu";
import { arranged, between, FRAME, type Spot } from "../../shared/map/places";
import { momentOf } from "../../shared/run/members";
import { state } from "../core/state";
import type { Advice } from "../../shared/run/advice";
import { northUp } from "./compass";
import { type Decisions, type Placed, placed, watchSites } from "./decisions";
import { along, type Box, nearestFree, pairsOf, spreadOut } from "./layout";
import { abbreviated } from "./names";
import { drawOutline, outlineOf } from "./outline";
import { siteOf, sitesAt, tripOf } from "./placement";

/** Stands for the site that two sites lack. No table has this name. */
const THIRD = "";

/** In the frame. Short round trips get more than their share, so that neighbours can be told apart. */
const placesOf = (advice: Advice): Map<string, Spot> => {
  const { sites } = advice.table;
  if (advice.third_site)
    return new Map([
      [sites[0], { x: 10, y: 0 }],
      [sites[1], { x: 10, y: FRAME.y }],
      [THIRD, { x: 95, y: FRAME.y / 2 }],
    ]);
  const trips = pairsOf([...sites.keys()])
    .map(([a, b]) => [a, b, (advice.table.rtt_ms[a][b] ?? -1) ** 0.7])
    .filter(([, , rtt]) => rtt >= 0);
  return new Map(northUp(sites, arranged(sites.length, trips)).map((spot, i) => [sites[i], spot]));
};

const line = (a: Spot, b: Spot, kind: string, aside = 0) => {
  const [from, to] = [0, 1].map((part) => between(a, b, part, aside));
  return svg("line", { class: kind, x1: from.x, y1: from.y, x2: to.x, y2: to.y });
};

const put = (element: HTMLElement, { x, y }: Spot) =>
  set(element, { style: `left:${x.toFixed()}px;top:${y.toFixed()}px` });

export class SiteMap {
  private shape = "";
  private size = 0;
  private elements = new Map<string, HTMLElement>();
  private boxes = new Map<string, Box>(); // of outlines
  private links: { ends: string[]; lines: SVGElement[] }[] = [];

  constructor(
    private readonly decisions: Decisions,
    private readonly menu: Menu,
  ) {
    watchSites(
      () => [],
      (now) => {
        // What the simulation confirms changes nothing here.
        const shape = JSON.stringify([now.advice.table, now.choice.sites]);
        if (shape !== this.shape) this.build(now);
        // A new size keeps the buttons, because somebody may be pressing one.
        if (shape !== this.shape || state.size !== this.size) this.place(now);
        [this.shape, this.size] = [shape, state.size];
      },
    );
    watchSites(
      () => [state.run, state.now],
      (now) => this.draw(now),
    );
  }

  private build({ advice, choice }: Placed) {
    const outlines = choice.sites.map((site): [string, HTMLElement] => {
      const outline = outlineOf(site, abbreviated(advice, site.name));
      set(outline, {
        click: () => this.menu.open(outline, site.name, this.decisions.itemsFor(placed() ?? { advice, choice }, site)),
      });
      return [site.name, outline];
    });
    if (advice.third_site) {
      outlines.push([
        THIRD,
        html(
          "button",
          { class: "site wanted", click: () => this.decisions.addThird() },
          html("strong", {}, "Add a third site"),
          " ",
          html("span", { class: "cost" }, `one member, RTT up to ${advice.third_site.within_ms} ms`),
        ),
      ]);
    }
    const away = (name: string) => Math.min(...choice.sites.map((site) => tripOf(advice, name, site.name) ?? 1e9));
    const others = advice.table.sites
      .filter((name) => !choice.sites.some((site) => site.name === name))
      .sort((a, b) => away(a) - away(b));
    this.elements = new Map([
      ...outlines,
      ...others.map((name): [string, HTMLElement] => [
        name,
        html(
          "button",
          {
            class: "elsewhere",
            "data-key": name,
            title: `Place a member in ${name}`,
            click: () => this.decisions.include(name),
          },
          abbreviated(advice, name),
        ),
      ]),
    ]);
    set(find("site-map"), {
      "data-crowded": others.length > 12,
      "data-many": choice.sites.flatMap(({ members }) => members).length > 3,
    });
    const guessed = advice.table.rtt_ms.flat().includes(null)
      ? ["Some RTTs are missing, so some positions on this map are estimates."]
      : [];
    write(
      find("limit"),
      abbreviated(advice, [...new Set(choice.limits.map(({ says }) => says)), ...guessed].join(" ")),
    );
    refill(find("sites"), [...this.elements.values()]);
  }

  private place({ advice, choice }: Placed) {
    const outlines = choice.sites.length + (advice.third_site ? 1 : 0);
    for (const element of this.elements.values()) set(element, { hidden: false, style: false });
    const size = { x: find("site-map").clientWidth, y: find("site-map").clientHeight - find("site-key").offsetHeight };
    const [places, names] = [placesOf(advice), [...this.elements.keys()]];
    const wanted = [...this.elements].map(([name, { offsetWidth, offsetHeight }]) => {
      const { x, y } = places.get(name) ?? FRAME;
      const [wide, high] = [offsetWidth / 2, offsetHeight / 2];
      const edge = { x: wide + 0.02 * size.x, y: high + 0.05 * size.y };
      return {
        x: edge.x + (x / FRAME.x) * (size.x - 2 * edge.x),
        y: edge.y + (y / FRAME.y) * (size.y - 2 * edge.y),
        wide,
        high,
      };
    });
    const taken = spreadOut(wanted.slice(0, outlines), size, (isNarrow() ? 34 : 80) * zoom());
    this.boxes = new Map(taken.map((box, i) => [names[i], box]));
    const pairs = pairsOf([...this.boxes]);
    this.links = pairs.map(([[a, from], [b, to]]) => ({
      ends: [a, b],
      lines: [line(from, to, "link"), line(from, to, "taken pass", -3.5), line(from, to, "taken copy", 3.5)],
    }));
    find("site-links").replaceChildren(...this.links.flatMap(({ lines }) => lines));
    taken.push(...pairs.flatMap(([[, from], [, to]]) => along(from, to)));
    find("site-trips").replaceChildren(
      ...pairs.flatMap(([[a, from], [b, to]]) =>
        this.label(
          tripOf(advice, a, b),
          along(from, to),
          taken,
          size,
          choice.limits.some((limit) => limit.between.includes(a) && limit.between.includes(b)),
        ),
      ),
    );
    let left = 0;
    for (const [i, element] of [...this.elements.values()].entries()) {
      const box = i < outlines ? taken[i] : nearestFree(wanted[i], taken, size, size.x / 3);
      element.hidden = !box;
      if (box) put(element, box);
      else ++left;
      if (!box || i < outlines) continue;
      taken.push(box);
      const [on, off] = [() => this.point(advice, names[i], box, size), () => find("pointed").replaceChildren()];
      Object.assign(element, { onpointerenter: on, onfocus: on, onpointerleave: off, onblur: off });
    }
    find("pointed").replaceChildren();
    write(
      find("left-out"),
      left > 0 ? `${left} more ${left === 1 ? "site does" : "sites do"} not fit on the map.` : "",
    );
  }

  /** A round trip, beside the middle of its link. */
  private label(rtt: number | undefined, link: Box[], taken: Box[], size: Spot, far = false): HTMLElement[] {
    if (rtt === undefined || link.length === 0) return [];
    const text = String(Number(rtt.toPrecision(4)));
    const wanted = {
      ...link[link.length >> 1],
      wide: (3.6 * text.length + (isNarrow() ? 4 : 14)) * zoom(),
      high: 9 * zoom(),
    };
    const box = nearestFree(wanted, taken, size, 50) ?? wanted;
    const label = html("span", { class: far ? "trip far" : "trip" }, html("b", {}, text), html("span", {}, "ms"));
    taken.push(box);
    put(label, box);
    return [label];
  }

  /** Shows the round trips of a site that has no member. */
  private point(advice: Advice, name: string, box: Box, size: Spot) {
    const taken = [...this.boxes.values()];
    find("pointed").replaceChildren(
      svg("svg", {}, ...taken.map((other) => line(box, other, "link off"))),
      ...[...this.boxes].flatMap(([other, to]) => this.label(tripOf(advice, name, other), along(box, to), taken, size)),
    );
  }

  private draw({ choice, run }: Placed) {
    if (!run) return;
    const moment = sitesAt(run, choice, state.now);
    for (const site of choice.sites)
      drawOutline(this.elements.get(site.name) as HTMLElement, site, moment, momentOf(run.lives, state.now));
    const at = (node?: string) => siteOf(choice, node)?.name;
    const passes = moment.ways.flatMap(({ client, member }) => [
      [at(client), at(member)],
      [at(member), moment.leader?.name],
    ]);
    const copies = moment.ways.map(({ hops }) => [
      moment.leader?.name,
      at(hops.find(({ name }) => name === "quorum")?.node),
    ]);
    for (const {
      ends,
      lines: [link, ...coloured],
    } of this.links) {
      set(link, { class: ends.some((name) => name === THIRD || name === moment.dead?.name) ? "link off" : "link" });
      for (const [i, ways] of [passes, copies].entries())
        set(coloured[i], { "data-on": ways.some((way) => ends.every((name) => way.includes(name))) });
    }
  }
}
