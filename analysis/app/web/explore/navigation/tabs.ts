// SPDX-License-Identifier: GPL-2.0-only
// The tabs of the header. They are views of one document, so switching changes nothing in it.
import { find, html, set } from "../../shared/dom";
import { isLesson, type View } from "../document/route";
import type { Session } from "../core/session";
import { state, watch } from "../core/state";

const TITLES: Record<View, string> = { cluster: "Cluster", compare: "Compare", sites: "Regions", learn: "Learn" };

/** Lessons belong to Learn. On the page of an assigned lab, that lab is the user's own work. */
const currentTab = (): View => (isLesson(state.route) && !state.lab?.hand_in ? "learn" : state.route.view);

export const showTabs = (session: Session): void => {
  const open = (view: View) => {
    if (view === "learn" || currentTab() === "learn") session.open({ view });
    else if (view !== currentTab()) session.go({ view });
  };
  const views = Object.keys(TITLES) as View[];
  const buttons = views.map((view) => html("button", { "data-key": view, click: () => open(view) }, TITLES[view]));
  find("tabs").append(...buttons);
  watch(
    () => [state.key, state.route.view, currentTab()],
    () => {
      if (!state.key) return;
      const [root, { view }, focused] = [document.documentElement, state.route, document.activeElement];
      root.dataset.view = view;
      root.classList.toggle("sites", view === "sites");
      for (const [i, button] of buttons.entries()) set(button, { "aria-current": views[i] === currentTab() && "page" });
      // A button that leads to another view disappears with its own.
      if (focused?.getClientRects().length === 0 && view !== "learn")
        find(view === "compare" ? "compared" : "headline").focus({ preventScroll: true });
    },
  );
};
