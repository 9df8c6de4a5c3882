// SPDX-License-Identifier: GPL-2.0-only
// A node on the map: a member with its timer, an API server, or a proxy.
import { clamp, html, isNarrow, set, svg, write } from "../dom";
import type { Cluster, ClusterNode } from "../run/cluster";
import type { Member } from "../run/history";
import { majorityOf, type Moment, votersOf } from "../run/members";
import type { Run } from "../run/run";
import { clientsOf, seconds } from "../story/words";

export interface NodeView {
  element: HTMLElement;
  draw(run: Run, moment: Moment, now: number): void;
}

const ROLES = { leader: "leads", follower: "follows", "pre-candidate": "asks around", candidate: "asks for votes" };

/** What is wrong with a member; empty: nothing. */
export const ailmentsOf = (moment: Moment, member: Member): string[] => {
  if (member.seat === "none") return ["no member"];
  if (!member.up) return ["dead"];
  const near = votersOf(moment).filter((name) => !member.apart.includes(name));
  return [
    member.paused && "paused",
    near.length < majorityOf(moment) && "cut off",
    member.stuck ? "stuck disk" : member.slow > 0 && "slow disk",
  ].filter((ailment) => typeof ailment === "string");
};

const votesOf = ({ history }: Run, name: string, { term }: Member, now: number) =>
  1 +
  history.messages.filter(
    (message) =>
      message.kind === "yes" && message.to === name && message.term === term && !message.lost && message.arrives <= now,
  ).length;

/** Long names have smaller letters. Of a host's name the first part will do. */
const nameplate = (name: string) => {
  const text = name.length > 10 && /^[a-z]/i.test(name) ? name.split(".")[0] : name;
  return html("b", { class: text.length > 6 ? "longer" : text.length > 3 && "long" }, text);
};

const memberView = ({ name, api, proxy, site }: ClusterNode, element: HTMLElement): NodeView => {
  const circle = (kind: string, r: number) => svg("circle", { class: kind, cx: 40, cy: 40, r });
  const [timer, role, more] = [circle("timer", 37), html("em"), html("span")];
  set(timer, { pathLength: 100, transform: "rotate(-90 40 40)" });
  const guests = [api && "API", proxy && "proxy"].filter(Boolean).join(", ");
  element.append(
    svg("svg", { viewBox: "0 0 80 80", "aria-hidden": "true" }, circle("track", 37), timer, circle("body", 31)),
    nameplate(name),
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
    const silent = waits && patience - left > 3.5 * run.cluster.heartbeat_ms;
    const syncing = syncs.some(([who, begin, end]) => begin <= now && now < end && who === name);
    const ailment = ailmentsOf(moment, member).join(", ");
    const is =
      seat === "learner"
        ? "learns"
        : member.role === "follower" && !member.leader
          ? "has no leader"
          : ROLES[member.role];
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
          ? "writes to its disk"
          : member.role === "candidate"
            ? `${isNarrow() ? "" : `term ${term}, `}${votesOf(run, name, member, now)} of ${votersOf(moment).length} votes`
            : silent
              ? `${isNarrow() || member.role !== "follower" ? "" : "hears nobody, "}${seconds(left)} left`
              : `${site ? `${site}, ` : ""}term ${term}`,
    );
  };
  return { element, draw };
};

const boxView = ({ name, api, proxy, site }: ClusterNode, cluster: Cluster, element: HTMLElement): NodeView => {
  const only = api && clientsOf(cluster).length === 1;
  const kind = api ? "API server" : proxy && name !== "proxy" && "proxy";
  set(element, { class: "node box" });
  element.append(
    svg(
      "svg",
      { viewBox: "0 0 80 80", "aria-hidden": "true" },
      svg("rect", { class: "body", x: 4, y: 12, width: 72, height: 56, rx: api ? 9 : 24 }),
    ),
    only ? html("b", { class: "long" }, "API server") : nameplate(name),
    " ",
    api && proxy ? html("i", {}, "proxy") : "",
    " ",
    html("small", {}, html("span", {}, !only && kind), " ", html("span", {}, site)),
  );
  return { element, draw: () => undefined };
};

/** @param element is filled: a button, if people can act on the node */
export const nodeView = (node: ClusterNode, cluster: Cluster, element: HTMLElement): NodeView =>
  node.member ? memberView(node, element) : boxView(node, cluster, element);
