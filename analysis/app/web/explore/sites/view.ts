// SPDX-License-Identifier: GPL-2.0-only
// The view "Where do my members go?": its parts, its words for the moment, and the ways to it and from it.
import { find, html, press, renew, write } from "../../shared/dom";
import type { Menu } from "../map/menu";
import type { Player } from "../core/player";
import type { Session } from "../core/session";
import { state } from "../core/state";
import { seconds } from "../../shared/story/words";
import type { Adviser } from "./adviser";
import { showChoices } from "./choices";
import { Decisions, placed, watchSites } from "./decisions";
import { showOwnTable } from "./own-table";
import { ofMoment, ofPlacement, spread } from "./sentences";
import { SiteMap } from "./site-map";
import type { Example } from "./tables";
import { showToType } from "./to-type";

/** A button for each site, with what its loss does. */
const showPower = (decisions: Decisions) =>
  watchSites(
    () => placed()?.choice.sites.map(({ name }) => decisions.isCut(name)) ?? [],
    ({ choice }) =>
      renew(
        find("power"),
        choice.sites.map(({ name, members }) => {
          const [{ writes_go_on, pause_s, leaders }, isCut] = [choice.losses[name], decisions.isCut(name)];
          const outcome = isCut
            ? ["power back"]
            : !writes_go_on
              ? ["writes stop"]
              : [
                  pause_s && members.length > 0 ? seconds(1000 * pause_s) : "go on",
                  html("span", {}, `, then ${spread(leaders, " or ", " to ")}`),
                ];
          return html(
            "button",
            {
              class: "cut",
              title: name,
              "data-key": name,
              "aria-pressed": String(isCut),
              click: () => decisions.switchPower(name),
            },
            name,
            " ",
            html("small", { class: !isCut && !writes_go_on && "bad" }, ...outcome),
          );
        }),
      ),
  );

export const showSites = (
  session: Session,
  player: Player,
  adviser: Adviser,
  menu: Menu,
  examples: Example[],
): void => {
  const decisions = new Decisions(session, player);
  watchSites(
    () => [state.run, state.now],
    ({ advice, choice, run }) => {
      const said = run ? ofMoment(advice, choice, run, state.now) : ofPlacement(advice, choice);
      for (const [i, id] of ["headline", "why", "says"].entries()) write(find(id), said[i] ?? "");
    },
  );
  watchSites(
    () => [],
    ({ advice: { table, third_site } }) => {
      write(
        find("description"),
        examples.find(({ question }) => question.table === state.situation.sites?.table)?.title ?? "Your table",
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
  showOwnTable(adviser, decisions, examples);
  press("play", () => decisions.cutIfCalm());
  press("third", () => decisions.addThird());
  press("to-type", () => {
    find("take").scrollIntoView();
    find("take").focus({ preventScroll: true });
  });
  press("to-write", async () => {
    await decisions.open({ view: undefined });
    find("next").focus({ preventScroll: true });
    player.goOn();
  });
};
