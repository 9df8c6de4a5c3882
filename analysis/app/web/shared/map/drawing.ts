// SPDX-License-Identifier: GPL-2.0-only
// A cluster on a map, at any moment of a run. The page and the films of reports draw with it.
import { set } from "../dom";
import type { Places, Spot } from "./places";
import { momentOf } from "../run/members";
import type { Run } from "../run/run";
import { type DrawnLink, placeLinks } from "./links";
import type { Marks } from "./marks";
import type { NodeView } from "./node";
import { type Sheet, sheetOf } from "./sheet";

/** A map with more nodes has the class "many": they are smaller, and idle links have no figure. */
export const FEW_NODES = 5;

export class Drawing<Link extends DrawnLink> {
  nodes = new Map<string, NodeView>();
  links: Link[] = [];
  spots: Record<string, Spot> = {};
  sheet: Sheet;

  constructor(
    private readonly map: HTMLElement,
    private readonly marks: Marks,
  ) {
    this.sheet = sheetOf(map);
  }

  place(places: Places): void {
    this.sheet = sheetOf(this.map);
    this.spots = Object.fromEntries(Object.entries(places).map(([name, place]) => [name, this.sheet.toPixels(place)]));
    for (const [name, { element }] of this.nodes)
      Object.assign(element.style, { left: `${this.spots[name].x}px`, top: `${this.spots[name].y}px` });
    placeLinks(this.links, this.spots, this.sheet);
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
      set(line, { class: severed ? "link severed" : `link${off ? " off" : ""}${used ? "" : " idle"}` });
      set(label, { "data-idle": !used && !severed, "data-severed": severed });
    }
    this.marks.draw(run, now, !playing, this.spots, this.sheet);
  }
}
