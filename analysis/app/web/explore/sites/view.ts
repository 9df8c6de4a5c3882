// SPDX-License-Identifier: GPL-2.0-only
// The Regions view: its parts, its headline and narration, and its buttons.
import { find, html, isNarrow, press, renew, write } from "../../shared/dom";
import type { Menu } from "../map/menu";
import type { Player } from "../core/player";
import type { Session } from "../core/session";
import { state, watch } from "../core/state";
import { shortNames } from "../../shared/map/short-names";
import type { Choice } from "../../shared/run/advice";
import { seconds } from "../../shared/story/words";
import type { Adviser } from "./adviser";
import { showChoices } from "./choices";
import { Decisions, placed, watchSites } from "./decisions";
import { abbreviated } from "./names";
import { ofMoment, ofPlacement, spread } from "./sentences";
import { SiteMap } from "./site-map";
import type { Example } from "./tables";
import { showToType } from "./to-type";

/** What pressing a site's button does: a few words, and details for wide screens. */
const outcomeOf = (decisions: Decisions, choice: Choice, name: string): [string, string?] => {
  const [{ writes_go_on, pause_s, leaders = {} }, cut] = [choice.losses[name], decisions.cutSite()];
  const leader = decisions.nextLeader(choice);
  if (cut) return [cut === name ? "restore power" : "cut instead"];
  if (!writes_go_on) return ["writes stop"];
  if (leader !== name) return ["no failover", leaders[leader] && `, then ${spread({ [leader]: leaders[leader] }, "")}`];
  return ["failover", pause_s ? `, mean outage ${seconds(1000 * pause_s)}` : undefined];
};

/** A button for each site, which cuts or restores its power. */
const showPower = (decisions: Decisions) =>
  watchSites(
    (choice = placed()?.choice) => [decisions.cutSite(), choice && decisions.nextLeader(choice)],
    ({ choice }) => {
      const names = choice.sites.map(({ name }) => name);
      const labels = shortNames(names, isNarrow() || names.length > 3 ? 9 : 16);
      renew(
        find("power"),
        names.map((name) => {
          const [outcome, details] = outcomeOf(decisions, choice, name);
          return html(
            "button",
            {
              class: "cut",
              title: name,
              "data-key": name,
              "aria-pressed": String(decisions.isCut(name)),
              click: () => decisions.switchPower(name),
            },
            labels.get(name),
            " ",
            html(
              "small",
              { class: !decisions.cutSite() && !choice.losses[name].writes_go_on && "bad" },
              outcome,
              html("span", {}, details),
            ),
          );
        }),
      );
    },
  );

/** A cluster that Regions cannot show stays as it is. An example opens as another document. */
const showUnplaced = (session: Session, examples: Example[]) => {
  find("unplaced").append(
    ...examples.map(({ name, title }) =>
      html("button", { class: "framed", "data-key": name, click: () => session.open({ table: name }) }, title),
    ),
  );
  watch(
    () => [state.unplaced],
    () => {
      document.documentElement.classList.toggle("unplaced", state.unplaced !== undefined);
      if (state.unplaced === undefined) return;
      write(find("headline"), "Regions cannot show this cluster.");
      write(
        find("why"),
        `${state.unplaced} It stays as it is in the other tabs. To place members in sites, paste a table of RTTs or open an example.`,
      );
    },
  );
};

export const showSites = (
  session: Session,
  player: Player,
  adviser: Adviser,
  menu: Menu,
  examples: Example[],
): void => {
  const decisions = new Decisions(session, player, adviser);
  showUnplaced(session, examples);
  watchSites(
    () => [state.run, state.now],
    ({ advice, choice, run }) => {
      const said = run ? ofMoment(advice, choice, run, state.now) : ofPlacement(advice, choice);
      for (const [i, id] of ["headline", "why", "says"].entries()) write(find(id), abbreviated(advice, said[i] ?? ""));
    },
  );
  watchSites(
    () => [],
    ({ advice: { table, third_site } }) => {
      write(
        find("description"),
        examples.find(({ question }) => question.table === state.placement?.question.table)?.title ?? "Your RTTs",
      );
      find("third").hidden = !third_site;
      find("doubts").hidden = table.warnings.length === 0;
    },
  );
  addEventListener("beforeprint", () => placed() && player.go(0)); // on paper the headline is the decision
  showChoices(decisions);
  showPower(decisions);
  new SiteMap(decisions, menu);
  showToType();
  press("play", () => decisions.cutIfCalm());
  press("to-sizes", () => decisions.compareSizes());
  press("third", () => decisions.addThird());
  press("to-type", () => {
    find("take").scrollIntoView();
    find("take").focus({ preventScroll: true });
  });
  press("to-write", async () => {
    await session.go({ view: "cluster", at: 0 });
    find("next").focus({ preventScroll: true });
  });
};
