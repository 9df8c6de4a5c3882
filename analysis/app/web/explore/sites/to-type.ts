// SPDX-License-Identifier: GPL-2.0-only
// The end of the meeting: lines to type, the losses as a table, the scenario and the link.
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
    const { writes_go_on, pause_s, longest_pause_s, leaders } = losses[name];
    if (!writes_go_on) return [name, "until it is back", "–", "–"];
    const costs = byCost(leaders).map(([site, cost]) => [site, ms(cost)]);
    const then = costs.every(([, cost]) => cost === costs[0][1])
      ? costs[0][1]
      : costs.map(([site, cost]) => `${cost} if ${site} leads`).join(", ");
    return [
      name,
      ...[pause_s, longest_pause_s].map((pause) => (pause === undefined ? "…" : seconds(1000 * pause))),
      then,
    ];
  });

const cellsOf = ({ rows }: HTMLTableElement) =>
  [...rows].map(({ cells }) => [...cells].map(({ textContent }) => textContent));

const losses = (choice: Choice) => {
  const [head, rows] = [["without", "writes wait", "at most", "a write then"], lossRows(choice)];
  return html(
    "div",
    {},
    html("h3", {}, "When a site dies"),
    html("p", {}, "With the leader in it, ten times each:"),
    html(
      "table",
      { id: "losses" },
      html("tr", {}, ...head.map((says) => html("th", { scope: "col" }, says))),
      ...rows.map(([name, ...cells]) =>
        html("tr", {}, html("th", { scope: "row" }, name), ...cells.map((cell) => html("td", {}, cell))),
      ),
    ),
    html(
      "div",
      { class: "buttons" },
      button("Copy the table", () => copy(tabbed(cellsOf(find("losses"))))),
      button("Save the scenario", () => fileLink("sites.json", state.situation.scenario ?? "").click()),
      button("Copy a link", () => find("share").click()),
      button("Print", () => print()),
    ),
    html("p", {}, "The scenario is the run above, with its power cut if it has one:"),
    code("etcdlab run sites.json"),
  );
};

export const showToType = (): void =>
  watchSites(
    () => [],
    ({ choice }) =>
      renew(find("take"), [
        html("h2", {}, `What to type for ${list(counted(choice))}`),
        losses(choice),
        ...choice.to_type.map(({ title, says, lines }) =>
          html("div", {}, html("h3", {}, title), html("p", {}, says), ...lines.map(code)),
        ),
      ]),
  );
