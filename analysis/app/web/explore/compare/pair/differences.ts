// SPDX-License-Identifier: GPL-2.0-only
// The settings in which two scenarios differ.
import { nodesIn, siteOfNode } from "../../../shared/run/sites";
import type { NamedSetting, Setup } from "./answers";
import { type Both, both, SIDES } from "../../document/pairs";

interface Difference extends Both<string> {
  path: string;
  name: string;
}

export const settingOf = ({ settings }: Pick<Setup, "settings">, path: string): NamedSetting | undefined =>
  settings.find((setting) => setting.path === path);

/** With a space between a number and its unit. */
export const readable = (value: string): string => value.replace(/^([\d.]+)([a-zA-Z%]+)$/, "$1\u00a0$2");

/** In clusters with sites, what counts is how many nodes are where, and not what they are called. */
const withoutNodeNames = (setups: Both<Setup>): Both<Pick<Setup, "settings">> => {
  const sites = both((side) => [...new Set(setups[side].cluster.nodes.map(({ site = "" }) => site))].sort());
  if (SIDES.some((side) => sites[side].includes(""))) return setups;
  return both((side) => {
    const { cluster, settings } = setups[side];
    const placed = (path: string, name: string, kind: "member" | "api"): NamedSetting => {
      const counts = both((each) => setups[each].cluster.nodes.filter((node) => node[kind]).length);
      const spread = sites[side].map((site) => [nodesIn(cluster, site).filter((node) => node[kind]).length, site]);
      const isMoved = counts.A === counts.B && String(sites.A) === String(sites.B);
      return {
        path,
        name,
        common: true,
        value: isMoved ? spread.map((each) => each.join(" in ")).join(", ") : String(counts[side]),
      };
    };
    const isShared = (path: string) => SIDES.every((each) => settingOf(setups[each], path));
    // A link within a site, or to a site that the other side lacks, follows from where the nodes are.
    const implied = settings.flatMap(({ path, ends }) =>
      ends &&
      !isShared(path) &&
      (ends[0] === ends[1] || ends.some((end) => sites.A.includes(end) !== sites.B.includes(end)))
        ? path.slice(0, -"rtt".length)
        : [],
    );
    const hidden = [...implied, "topology.sites", "/topology/sites", "topology.members", "topology.api_servers"];
    return {
      settings: [
        placed("topology.members", "Members", "member"),
        { path: "topology.sites", name: "Sites", common: true, value: sites[side].join(", ") },
        placed("topology.api_servers", "API servers", "api"),
        ...settings
          .filter(({ path }) => !hidden.some((start) => path.startsWith(start)))
          .map((each) =>
            each.path === "leader" && each.value ? { ...each, value: `in ${siteOfNode(cluster, each.value)}` } : each,
          ),
      ],
    };
  });
};

/** A block or a link that differs as a whole stands for all of its settings. */
export const differencesOf = (given: Both<Setup>): Difference[] => {
  const setups = withoutNodeNames(given);
  const all = new Map([...setups.A.settings, ...setups.B.settings].map((setting) => [setting.path, setting]));
  const wholes: string[] = [];
  const found: Difference[] = [];
  for (const { path, name, ends } of all.values()) {
    const { A, B } = both((side) => settingOf(setups[side], path));
    if ((A?.json ?? A?.value) === (B?.json ?? B?.value) || wholes.some((whole) => path.startsWith(whole))) continue;
    const isLink = path.endsWith("rtt");
    if (!isLink || !A || !B) wholes.push(isLink ? path.slice(0, -"rtt".length) : `${path}.`);
    const isBlock = [A, B].some((setting) => setting?.value === "yes");
    const text = (setting?: NamedSetting) =>
      readable(setting?.value ?? "") || (isBlock ? "no" : setting ? "none" : "–");
    const alike = text(A) === text(B);
    found.push({
      path,
      name: ends ? `RTT ${ends.join("–")}` : name,
      A: text(A),
      B: alike ? `${text(B)} (other settings)` : text(B),
    });
  }
  // Common settings come first, and a link that one side lacks is usually the result of one of them.
  const rank = ({ path, A, B }: Difference) => (!all.get(path)?.common ? 2 : [A, B].includes("–") ? 1 : 0);
  return found.sort((a, b) => rank(a) - rank(b));
};
