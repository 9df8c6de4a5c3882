// SPDX-License-Identifier: GPL-2.0-only
// The items of a node's menu at a moment. The engine turns each into a change of the scenario.
import type { Change, Cluster, ClusterNode, Strike } from "../../shared/run/cluster";
import { type Effect, has } from "../../shared/run/history";
import { leaderOf, momentOf } from "../../shared/run/members";
import type { Run } from "../../shared/run/run";
import { clientsOf } from "../../shared/story/words";
import { isOffered } from "../lessons/labs";
import { tripsOfNew, type Places } from "../../shared/map/places";

export type Action = [says: string, means: string, ...changes: Change[]];

/** etcd's FAQ advises no more, and the map has room for them. */
const MOST_MEMBERS = 7;

const membersOf = ({ nodes }: Cluster): string[] => nodes.filter(({ member }) => member).map(({ name }) => name);

/** A moment as scenarios write it. It is not before the one on screen, and as round as the run's length allows. */
export const timeText = ({ history }: Run, t: number): string => {
  const steps = history.until < 5000 ? 100 : 1;
  return `${Math.ceil(t * steps) / steps}ms`;
};

/** Then a new member has such links, too. */
const areAlike = ({ links }: Cluster) => links.every(({ rtt_ms }) => rtt_ms === links[0].rtt_ms);

export const hasRoomForMember = (cluster: Cluster): boolean => membersOf(cluster).length < MOST_MEMBERS;

/** One for each site, if there are any. */
export const waysToAddMember = (cluster: Cluster, places: Places): Action[] => {
  const sites = [...new Set(cluster.nodes.flatMap(({ site }) => site ?? []))];
  const round_trips = areAlike(cluster) ? undefined : tripsOfNew(cluster, places);
  return sites.length > 0
    ? sites.map((site) => [`In ${site}`, "It has the RTTs of this site.", { do: "add-member", site }])
    : [["Add a member", "in the largest free area of the map", { do: "add-member", round_trips }]];
};

const ofMember = (run: Run, name: string, now: number, setsLeader: boolean): (Action | false)[] => {
  const moment = momentOf(run.lives, now);
  const [member, at] = [moment.get(name), timeText(run, now)];
  const strike = (says: string, means: string, what: Strike): Action => [says, means, { do: what, member: name, at }];
  const heal = (says: string, means: string, ...effects: Effect[]): Action | false => {
    const fault = run.history.faults.findLast(
      (each) =>
        has(each, ...effects) && each.members.includes(name) && each.start <= now && now < (each.end ?? Infinity),
    );
    if (fault?.index === undefined) return false;
    return [
      says,
      means,
      now - fault.start < 0.01 ? { do: "drop-fault", fault: fault.index } : { do: "end-fault", fault: fault.index, at },
    ];
  };
  if (!member || member.seat === "none") return [];
  const { value: initial, choices = [] } = run.cluster.settings.leader ?? {};
  const makeInitial: Action | false = initial !== name &&
    choices.includes(name) && ["Make leader", "Sets the initial leader.", { do: "set", path: "leader", value: name }];
  if (!member.up)
    return [
      heal("Restore power", "Everything that lost power with it restarts.", "cuts-power") ||
        heal("Restart", "It starts from the data on its disk.", "stops-member"),
      setsLeader && makeInitial,
    ];
  const leader = leaderOf(moment);
  return [
    strike("Crash", "Kills the process. Its disk is kept.", "crash"),
    heal("Resume", "The process continues (SIGCONT).", "pauses-member") ||
      strike("Pause", "Freezes the process (SIGSTOP).", "pause"),
    heal("Reconnect", "Ends the partition.", "cuts-paths") ||
      (moment.size > 1 && strike("Isolate", "Cuts its links to the other members.", "cut-off")),
    heal("Restore disk", "Returns to normal fsync latency.", "slows-disk", "stalls-disk") ||
      strike("Slow disk", "Adds 200 ms to each fsync.", "slow-disk"),
    setsLeader
      ? makeInitial
      : leader !== undefined &&
        leader !== name &&
        member.seat === "voter" &&
        strike("Make leader", "Transfers leadership to it now.", "move-leader"),
  ];
};

const ofApiServer = (cluster: Cluster, places: Places, site?: string): (Action | false)[] => {
  const { proxy, endpoints, settings, load } = cluster;
  const asks = (says: string, means: string, value: string): Action | false =>
    settings["client.balancer"]?.value !== value && [says, means, { do: "set", path: "client.balancer", value }];
  const round_trips = site ? undefined : tripsOfNew(cluster, places);
  return [
    asks("Round robin", "Uses all members, like etcd's client.", "round-robin"),
    asks("Leader-aware client", "Sends writes to the leader.", "leader-aware-responses"),
    !proxy && ["Add local proxy", "A leader proxy on this node.", { do: "proxy", where: "beside" }],
    !proxy && ["Add remote proxy", "A leader proxy on its own node.", { do: "proxy", where: "apart", round_trips }],
    load === "both"
      ? ["Only writes", "Sends no reads.", { do: "load", of: "writes" }]
      : load !== undefined && ["Reads and writes", "Sends both in equal shares.", { do: "load", of: "both" }],
    endpoints !== "local" && ["Add API server", "It sends the same load.", { do: "add-api-server", site, round_trips }],
  ];
};

/** The setting that a change of a node's menu makes, as labs name it. */
const settingOf = (change: Change, isMember: boolean): string => {
  switch (change.do) {
    case "set":
      return change.path;
    case "proxy":
      return change.where === "apart" ? "links" : "proxy";
    case "load":
      return "workload";
    case "add-api-server":
    case "remove":
      return isMember && change.do === "remove" ? "topology.members" : "topology.api_servers";
    default:
      return `faults.${change.do}`;
  }
};

/** @param mayChange the settings that an open lab grades */
export const actionsFor = (
  run: Run,
  { name, member, api, workers, site }: ClusterNode,
  now: number,
  places: Places,
  mayChange: string[] = [],
): Action[] => {
  const { cluster } = run;
  const needed =
    (member && membersOf(cluster).length === 1) ||
    (api && clientsOf(cluster).length === 1) ||
    (workers !== undefined && cluster.nodes.filter((node) => node.workers !== undefined).length === 1);
  const remove: Action = ["Remove", "Removes it from the whole run.", { do: "remove", node: name }];
  return [
    ...(member ? ofMember(run, name, now, mayChange.includes("leader")) : []),
    ...(api ? ofApiServer(cluster, places, site) : []),
    !needed && remove,
  ]
    .filter((action) => action !== false)
    .filter(([, , change]) => isOffered(settingOf(change, member)));
};
