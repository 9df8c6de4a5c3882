// SPDX-License-Identifier: GPL-2.0-only
// A layout in the width of a column. A site is a box, a member is round, and an API server is square.
import { html, svg } from "../shared/dom";
import { between, type Spot } from "../shared/map/places";
import type { Layout } from "../shared/review/review";

type Site = Layout["sites"][number];

/** A box on the triangle has room for this many symbols. */
const MOST_SYMBOLS = 4;

/** The place of one of two or three sites, in percent. */
const cornerOf = (i: number, count: number): Spot => ({ x: [19, 81, 50][i], y: count === 2 ? 55 : [78, 78, 21][i] });

const placed = ({ x, y }: Spot) => `left:${x}%;top:${y}%`;
const rttText = (ms: number) => Number(ms.toPrecision(3));
const symbol = (kind: "member" | "api") => html("i", { class: `symbol-${kind}` });
const symbolsOf = (site: Site) => [
  ...site.members.map(() => symbol("member")),
  ...site.api_servers.map(() => symbol("api")),
];

export const legend = (): HTMLElement =>
  html("div", { class: "symbols" }, symbol("member"), "etcd member", symbol("api"), "API server");

const textOf = ({ sites, rtts }: Layout) => [
  ...sites.map(
    ({ name, region, members, api_servers }) =>
      `Site ${name}${region && ` in region ${region}`}: members ${members.length}, API servers ${api_servers.length}.`,
  ),
  ...rtts.map(({ a, b, ms }) => `RTT between ${a} and ${b}: ${rttText(ms)} ms.`),
];

/** Where their links have no room, the sites are grouped by region, above the range of their RTTs. */
export const miniMapOf = (layout: Layout): HTMLElement => {
  const { sites, rtts } = layout;
  const sitesIn = (region: string) => sites.filter((site) => site.region === region);
  const frameOf = ({ region }: Site) => (sitesIn(region).length > 1 ? region : "");
  const frames = [...new Set(sites.map(frameOf))];
  const fits =
    sites.length === 2 || (sites.length === 3 && sites.every((site) => symbolsOf(site).length <= MOST_SYMBOLS));
  const hasLinks = fits && frames.length === 1;
  const spots = new Map(sites.map(({ name }, i) => [name, cornerOf(i, sites.length)]));
  const spotOf = (name: string) => spots.get(name) as Spot;
  const boxOf = (site: Site) =>
    html(
      "div",
      { class: "mini-site", style: hasLinks && placed(spotOf(site.name)) },
      html("b", {}, site.name),
      html("div", {}, ...symbolsOf(site)),
    );
  const boxes = frames.flatMap((region) => {
    const inside = sites.filter((site) => frameOf(site) === region).map(boxOf);
    return region ? html("div", { class: "mini-region" }, html("p", {}, `region ${region}`), ...inside) : inside;
  });
  const links = (hasLinks ? rtts : []).flatMap(({ a, b, ms }) => {
    const [from, to] = [a, b].map(spotOf);
    return [
      svg("svg", {}, svg("line", { x1: `${from.x}%`, y1: `${from.y}%`, x2: `${to.x}%`, y2: `${to.y}%` })),
      html("span", { style: placed(between(from, to, 0.5)) }, `${rttText(ms)} ms`),
    ];
  });
  const range = new Set([Math.min, Math.max].map((end) => rttText(end(...rtts.map(({ ms }) => ms)))));
  return html(
    "div",
    { class: "mini-map", role: "img", title: textOf(layout).join("\n") },
    html(
      "div",
      { class: hasLinks && "with-links" },
      ...links,
      ...boxes,
      rtts.length > 0 && html("p", {}, `RTT ${[...range].join(" to ")} ms`),
    ),
  );
};
