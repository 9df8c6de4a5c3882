// SPDX-License-Identifier: GPL-2.0-only
// The placements, on one scale: a dot for each site that may lead.
import { find, html, renew, write } from "../../shared/dom";
import { state } from "../core/state";
import { capital, list, ms } from "../../shared/story/words";
import type { Advice, Choice } from "../../shared/run/advice";
import { type Decisions, type Placed, placed, watchSites } from "./decisions";
import { abbreviated } from "./names";
import { byCost, choicesOf, sitesAt } from "./placement";
import { counted, fatalOf, spread } from "./sentences";

/** Whether its reason names the sites that it cannot lose. This follows ReasonOfRank in verdicts.cc. */
const isFragile = (choice: Choice, best: Choice) =>
  fatalOf(choice).length > 0 && (choice.as_good || fatalOf(choice).join() !== fatalOf(best).join());

const row = (
  advice: Advice,
  choice: Choice,
  most: number,
  checked: boolean,
  leader: string | undefined,
  click: () => unknown,
) => {
  const leaders = byCost(choice.leaders);
  const [low, high] = [leaders[0], leaders[leaders.length - 1]].map(([, cost]) => (100 * cost) / most);
  const dots = leaders.map(([site, cost]) =>
    html("u", {
      class: checked && site === leader && "leads",
      style: `left:${(100 * cost) / most}%`,
      title: `${ms(cost)} with the leader in ${site}`,
    }),
  );
  return html(
    "button",
    {
      class: "choice",
      role: "radio",
      "aria-checked": String(checked),
      tabindex: checked ? 0 : -1,
      "data-key": choice.name,
      click,
    },
    html(
      "span",
      {},
      html("b", {}, abbreviated(advice, counted(choice).join(", "))),
      " ",
      html("small", { class: isFragile(choice, advice.choices[0]) && "bad" }, abbreviated(advice, choice.reason)),
    ),
    html(
      "span",
      { class: "scale", "aria-hidden": "true" },
      html("i", { style: `left:${low}%;width:${high - low}%` }),
      ...dots,
    ),
    " ",
    html("span", { class: choice.simulated ? "total" : "total estimate" }, spread(choice.leaders, "–")),
  );
};

const RESOURCES: Record<string, string | undefined> = { disks: "disk", processors: "CPU" };

const remarks = ({
  advice: { choices },
  choice: { free_of_charge, dollars_per_million, simulated: confirmed },
}: Placed) => {
  const simulated = choices.filter((choice) => choice.simulated).length;
  const ignored = state.placement?.ignored ?? [];
  return [
    ignored.length > 0 && `These values ignore your cluster's ${list(ignored)}.`,
    free_of_charge.length > 0 &&
      `${capital(list(free_of_charge.map((name) => RESOURCES[name] ?? name)))} time is not modelled.`,
    dollars_per_million !== undefined && `Traffic costs $${dollars_per_million.toFixed(2)} per million writes.`,
    state.confirming || !confirmed
      ? `Estimated by formula. Simulated so far: ${simulated} of ${choices.length}${state.confirming ? " …" : "."}`
      : `Confirmed by simulation${simulated < choices.length ? ` for ${simulated} of ${choices.length} placements. Select another to simulate it` : ""}.`,
  ]
    .filter(Boolean)
    .join(" ");
};

/** What narrows the question, each with a way to take it back. */
const conditions = (advice: Advice, decisions: Decisions) => {
  const { members = 3, with: site, api_servers, topology } = state.placement?.question ?? {};
  renew(
    find("members"),
    [...new Set([3, 5, members])].map((n) =>
      html(
        "button",
        {
          "data-key": n,
          "aria-label": `${n} members`,
          "aria-pressed": String(n === members),
          click: () => n === state.placement?.members.length || decisions.ask({ members: n }),
        },
        String(n),
      ),
    ),
  );
  const chip = (says: string, click: () => unknown) => [
    html("button", { "data-key": says, title: "Remove this constraint", click }, `${abbreviated(advice, says)} ×`),
  ];
  renew(find("conditions"), [
    ...(site ? chip(`A member in ${site}`, () => decisions.ask({ with: undefined })) : []),
    ...(api_servers
      ? chip(`API servers in ${list([...new Set(api_servers)])}`, () => decisions.ask({ api_servers: undefined }))
      : []),
    ...(topology ? chip(`${capital(topology)} etcd`, () => decisions.ask({ topology: undefined })) : []),
  ]);
};

export const showChoices = (decisions: Decisions): void => {
  const leader = (now = placed()) => now?.run && sitesAt(now.run, now.choice, state.now).leader?.name;
  watchSites(
    () => [leader(), state.confirming],
    (now) => {
      const choices = choicesOf(now.advice);
      const most = 1.04 * Math.max(...choices.flatMap(({ leaders }) => byCost(leaders).map(([, cost]) => cost)));
      renew(
        find("list"),
        choices.map((choice) =>
          row(now.advice, choice, most, choice === now.choice, leader(), () => decisions.pick(choice.name)),
        ),
      );
      write(find("remarks"), remarks(now));
      conditions(now.advice, decisions);
    },
  );
  find("list").addEventListener("keydown", (event) => {
    const [step, rows] = [{ ArrowDown: 1, ArrowUp: -1 }[event.key], [...find("list").querySelectorAll("button")]];
    if (!step) return;
    event.preventDefault();
    const next = rows.at((rows.indexOf(event.target as HTMLButtonElement) + step) % rows.length);
    next?.focus();
    next?.click();
  });
};
