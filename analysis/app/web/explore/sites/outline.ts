// SPDX-License-Identifier: GPL-2.0-only
// A site on the map: an outline with its members and API servers, and the write latency from there.
import { html, set, write } from "../../shared/dom";
import type { Moment } from "../../shared/run/members";
import { meanOf } from "../../shared/run/run";
import { ms, seconds } from "../../shared/story/words";
import type { Site } from "../../shared/run/advice";
import type { SitesMoment } from "./placement";

export const outlineOf = ({ name, members, api_servers }: Site, label: string): HTMLElement => {
  const api = () => html("span", { class: "api" }, "API");
  const nodes = [
    ...api_servers.filter((node) => !members.includes(node)).map(api),
    ...members.map((member) =>
      html(
        "span",
        { class: "pair" },
        api_servers.includes(member) && api(),
        " ",
        html("span", { class: "member" }, member),
      ),
    ),
  ];
  return html(
    "button",
    { class: "site", "data-key": name, "aria-haspopup": "dialog" },
    html("strong", { title: label !== name && name }, label),
    " ",
    html("span", { class: "nodes" }, ...nodes),
    " ",
    html("span", { class: "cost" }, html("b"), html("span")),
  );
};

export const drawOutline = (
  outline: HTMLElement,
  site: Site,
  { dead, ways, waited }: SitesMoment,
  moment: Moment,
): void => {
  const mean = meanOf(ways.filter(({ client }) => site.api_servers.includes(client)));
  const waits = site !== dead && site.api_servers.length > 0 && (mean === undefined || waited(site) > 0);
  const words =
    site === dead
      ? ["no power", ""]
      : waits
        ? [`waiting ${seconds(waited(site))}`, ""]
        : mean === undefined
          ? ["", "no API server"]
          : [ms(mean), " per write"];
  set(outline, { class: `site${site === dead ? " dark-site" : waits ? " waiting" : ""}` });
  for (const [i, part] of outline.querySelectorAll(".cost > *").entries()) write(part, words[i]);
  for (const member of outline.querySelectorAll(".member"))
    set(member, { "data-role": moment.get(member.textContent ?? "")?.role });
};
