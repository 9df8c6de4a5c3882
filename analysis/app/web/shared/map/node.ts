// SPDX-License-Identifier: GPL-2.0-only
// A node on the map: a member with its timer, an API server, or a proxy.
import { bySite } from "../run/sites";
import { clamp, html, isNarrow, set, svg, write } from "../dom";
import type { Cluster, ClusterNode } from "../run/cluster";
import { type Effect, has, type Member } from "../run/history";
import { majorityOf, type Moment, votersOf } from "../run/members";
import type { Run } from "../run/run";
import { clientsOf, seconds } from "../story/words";
import { shortNames } from "./short-names";

export interface NodeView {
  element: HTMLElement;
  draw(run: Run, moment: Moment, now: number): void;
}

/** The first that applies counts. */
const DOWN_BY: [Effect, string][] = [
  ["cuts-power", "no power"],
  ["stops-node", "rebooting"],
  ["shuts-down", "stopped"],
  ["stops-member", "crashed"],
];

/** Why a member is not running. */
export const whyDown = ({ history }: Run, name: string, now: number): string => {
  const fault = history.faults.findLast(
    (each) => has(each, "stops-member") && each.members.includes(name) && each.start <= now,
  );
  return DOWN_BY.find(([effect]) => fault && has(fault, effect))?.[1] ?? "down";
};

/** What is wrong with a member; empty: nothing. @param down the word to use if it is not running */
export const ailmentsOf = (moment: Moment, member: Member, down = "down"): string[] => {
  if (member.seat === "none") return ["not a member"];
  if (!member.up) return [down];
  const near = votersOf(moment).filter((name) => !member.apart.includes(name));
  return [
    member.paused && "paused",
    near.length < majorityOf(moment) && "isolated",
    member.stuck ? "stuck disk" : member.slow > 0 && "slow disk",
  ].filter((ailment) => typeof ailment === "string");
};

const votesOf = ({ history }: Run, name: string, { term }: Member, now: number) =>
  1 +
  history.messages.filter(
    (message) =>
      message.kind === "yes" && message.to === name && message.term === term && !message.lost && message.arrives <= now,
  ).length;

/** A long name gets a smaller font. Its domain is dropped if that leaves all names different. */
const nameplate = (name: string, { nodes }: Cluster) => {
  const host = (each: string) => (each.length > 10 && /^[a-z]/i.test(each) ? each.split(".")[0] : each);
  const names = nodes.map((node) => node.name);
  const plain = new Set(names.map(host)).size === names.length ? host : String;
  const text = shortNames(names.map(plain), 14).get(plain(name)) ?? name;
  return html(
    "b",
    { class: text.length > 6 ? "longer" : text.length > 3 && "long", title: text !== name && name },
    text,
  );
};

const siteLabel = ({ site }: ClusterNode, cluster: Cluster) =>
  site &&
  !bySite(cluster) &&
  shortNames(
    cluster.nodes.flatMap((node) => node.site ?? []),
    14,
  ).get(site);

const memberView = (node: ClusterNode, cluster: Cluster, element: HTMLElement): NodeView => {
  const [{ name, api, proxy }, site] = [node, siteLabel(node, cluster)];
  const circle = (kind: string, r: number) => svg("circle", { class: kind, cx: 40, cy: 40, r });
  const [timer, role, more] = [circle("timer", 37), html("em"), html("span")];
  set(timer, { pathLength: 100, transform: "rotate(-90 40 40)" });
  const guests = [api && "API", proxy && "proxy"].filter(Boolean).join(", ");
  element.append(
    svg("svg", { viewBox: "0 0 80 80", "aria-hidden": "true" }, circle("track", 37), timer, circle("body", 31)),
    nameplate(name, cluster),
    " ",
    guests && html("i", {}, guests),
    " ",
    html("small", {}, role, " ", more),
  );
  const draw = (run: Run, moment: Moment, now: number) => {
    const member = moment.get(name);
    if (!member) return set(element, { class: "node absent" });
    const { up, seat, term, due, patience, paused, stuck } = member;
    const { window, syncs } = run.history;
    const waits =
      up && seat === "voter" && member.role !== "leader" && !paused && !stuck && now >= window[0] && now <= window[1];
    const left = clamp(due - now, 0, patience);
    const silent = waits && left > 0 && patience - left > 3.5 * run.cluster.heartbeat_ms;
    const syncing = syncs.some(([who, begin, end]) => begin <= now && now < end && who === name);
    const ailment = ailmentsOf(moment, member, whyDown(run, name, now)).join(", ");
    const is =
      seat === "learner" ? "learner" : member.role === "follower" && !member.leader ? "no leader" : member.role;
    set(element, { class: `node ${seat === "none" ? "absent" : up ? member.role : "dead"}${ailment && " ailing"}` });
    set(timer, {
      "stroke-dasharray": `${waits ? ((100 * left) / patience).toFixed(1) : 0} 100`,
      class: silent ? "timer runs-out" : "timer",
    });
    write(role, ailment || is);
    write(
      more,
      !up
        ? ""
        : syncing
          ? "fsync"
          : member.role === "candidate"
            ? `${isNarrow() ? "" : `term ${term}, `}${votesOf(run, name, member, now)} of ${votersOf(moment).length} votes`
            : silent
              ? `timeout in ${seconds(left)}`
              : `${site ? `${site}, ` : ""}term ${term}`,
    );
  };
  return { element, draw };
};

const boxView = (node: ClusterNode, cluster: Cluster, element: HTMLElement): NodeView => {
  const [{ name, api, proxy, workers }, site] = [node, siteLabel(node, cluster)];
  const only = api && clientsOf(cluster).length === 1;
  const kind = api ? "API server" : proxy && name !== "proxy" && "proxy";
  set(element, { class: "node box" });
  element.append(
    svg(
      "svg",
      { viewBox: "0 0 80 80", "aria-hidden": "true" },
      svg("rect", { class: "body", x: 4, y: 12, width: 72, height: 56, rx: api ? 9 : 24 }),
    ),
    only || workers !== undefined
      ? html(
          "b",
          { class: only ? "long" : "longer" },
          only ? "API server" : `${workers} ${workers === 1 ? "worker" : "workers"}`,
        )
      : nameplate(name, cluster),
    " ",
    api && proxy ? html("i", {}, "proxy") : "",
    " ",
    html("small", {}, html("span", {}, !only && kind), " ", html("span", {}, site)),
  );
  return { element, draw: () => undefined };
};

/** @param element is filled: a button, if people can act on the node */
export const nodeView = (node: ClusterNode, cluster: Cluster, element: HTMLElement): NodeView =>
  node.member ? memberView(node, cluster, element) : boxView(node, cluster, element);
