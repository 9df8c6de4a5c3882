// SPDX-License-Identifier: GPL-2.0-only
// A cluster as its sites, which maps draw as boxes.
import type { Cluster, ClusterNode, Link } from "./cluster";

export const siteOfNode = ({ nodes }: Pick<Cluster, "nodes">, node: string): string =>
  nodes.find(({ name }) => name === node)?.site ?? node;

export const nodesIn = ({ nodes }: Cluster, site: string): ClusterNode[] => nodes.filter((node) => node.site === site);

/**
 * The same cluster with one node for each site. There is none unless it has several sites, all nodes are in them, and
 * every link between the same two sites has the same RTT.
 */
export const bySite = (cluster: Cluster): Cluster | undefined => {
  const names = [...new Set(cluster.nodes.map(({ site = "" }) => site))].sort();
  if (names.length < 2 || names.includes("")) return undefined;
  const links = new Map<string, Link>();
  for (const { ends, rtt_ms } of cluster.links) {
    const [a, b] = ends.map((end) => siteOfNode(cluster, end)).sort();
    const key = JSON.stringify([a, b]);
    if ((links.get(key)?.rtt_ms ?? rtt_ms) !== rtt_ms) return undefined;
    if (a !== b) links.set(key, { ends: [a, b], rtt_ms });
  }
  const nodes = names.map((name) => ({ name, member: true, api: false, proxy: false }));
  return { ...cluster, nodes, links: [...links.values()] };
};
