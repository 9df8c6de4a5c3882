// SPDX-License-Identifier: GPL-2.0-only
// The deployment of a placement: commands, the effect of each site's loss, the scenario and the link.
import { find, html, renew } from "../../shared/dom";
import { fileLink, tabbed } from "../../shared/files";
import { copyText } from "../../shared/copy-text";
import { toast } from "../../shared/look/frame";
import { complain, state } from "../core/state";
import { list, ms, seconds } from "../../shared/story/words";
import type { Choice } from "../../shared/run/advice";
import { watchSites } from "./decisions";
import { byCost } from "./placement";
import { counted } from "./sentences";

const copy = (text: string) => copyText(text).then(() => toast("Copied."), complain);

const button = (says: string, click: () => unknown, key = says) =>
  html("button", { class: "framed", "data-key": key, click }, says);

const code = (text: string) =>
  html(
    "div",
    { class: "code" },
    button("Copy", () => copy(text), text),
    html("pre", {}, text),
  );

const lossRows = ({ sites, losses }: Choice): string[][] =>
  sites.map(({ name }) => {
    const { writes_go_on, pause_s, longest_pause_s, kubernetes_outage_s, leaders } = losses[name];
    if (!writes_go_on) return [name, "until it is restored", "–", "–", "–"];
    const costs = byCost(leaders).map(([site, cost]) => [site, ms(cost)]);
    const then = costs.every(([, cost]) => cost === costs[0][1])
      ? costs[0][1]
      : costs.map(([site, cost]) => `${cost} with the leader in ${site}`).join(", ");
    return [
      name,
      ...[pause_s, longest_pause_s].map((pause) => (pause === undefined ? "…" : seconds(1000 * pause))),
      kubernetes_outage_s === undefined ? (pause_s === undefined ? "…" : "–") : seconds(1000 * kubernetes_outage_s, 0),
      then,
    ];
  });

const cellsOf = ({ rows }: HTMLTableElement) =>
  [...rows].map(({ cells }) => [...cells].map(({ textContent }) => textContent));

const losses = (choice: Choice) => {
  const [head, rows] = [
    ["Lost site", "Mean outage", "Longest", "Kubernetes works after", "Write latency afterwards"],
    lossRows(choice),
  ];
  return html(
    "div",
    {},
    html("h3", {}, "Loss of a site"),
    html("p", {}, "Each loss is simulated ten times. A site that has members starts with the leader."),
    html(
      "table",
      { id: "losses" },
      html("tr", {}, ...head.map((says) => html("th", { scope: "col" }, says))),
      ...rows.map(([name, ...cells]) =>
        html("tr", {}, html("th", { scope: "row" }, name), ...cells.map((cell) => html("td", {}, cell))),
      ),
    ),
    html("p", { id: "kubernetes", hidden: !choice.kubernetes }, choice.kubernetes ?? ""),
    html(
      "div",
      { class: "buttons" },
      button("Copy table", () => copy(tabbed(cellsOf(find("losses"))))),
      button("Save scenario", () => fileLink("sites.json", state.work.scenario).click()),
      button("Copy link", () => find("share").click()),
      button("Print", () => print()),
    ),
    html("p", {}, "The saved scenario reproduces the run above, including any power cut:"),
    code("etcdlab run sites.json"),
  );
};

export const showToType = (): void =>
  watchSites(
    () => [],
    ({ choice }) =>
      renew(find("take"), [
        html("h2", {}, `Deployment in ${list(counted(choice))}`),
        losses(choice),
        ...choice.to_type.map(({ title, says, lines }) =>
          html("div", {}, html("h3", {}, title), html("p", {}, says), ...lines.map(code)),
        ),
      ]),
  );
