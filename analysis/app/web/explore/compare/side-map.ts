// SPDX-License-Identifier: GPL-2.0-only
// The map of one side: its sites or nodes and their RTTs, the links that requests use, and requests on their way.
import { clamp, html, refill, set, svg, zoom } from "../../shared/dom";
import { type LinkView, linkView, placeLinks } from "../../shared/map/links";
import { between, FRAME, placesOf, type Spot } from "../../shared/map/places";
import type { Cluster, ClusterNode, Link } from "../../shared/run/cluster";
import { bySite, siteOfNode } from "../../shared/run/sites";
import { clientsOf } from "../../shared/story/words";
import type { Result } from "./pair/answers";
import { type SiteEdits, siteBox } from "./site-box";

/** A message of a request. Its kind is the class of a colour, and its times are ms since the request began. */
interface Leg {
  from: string;
  to: string;
  kind: "write" | "pass" | "copy";
  start: number;
  end: number;
}

interface MapEdits extends SiteEdits {
  rtt(ends: Link["ends"], text: string): void;
  leader(member: string): void;
}

/** With more links, only those that requests use have a label. */
const FEW_LINKS = 6;
const FEW_SITE_LINKS = 10;

const joins = (ends: string[], a: string, b: string) => ends.includes(a) && ends.includes(b);

/** The messages of a request from each API server through each member that served some, one request after the other. */
const legsOf = (cluster: Cluster, { paths, leader }: Result): Leg[] => {
  const { nodes, links, accounting } = cluster;
  const rtt = (a: string, b: string) => (a === b ? 0 : (links.find(({ ends }) => joins(ends, a, b))?.rtt_ms ?? 0));
  const followers = nodes.filter(({ member, name }) => member && name !== leader).map(({ name }) => name);
  const quorum = followers.sort((a, b) => rtt(a, leader) - rtt(b, leader)).slice(0, cluster.quorum - 1);
  const proxy = nodes.find((node) => node.proxy && !node.api)?.name;
  const legs: Leg[] = [];
  let now = 0;
  const travel = (kind: Leg["kind"], ...pairs: [from: string, to: string][]) => {
    const sent = pairs.map(([from, to]) => ({ from, to, kind, start: now, end: now + rtt(from, to) / 2 }));
    legs.push(...sent.filter(({ from, to }) => from !== to));
    now = Math.max(now, ...sent.map(({ end }) => end));
  };
  const requests = paths.flatMap((path) =>
    (cluster.endpoints === "local" ? [path.member] : clientsOf(cluster)).map((client) => ({ ...path, client })),
  );
  for (const { client, member, omitted_ms } of leader ? requests : []) {
    const via = proxy ?? client;
    const peers = accounting === "thesis" && omitted_ms > 0 ? [] : quorum;
    travel("write", [client, via]);
    travel("write", [via, member]);
    travel("pass", [member, leader]);
    travel("copy", ...peers.map((peer): [string, string] => [leader, peer]));
    travel("copy", ...peers.map((peer): [string, string] => [peer, leader]));
    travel("pass", [leader, member]);
    travel("write", [member, via]);
    travel("write", [via, client]);
  }
  return legs;
};

/** The nodes clockwise from the left, as the cluster view arranges them. */
export const orderOf = (cluster: Cluster): string[] => {
  const places = placesOf(cluster);
  const angle = (name: string) =>
    (Math.atan2(places[name].y - FRAME.y / 2, places[name].x - FRAME.x / 2) + 1.4 * Math.PI) % (2 * Math.PI);
  return Object.keys(places).sort((a, b) => angle(a) - angle(b));
};

/**
 * Where a node stands, as shares of the map's size. The map is too small for distances that follow the RTTs, so the
 * nodes form a ring, which leaves the top left corner to the title.
 */
const slotOf = (i: number, count: number, narrow: boolean): Spot => {
  const [x, y] =
    count <= 4
      ? [
          [0.1, 0.76],
          [0.46, narrow ? 0.36 : 0.24],
          [0.9, 0.24],
          [0.76, 0.8],
        ][count === 3 && i === 2 ? 3 : i]
      : [0.5 - 0.39 * Math.cos((2 * Math.PI * i) / count), 0.57 - 0.32 * Math.sin((2 * Math.PI * i) / count)];
  return { x, y };
};

/** The same for sites, whose boxes need more room. */
const slotOfSite = (i: number, count: number): Spot =>
  count <= 3
    ? [
        { x: 0.15, y: count === 2 ? 0.56 : 0.74 },
        { x: 0.85, y: count === 2 ? 0.56 : 0.74 },
        { x: 0.52, y: 0.24 },
      ][i]
    : { x: 0.5 + 0.4 * Math.sin((2 * Math.PI * i) / count), y: 0.56 - 0.34 * Math.cos((2 * Math.PI * i) / count) };

export class SideMap {
  private readonly lines = svg("svg", { "aria-hidden": "true" });
  private readonly messages = svg("svg", { "aria-hidden": "true" });
  private readonly controls = html("div");
  readonly element = html("div", { class: "side-map" }, this.lines, this.messages, this.controls);
  private shape = ""; // the elements stay while this does, because one of them may have the focus
  private nodes = new Map<string, HTMLElement>();
  private links: LinkView[] = [];
  private spots: Record<string, Spot> = {};
  private legs: Leg[] = [];

