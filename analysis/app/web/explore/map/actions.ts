// SPDX-License-Identifier: GPL-2.0-only
// What one can do with a node at a moment. The engine decides what that means for the scenario.
import type { Change, Cluster, ClusterNode, Strike } from "../../shared/run/cluster";
import { leaderOf, momentOf } from "../../shared/run/members";
import type { Run } from "../../shared/run/run";
import { clientsOf } from "../../shared/story/words";
import { tripsOfNew, type Places } from "../../shared/map/places";

export type Action = [says: string, means: string, ...changes: Change[]];

/** etcd's FAQ advises no more, and the map has room for them. */
const MOST_MEMBERS = 7;

export const membersOf = ({ nodes }: Cluster): string[] => nodes.filter(({ member }) => member).map(({ name }) => name);

/** A moment as scenarios write it. It is not before the one on screen, and as round as the run's length allows. */
export const timeText = ({ history }: Run, t: number): string => {
  const steps = history.until < 5000 ? 100 : 1;
  return `${Math.ceil(t * steps) / steps}ms`;
};

/** Then a new member has such links, too. */
const areAlike = ({ links }: Cluster) => links.every(({ rtt_ms }) => rtt_ms === links[0].rtt_ms);

export const addMember = (cluster: Cluster, places: Places): Action | false =>
  membersOf(cluster).length < MOST_MEMBERS && [
    "Add a member",
    "where there is most room",
    { do: "add-member", round_trips: areAlike(cluster) ? undefined : tripsOfNew(cluster, places) },
  ];

const ofMember = (run: Run, name: string, now: number): (Action | false)[] => {
  const moment = momentOf(run.lives, now);
  const [member, at] = [moment.get(name), timeText(run, now)];
  const strike = (says: string, means: string, what: Strike): Action => [says, means, { do: what, member: name, at }];
  const heal = (says: string, means: string, ...types: string[]): Action | false => {
    const fault = run.history.faults.findLast(
      ({ type, members, start, end = Infinity }) =>
        types.includes(type) && members.includes(name) && start <= now && now < end,
    );
    if (fault?.index === undefined) return false;
    return [
      says,
      means,
      now - fault.start < 0.01 ? { do: "drop-fault", fault: fault.index } : { do: "end-fault", fault: fault.index, at },
    ];
  };
  if (!member || member.seat === "none") return [];
  if (!member.up)
    return [
      heal("Start", "with what is on its disk", "crash", "graceful-stop"),
      heal("Power back", "for its whole site", "site-loss"),
    ];
  const leader = leaderOf(moment);
  return [
    strike("Kill", "its process ends, its disk stays", "crash"),
    heal("Go on", "it does not know how long it slept", "pause") || strike("Pause", "it stands still", "pause"),
    heal("Reconnect", "its links work again", "partition") ||
      (moment.size > 1 && strike("Cut off", "no other member reaches it", "cut-off")),
    heal("Quick disk", "as it was before", "slow-disk", "stuck-disk") ||
      strike("Slow disk", "200 ms more for each sync", "slow-disk"),
    leader !== undefined &&
      leader !== name &&
      member.seat === "voter" &&
      strike("Make it lead", "the leader hands over", "move-leader"),
  ];
};

const ofApiServer = (cluster: Cluster, places: Places): (Action | false)[] => {
  const { proxy, endpoints, settings, load } = cluster;
  const asks = (says: string, means: string, value: string): Action | false =>
    settings["client.balancer"]?.value !== value && [says, means, { do: "set", path: "client.balancer", value }];
  const round_trips = tripsOfNew(cluster, places);
  return [
    asks("Ask all", "one member after the other, as etcd's client does", "round-robin"),
    asks("Ask the leader", "with a client that learns who it is", "leader-aware-responses"),
    !proxy && ["Proxy here", "it follows the leader", { do: "proxy", where: "beside" }],
    !proxy && ["Proxy apart", "the same, on its own machine", { do: "proxy", where: "apart", round_trips }],
    load === "both"
      ? ["Only write", "no more reads", { do: "load", of: "writes" }]
      : load !== undefined && ["Read and write", "as many of each", { do: "load", of: "both" }],
    endpoints !== "local" && ["One more", "API server", { do: "add-api-server", round_trips }],
  ];
};

export const actionsFor = (run: Run, { name, member, api }: ClusterNode, now: number, places: Places): Action[] => {
  const { cluster } = run;
  const needed = (member && membersOf(cluster).length === 1) || (api && clientsOf(cluster).length === 1);
  const remove: Action = ["Remove", "as if it had never been", { do: "remove", node: name }];
  return [
    ...(member ? ofMember(run, name, now) : []),
    ...(api ? ofApiServer(cluster, places) : []),
    !needed && remove,
  ].filter((action) => action !== false);
};
