// SPDX-License-Identifier: GPL-2.0-only
// What a tab shows of the cluster that the user has described in another one.
import type { Choice } from "../../shared/run/advice";
import type { Cluster } from "../../shared/run/cluster";
import { csvOf } from "../../shared/files";
import { bySite } from "../../shared/run/sites";
import { bothAwaited, comparing, pairOf } from "../compare/pair/pairs";
import type { Ask } from "../engine/engines";
import { type Situation, type View, viewOf } from "../link/situation";
import type { Adviser } from "../sites/adviser";
import { chosen, runChanges } from "../sites/placement";

export type Handover = (from: Situation, to: View) => Promise<Situation | undefined>;

/** Members are numbered across sites, so e3 could be in another site on each side. This names them after their sites. */
const namedBySite = (choice: Choice): Choice => {
  const names = new Map(
    choice.sites.flatMap(({ in_scenario, members }) =>
      members.map((member, i) => [member, in_scenario.replaceAll(" ", "-").replace(/\d$/, "$&-") + (i + 1)]),
    ),
  );
  const all = [...names.values(), ...choice.sites.map(({ in_scenario }) => in_scenario)];
  if (new Set(all).size < all.length) return choice;
  const renamed = (name: string) => names.get(name) ?? name;
  const link = (key: string) => (key.split("-").length === 2 ? key.split("-").map(renamed).join("-") : key);
  return JSON.parse(JSON.stringify(choice), (key, value) =>
    key === "links"
      ? Object.fromEntries(Object.entries(value).map(([ends, each]) => [link(ends), each]))
      : renamed(value),
  );
};

export const handover = (ask: Ask, adviser: Adviser): Handover => {
  /** The selected placement, and the best one of the other size. */
  const threeAndFive = ({ sites, choice, leads }: Situation) =>
    bothAwaited(async (side) => {
      const placement = namedBySite(
        chosen(await adviser.quickly({ table: "", ...sites, members: { A: 3, B: 5 }[side] }), choice),
      );
      const load = Object.entries({ "workload.warmup": "30", "workload.count": "300" });
      const changes = [...runChanges(placement, leads), ...load.map(([path, value]) => ({ do: "set", path, value }))];
      return {
        title: "",
        ...(await ask<{ scenario: string }>("change", { scenario: JSON.stringify(placement.scenario), changes })),
      };
    });
  const regionsOf = async (scenario?: string): Promise<Situation | undefined> => {
    const cluster = await ask<Cluster>("cluster", { scenario });
    const rows = bySite(cluster)?.links.map(({ ends, rtt_ms }) => [...ends, rtt_ms]);
    const members = cluster.nodes.filter(({ member }) => member).length;
    return rows && { view: "sites", sites: { table: csvOf([["from", "to", "rtt_ms"], ...rows]), members } };
  };
  return async (from, to) => {
    const { sites, choice, leads } = from;
    if (viewOf(from) === "sites")
      return to === "compare"
        ? { view: to, compare: await threeAndFive(from) }
        : { view: "messages", sites, choice, leads };
    const { scenario } = viewOf(from) === "compare" ? pairOf(from).A : from;
    if (to === "sites") return regionsOf(scenario);
    return to === "compare" ? comparing(from) : { view: "messages", scenario };
  };
};
