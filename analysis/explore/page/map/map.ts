// SPDX-License-Identifier: GPL-2.0-only
// The map: nodes, links and messages, and what people do with them.
import { find, press, refill, set, write } from "../dom";
import { type Drag, grab } from "../grab";
import type { Spot } from "../link/situation";
import type { Player } from "../player";
import type { Change, Cluster, ClusterNode } from "../run/cluster";
import { momentOf } from "../run/members";
import type { Session } from "../session";
import { type Shown, state, update, watchCluster } from "../state";
import { capital, clientName, seconds } from "../story/words";
import { type Action, actionsFor, addMember } from "./actions";
import { type LinkView, linkView, placeLinks } from "./links";
import { Marks } from "./marks";
import type { Menu } from "./menu";
import { type NodeView, nodeView } from "./node";
import { tripsAfterMove } from "./places";
import { sheetOf } from "./sheet";

export class ClusterMap {
  private readonly marks = new Marks(find<SVGElement>("marks"), find("tip"));
  private shape = ""; // elements stay while this does: somebody may be typing in one, or dragging it
  private nodes = new Map<string, NodeView>();
  private links: LinkView[] = [];
  private sheet = sheetOf(find("map"));
  private spots: Record<string, Spot> = {};

  constructor(private readonly session: Session, private readonly player: Player, private readonly menu: Menu) {
    watchCluster(() => [], ({ run }) => this.build(run.cluster));
    // While changes wait for their run, fields keep what was typed.
    watchCluster(({ draft, busy }) => [draft, busy], ({ run, draft, busy, progress }) => {
      if (draft || !busy || progress) this.showTrips(draft ?? run.cluster);
    });
    watchCluster(({ places }) => [places], (shown) => this.place(shown));
    watchCluster(({ now, places, playing }) => [now, places, playing], (shown) => this.draw(shown));
    press("add", () => state.run && !state.busy && this.act(addMember(state.run.cluster, state.places)));
    if (matchMedia("(pointer: coarse)").matches) write(find("hint"), "Tap a member to kill it. Drag it.");
  }

  private change(changes: Change[]) {
    return this.session.change(changes, { places: state.places }); // nobody moves
  }

  private async act(action: Action | false) {
    if (!action) return;
    const [[, , ...changes], { now }] = [action, state];
    if (!(await this.change(changes)) || state.now !== now) return;
    if ("at" in changes[0] && changes[0].at) this.player.reach(Number.parseFloat(changes[0].at));
    this.player.goOn();
  }

  private build(cluster: Cluster) {
    const shape = JSON.stringify([cluster.nodes, cluster.links.map(({ ends }) => ends)]);
    if (shape === this.shape) return;
    this.shape = shape;
    this.menu.close();
    document.body.classList.toggle("many", cluster.nodes.length > 5);
    find("add").hidden = !addMember(cluster, state.places);
    this.links = cluster.links.map((link) => linkView(link, (rtt) => this.change([{ do: "round-trip", ends: link.ends, rtt }])));
    this.nodes = new Map(cluster.nodes.map((node) => {
      const view = nodeView(node, cluster);
      const point = () => { for (const { ends, label } of this.links) label.classList.toggle("near", ends.includes(node.name)); };
      set(view.element, { pointerenter: point, focus: point });
      grab(view.element, () => this.openMenu(node, view.element), () => this.take(node.name));
      return [node.name, view];
    }));
    find("links").replaceChildren(...this.links.map(({ line }) => line));
    refill(find("nodes"), [...[...this.nodes.values()].map(({ element }) => element), ...this.links.map(({ label }) => label)]);
    this.showTrips(cluster);
  }

  private showTrips({ links }: Cluster) {
    for (const [i, link] of this.links.entries()) link.show(links[i].rtt_ms);
  }

  private openMenu(node: ClusterNode, element: HTMLElement) {
    const { run, now, places } = state as Shown;
    this.player.play(false);
    const title = node.member ? `${node.name}, at ${seconds(now, 2)}` : node.api ? capital(clientName(run.cluster, node.name)) : node.name;
    const actions = actionsFor(run, node, now, places);
    this.menu.open(element, title, actions.map((action) => [action[0], action[1], () => this.act(action)]));
    for (const [, , ...changes] of actions.slice(0, 1)) this.session.prepare(changes);
  }

  private take(name: string): Drag {
    const [{ run, draft, places: before }, { x, y }] = [state as Shown, this.spots[name]];
    return (dx, dy, dropped) => {
      const places = { ...before, [name]: this.sheet.toPlace({ x: x + dx, y: y + dy }) };
      const changes = tripsAfterMove(draft ?? run.cluster, before, places, name);
      update({ places });
      if (dropped) this.change(changes);
      else this.session.draft(changes);
    };
  }

  private place({ places }: Shown) {
    this.sheet = sheetOf(find("map"));
    this.spots = Object.fromEntries(Object.entries(places).map(([name, place]) => [name, this.sheet.toPixels(place)]));
    for (const [name, { element }] of this.nodes) Object.assign(element.style, { left: `${this.spots[name].x}px`, top: `${this.spots[name].y}px` });
    placeLinks(this.links, this.spots, this.sheet);
  }

  private draw({ run, now, playing }: Shown) {
    const moment = momentOf(run.lives, now);
    for (const node of this.nodes.values()) node.draw(run, moment, now);
    const asker = state.client ?? run.cluster.nodes.find(({ api }) => api)?.name;
    for (const { ends, line, label } of this.links) {
      const members = ends.map((name) => moment.get(name));
      const off = members.some((member, i) => member && (!member.up || member.apart.includes(ends[1 - i])));
      const used = members.every(Boolean) ? members.some((member) => member?.role === "leader") : members.some(Boolean) && ends.some((name) => name === asker);
      set(line, { class: `link${off ? " off" : ""}${used ? "" : " idle"}` });
      set(label, { "data-idle": !used });
    }
    this.marks.draw(run, now, !playing, this.spots, this.sheet);
  }
}
