// SPDX-License-Identifier: GPL-2.0-only
// The tabs of the header. Each opens what its view showed last. Until the user changes something there, it follows the
// cluster of the tab in which they last did.
import { find, html, press, set } from "../../shared/dom";
import { comparing } from "../compare/pair/pairs";
import type { Player } from "../core/player";
import type { Session } from "../core/session";
import { complain, state, watch } from "../core/state";
import { type Situation, type View, viewOf } from "../link/situation";
import type { Handover } from "./handover";

const TITLES: Record<View, string> = { cluster: "Cluster", compare: "Compare", sites: "Regions", learn: "Learn" };

const tabOf = (situation: Situation): View =>
  ["lab", "lesson", "story", "topic", "lecture"].some((key) => situation[key]) ? "learn" : viewOf(situation);

/** What a view shows, without how it shows that. */
const subjectOf = (situation: Situation) => {
  const { scenario, compare, sites, choice } = situation;
  const subjects = { cluster: scenario, compare: [compare?.A, compare?.B], sites: [sites, choice], learn: "" };
  return JSON.stringify(subjects[viewOf(situation)]);
};

export class Tabs {
  /** What each tab opens. Learn always opens the catalogue. */
  readonly last: Record<View, Situation> = {
    cluster: { view: "messages" },
    compare: { view: "compare" },
    sites: { view: "sites" },
    learn: { view: "learn" },
  };

  constructor(session: Session, player: Player, handover: Handover) {
    const opened = new Map<View, string>([["compare", subjectOf({ view: "compare" })]]); // what each tab showed last
    let [source, opening]: (View | undefined)[] = [];
    const isOwn = new Set<View>();
    const open = async (view: View) => {
      if (view === tabOf(state.situation) && view !== "learn") return;
      const follows =
        source &&
        view !== "learn" &&
        !isOwn.has(view) &&
        (await handover(this.last[source], view).catch(() => undefined));
      opening = view;
      await session.open(follows || this.last[view]);
      if (view === "cluster" && !state.situation.at) player.goOn();
    };
    press("to-sizes", () => handover(state.situation, "compare").then((pair) => pair && session.open(pair), complain));
    const views = Object.keys(TITLES) as View[];
    const buttons = views.map((view) => html("button", { "data-key": view, click: () => open(view) }, TITLES[view]));
    find("tabs").append(...buttons);
    watch(
      () => [state.situation],
      () => {
        const { situation } = state;
        if (!situation.view && situation.scenario === undefined) return; // nothing has been opened yet
        const [root, tab] = [document.documentElement, tabOf(situation)];
        root.dataset.view = viewOf(situation);
        root.classList.toggle("sites", viewOf(situation) === "sites");
        for (const [i, button] of buttons.entries()) set(button, { "aria-current": views[i] === tab && "page" });
        if (tab === "learn") return;
        if (opening !== tab && opened.get(tab) !== subjectOf(situation)) {
          // New RTTs describe another cluster.
          if (tab === "sites" && situation.sites?.table !== this.last.sites.sites?.table) isOwn.clear();
          source = tab;
          isOwn.add(tab);
        }
        if (opening === tab) opening = undefined;
        opened.set(tab, subjectOf(situation));
        // A run that is opened from a review must not replace the sides of that review.
        if (situation.compare?.failures) isOwn.add("compare");
        // A side that is open in the cluster view returns to its comparison with the edits.
        if (situation.side) {
          this.last.compare = comparing(situation);
          isOwn.add("compare");
        }
        this.last[tab] = { ...situation, ...(tab === "cluster" && { side: undefined, compare: undefined }) };
      },
    );
  }
}
