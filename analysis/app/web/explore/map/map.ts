// SPDX-License-Identifier: GPL-2.0-only
// The map: nodes, links and messages, and what people do with them.
import { find, html, press, refill, set, write } from "../../shared/dom";
import { type Drag, grab } from "../core/grab";
import type { Player } from "../core/player";
import type { Change, Cluster, ClusterNode, Link } from "../../shared/run/cluster";
import { bySite, siteOfNode } from "../../shared/run/sites";
import type { Session } from "../core/session";
import { type Shown, state, update, watchCluster } from "../core/state";
import { isOffered } from "../lessons/labs";
import { capital, clientName, seconds } from "../../shared/story/words";
import { type Action, actionsFor, hasRoomForMember, waysToAddMember } from "./actions";
import { Drawing, FEW_NODES } from "../../shared/map/drawing";
import { type LinkView, linkView } from "../../shared/map/links";
import { Marks } from "../../shared/map/marks";
import type { Menu } from "./menu";
import { nodeView } from "../../shared/map/node";
import { tripsAfterMove } from "../../shared/map/places";

export class ClusterMap {
  private readonly drawing = new Drawing<LinkView>(find("map"), new Marks(find<SVGElement>("marks"), find("tip")));
  private shape = ""; // elements stay while this does: somebody may be typing in one, or dragging it

  constructor(
    private readonly session: Session,
    private readonly player: Player,
    private readonly menu: Menu,
  ) {
    watchCluster(
      () => [],
      ({ run }) => this.build(run.cluster),
    );
    // While changes wait for their run, fields keep what was typed.
    watchCluster(
      ({ draft, busy }) => [draft, busy],
      ({ run, draft, busy, progress }) => {
        if (draft || !busy || progress) this.showTrips(draft ?? run.cluster);
      },
    );
    watchCluster(
      ({ places }) => [places],
      ({ run, places }) => this.drawing.place(places, run.cluster),
    );
    watchCluster(
      ({ now, places, playing }) => [now, places, playing],
      ({ run, now, playing, client }) => this.drawing.draw(run, now, playing, client),
    );
    press("add", () => state.run && !state.busy && this.addMember(state.run.cluster));
    if (matchMedia("(pointer: coarse)").matches) write(find("hint"), "Tap a member for actions, or drag it.");
  }

  private change(changes: Change[]) {
    return this.session.change(changes, { places: state.places }); // nobody moves
  }

  private addMember(cluster: Cluster) {
    const ways = waysToAddMember(cluster, state.places);
    if (ways.length === 1) this.act(ways[0]);
    else
      this.menu.open(
        find("add"),
        "Add a member",
        ways.map((way) => [way[0], way[1], () => this.act(way)]),
      );
  }

  private async act(action: Action) {
    const [[, , ...changes], { now }] = [action, state];
    if (!(await this.change(changes)) || state.now !== now) return;
    if ("at" in changes[0] && changes[0].at) this.player.reach(Number.parseFloat(changes[0].at));
    this.player.goOn();
  }

  private build(cluster: Cluster) {
    const hasSites = Boolean(bySite(cluster));
    const shape = JSON.stringify([state.lab?.name, hasSites, cluster.nodes, cluster.links.map(({ ends }) => ends)]);
    if (shape === this.shape) return;
    this.shape = shape;
    this.menu.close();
    document.body.classList.toggle("many", cluster.nodes.length > FEW_NODES);
    find("add").hidden = !hasRoomForMember(cluster) || !isOffered("topology.members");
    find("hint").hidden = !isOffered("faults.crash");
    this.drawing.links = cluster.links.map((link) => {
      const ends: Link["ends"] = hasSites
        ? [siteOfNode(cluster, link.ends[0]), siteOfNode(cluster, link.ends[1])]
        : link.ends;
      const typed = (rtt: string) => this.change([{ do: "round-trip", ends, rtt }]);
      return linkView(link, isOffered(`links.${ends.join("-")}.rtt`) ? typed : undefined, ends);
    });
    this.drawing.nodes = new Map(
      cluster.nodes.map((node) => {
        const view = nodeView(
          node,
          cluster,
          html("button", { "data-key": node.name, "aria-haspopup": "dialog", "aria-describedby": "moving" }),
        );
        const point = () => this.drawing.point(node.name);
        set(view.element, { pointerenter: point, focus: point });
        grab(
          view.element,
          () => this.openMenu(node, view.element),
          () => this.take(node.name),
        );
        return [node.name, view];
      }),
    );
    find("links").replaceChildren(...this.drawing.links.map(({ line }) => line));
    refill(find("nodes"), [
      ...[...this.drawing.nodes.values()].map(({ element }) => element),
      ...this.drawing.links.map(({ label }) => label),
    ]);
    this.showTrips(cluster);
  }

  private showTrips({ links }: Cluster) {
    for (const [i, link] of this.drawing.links.entries()) link.show(links[i].rtt_ms);
  }

  private openMenu(node: ClusterNode, element: HTMLElement) {
    const { run, now, places, lab } = state as Shown;
    this.player.play(false);
    const title = node.member
      ? `${node.name} at ${seconds(now, 2)}`
      : node.api
        ? capital(clientName(run.cluster, node.name))
        : node.name;
    const actions = actionsFor(run, node, now, places, lab?.may_change);
    this.menu.open(
      element,
      title,
      actions.map((action) => [action[0], action[1], () => this.act(action)]),
      actions.length === 0 ? "This lab allows no change to this node." : undefined,
    );
    for (const [, , ...changes] of actions.slice(0, 1)) this.session.prepare(changes);
  }

  private take(name: string): Drag {
    const [{ run, draft, places: before }, { x, y }] = [state as Shown, this.drawing.spots[name]];
    return (dx, dy, dropped) => {
      const places = { ...before, [name]: this.drawing.sheet.toPlace({ x: x + dx, y: y + dy }) };
      const changes = tripsAfterMove(draft ?? run.cluster, before, places, name);
      update({ places });
      // In a site, a node has the RTTs of the site wherever it is drawn. A lab may not let RTTs change.
      if (bySite(run.cluster) || !isOffered("links")) dropped && this.session.note((work) => ({ ...work, places }));
      else if (dropped) this.change(changes);
      else this.session.simulation.draft(changes);
    };
  }
}