  constructor(
    private readonly side: string,
    private readonly edits: MapEdits,
  ) {}

  /** The latency of the slowest path, in ms. */
  slowest = 0;

  /** @param order see orderOf @param varied the link whose RTT is being varied */
  show(cluster: Cluster, order: string[], result?: Result, varied?: string[]): void {
    const sites = bySite(cluster);
    const placeOf = (node: string) => (sites ? siteOfNode(cluster, node) : node);
    this.build(cluster, sites);
    const leader = result?.leader ?? cluster.settings.leader?.value;
    this.legs = (result ? legsOf(cluster, result) : [])
      .map((leg) => ({ ...leg, from: placeOf(leg.from), to: placeOf(leg.to) }))
      .filter(({ from, to }) => from !== to);
    this.slowest = Math.max(0, ...(result?.paths ?? []).map(({ ms }) => ms));
    const [width, height, by] = [this.element.clientWidth, this.element.clientHeight, zoom()];
    this.spots = Object.fromEntries(
      order.map((name, i) => {
        const { x, y } = sites ? slotOfSite(i, order.length) : slotOf(i, order.length, width < 450 * by);
        const { offsetWidth = 0, offsetHeight = 0 } = (sites && this.nodes.get(name)) || {};
        const inside = (at: number, size: number, room: number) => clamp(at * room, size / 2 + 8, room - size / 2 - 8);
        return [name, { x: inside(x, offsetWidth, width), y: inside(y, offsetHeight, height) }];
      }),
    );
    for (const [name, node] of this.nodes) {
      Object.assign(node.style, { left: `${this.spots[name].x}px`, top: `${this.spots[name].y}px` });
    }
    for (const member of this.controls.querySelectorAll<HTMLElement>(".member"))
      set(member, { "aria-pressed": String(member.dataset.key === leader) });
    const lines = this.links.flatMap((link, i) => {
      const kinds = [
        ...new Set(this.legs.filter(({ from, to }) => joins(link.ends, from, to)).map(({ kind }) => kind)),
      ];
      const isVaried = varied !== undefined && joins(link.ends, varied[0], varied[1]);
      link.show((sites ?? cluster).links[i].rtt_ms);
      link.label.classList.toggle("unused", kinds.length === 0);
      link.label.classList.toggle("varied", isVaried);
      link.label.hidden =
        kinds.length === 0 &&
        !isVaried &&
        this.links.length > (sites && width >= 450 * by ? FEW_SITE_LINKS : FEW_LINKS);
      const [a, b] = link.ends.map((name) => this.spots[name]);
      return (kinds.length > 0 ? kinds : ["unused"]).map((kind, at, all) => {
        const [from, to] = [0, 1].map((part) => between(a, b, part, 4.5 * (at - (all.length - 1) / 2)));
        return svg("line", { class: kind, x1: from.x, y1: from.y, x2: to.x, y2: to.y });
      });
    });
    this.lines.replaceChildren(...lines);
    const shown = this.links.filter(({ label }) => !label.hidden);
    placeLinks(shown, this.spots, { width, height, node: (sites ? 96 : 64) * by, zoom: by }, false);
  }

  /** @param ms the time on a clock that both sides share */
  animate(ms: number): void {
    const now = ms % (this.legs.at(-1)?.end ?? 0);
    this.messages.replaceChildren(
      ...this.legs
        .filter(({ start, end }) => start <= now && now < end)
        .map(({ from, to, kind, start, end }) => {
          const { x, y } = between(this.spots[from], this.spots[to], (now - start) / (end - start));
          return svg("circle", { class: kind, cx: x.toFixed(1), cy: y.toFixed(1), r: 6 });
        }),
    );
  }

  private build(cluster: Cluster, sites?: Cluster) {
    const { nodes, links } = sites ?? cluster;
    const shape = JSON.stringify([cluster.nodes, links.map(({ ends }) => ends)]);
    if (shape === this.shape) return;
    this.shape = shape;
    // A box has its site's name, so the end of a long name is enough.
    const nodeOf = (node: ClusterNode) =>
      this.nodeOf(node, cluster, sites ? node.name.replace(/^.{5,}?(?=\d+$)|^.{3,}(?=.{4}$)/, "…") : node.name);
    this.nodes = new Map(
      nodes.map((node) => [
        node.name,
        sites ? siteBox(node.name, this.side, cluster, this.edits, nodeOf) : nodeOf(node),
      ]),
    );
    this.links = links.map((link) => linkView(link, (text) => this.edits.rtt(link.ends, text)));
    refill(this.controls, [...this.nodes.values(), ...this.links.map(({ label }) => label)]);
  }

  private nodeOf({ name, member, api, proxy }: ClusterNode, cluster: Cluster, label: string) {
    if (member) {
      const title = `Make ${name} the leader of ${this.side}`;
      const click = () => this.edits.leader(name);
      return html(
        "button",
        { class: "member", "data-key": name, title, "aria-label": title, click },
        html("span", {}, label),
      );
    }
    const text = api && clientsOf(cluster).length === 1 ? "API server" : name;
    return html("div", { class: "host" }, proxy && text !== "proxy" && html("i", {}, "proxy"), html("span", {}, text));
  }
}
