// SPDX-License-Identifier: GPL-2.0-only
// A cluster on a map, at any moment of a run. The page and the films of reports draw with it.
import { html, set } from "../dom";
import { distance, type Places, type Spot } from "./places";
import { carries, lineStateAt } from "../run/lines";
import { momentOf } from "../run/members";
import type { Cluster } from "../run/cluster";
import { bySite, nodesIn, siteOfNode } from "../run/sites";
import type { Run } from "../run/run";
import { type DrawnLink, placeLinks } from "./links";
import type { Marks } from "./marks";
import type { NodeView } from "./node";
import { type Sheet, sheetOf } from "./sheet";

/** A map with more nodes has the class "many": they are smaller, and idle links have no figure. */
export const FEW_NODES = 5;

/** A queue that delays packets by less than this, in ms, is not shown. */
const NOTICEABLE_QUEUE = 5;

/** The classes of a link that runs over a shared line. */
const lookOfLine = (run: Run, ends: DrawnLink["ends"], now: number) => {
  const line = run.cluster.lines?.find((each) => carries(run.cluster, each, ends));
  const queues = line && [0, 1].map((i) => lineStateAt(run, line.ends[i], line.ends[1 - i], now).queue_ms);
  return !queues ? "" : Math.max(...queues) < NOTICEABLE_QUEUE ? " shared" : " shared queued";
};

export class Drawing<Link extends DrawnLink> {
  nodes = new Map<string, NodeView>();
  links: Link[] = [];
  spots: Record<string, Spot> = {};
  sheet: Sheet;
  private readonly boxes = html("div", { class: "site-boxes", "aria-hidden": "true" });

  constructor(
    private readonly map: HTMLElement,
    private readonly marks: Marks,
  ) {
    this.sheet = sheetOf(map);
    map.prepend(this.boxes);
  }

  place(places: Places, cluster: Cluster): void {
    const sites = bySite(cluster);
    this.map.classList.toggle("has-sites", Boolean(sites));
    this.sheet = sheetOf(this.map);
    this.spots = Object.fromEntries(Object.entries(places).map(([name, place]) => [name, this.sheet.toPixels(place)]));
    for (const [name, { element }] of this.nodes)
      Object.assign(element.style, { left: `${this.spots[name].x}px`, top: `${this.spots[name].y}px` });
    this.boxes.replaceChildren(...(sites?.nodes ?? []).map(({ name }) => this.boxOf(name, cluster)));
    // Of the links between two sites, the shortest one has the label.
    const labelled = new Set<string>();
    const length = ({ ends: [a, b] }: Link) => distance(this.spots[a], this.spots[b]);
    for (const { ends, label } of [...this.links].sort((a, b) => length(a) - length(b))) {
      const [a, b] = ends.map((end) => siteOfNode(cluster, end)).sort();
      label.hidden = Boolean(sites) && (a === b || labelled.has(`${a}\n${b}`));
      labelled.add(`${a}\n${b}`);
    }
    placeLinks(
      [...this.links].sort((a, b) => Number(a.label.hidden) - Number(b.label.hidden)),
      this.spots,
      this.sheet,
    );
  }

  /** Around the nodes of a site and their captions. */
  private boxOf(site: string, cluster: Cluster) {
    const spots = nodesIn(cluster, site).map(({ name }) => this.spots[name]);
    const [xs, ys] = [spots.map(({ x }) => x), spots.map(({ y }) => y)];
    const [left, top] = [Math.min(...xs), Math.min(...ys)];
    const style = `left:${left}px;top:${top}px;width:${Math.max(...xs) - left}px;height:${Math.max(...ys) - top}px`;
    return html("div", { style }, html("b", {}, site));
  }

  /** Shows the round trips of a node, also those of idle links. */
  point(name: string): void {
    for (const { ends, label } of this.links) label.classList.toggle("near", ends.includes(name));
  }

  /** @param asker the API server whose links are in use */
  draw(run: Run, now: number, playing: boolean, asker = run.cluster.nodes.find(({ api }) => api)?.name): void {
    const moment = momentOf(run.lives, now);
    for (const node of this.nodes.values()) node.draw(run, moment, now);
    for (const { ends, line, label } of this.links) {
      const members = ends.map((name) => moment.get(name));
      const severed = members.some((member, i) => member?.apart.includes(ends[1 - i]));
      const off = members.some((member) => member && !member.up);
      const used = members.every(Boolean)
        ? members.some((member) => member?.role === "leader")
        : members.some(Boolean) && ends.some((name) => name === asker);
      const look = `${off ? " off" : ""}${used ? "" : " idle"}${lookOfLine(run, ends, now)}`;
      set(line, { class: severed ? "link severed" : `link${look}` });
      set(label, { "data-idle": !used && !severed, "data-severed": severed });
    }
    this.marks.draw(run, now, !playing, this.spots, this.sheet);
  }
}
