// SPDX-License-Identifier: GPL-2.0-only
// The tabs of the header. Each opens what its view showed last.
import { find, html, set } from "../../shared/dom";
import { comparing } from "../compare/pair/pairs";
import type { Player } from "../core/player";
import type { Session } from "../core/session";
import { state, watch } from "../core/state";
import { type Situation, type View, viewOf } from "../link/situation";

const TITLES: Record<View, string> = { cluster: "Cluster", compare: "Compare", sites: "Regions", learn: "Learn" };

const tabOf = (situation: Situation): View =>
  ["lab", "lesson", "story", "topic", "lecture"].some((key) => situation[key]) ? "learn" : viewOf(situation);

export class Tabs {
  /** What each tab opens. Learn always opens the catalogue. */
  readonly last: Record<View, Situation> = {
    cluster: { view: "messages" },
    compare: { view: "compare" },
    sites: { view: "sites" },
    learn: { view: "learn" },
  };

  constructor(session: Session, player: Player) {
    const open = async (view: View) => {
      if (view === tabOf(state.situation) && view !== "learn") return;
      await session.open(this.last[view]);
      if (view === "cluster" && !state.situation.at) player.goOn();
    };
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
        // A side that is open in the cluster view returns to its comparison with the edits.
        if (situation.side) this.last.compare = comparing(situation);
        this.last[tab] = { ...situation, ...(tab === "cluster" && { side: undefined, compare: undefined }) };
      },
    );
  }
}
