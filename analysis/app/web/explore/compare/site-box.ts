// SPDX-License-Identifier: GPL-2.0-only
// A site on the map of one side: its name, its members and API servers, and a button that adds a member.
import { html } from "../../shared/dom";
import type { Cluster, ClusterNode } from "../../shared/run/cluster";
import { nodesIn } from "../../shared/run/sites";
import { hasRoomForMember } from "../map/actions";

export interface SiteEdits {
  addMember(site: string): void;
  openSite(site: string, button: HTMLElement): void;
}

const tagsOf = ({ api, proxy, workers }: ClusterNode) =>
  [api && "API", proxy && "proxy", workers !== undefined && `${workers} workers`].flatMap((tag) =>
    tag ? html("i", {}, tag) : [],
  );

export const siteBox = (
  site: string,
  side: string,
  cluster: Cluster,
  edits: SiteEdits,
  memberOf: (node: ClusterNode) => HTMLElement,
): HTMLElement => {
  const name: HTMLElement = html(
    "button",
    {
      class: "down",
      title: site,
      "data-key": `site ${site}`,
      "aria-haspopup": "dialog",
      click: () => edits.openSite(site, name),
    },
    html("span", {}, site),
  );
  const title = `Add a member to ${site} in ${side}`;
  const nodes = nodesIn(cluster, site).sort((a, b) => Number(b.member) - Number(a.member));
  return html(
    "div",
    { class: "site-box", role: "group", "aria-label": `Site ${site}` },
    name,
    html(
      "div",
      {},
      ...nodes.map((node) => html("span", { title: node.name }, node.member && memberOf(node), ...tagsOf(node))),
      hasRoomForMember(cluster) &&
        html(
          "button",
          { class: "add", title, "aria-label": title, "data-key": `add ${site}`, click: () => edits.addMember(site) },
          "+",
        ),
    ),
  );
};
