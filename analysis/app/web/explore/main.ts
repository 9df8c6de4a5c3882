// SPDX-License-Identifier: GPL-2.0-only
// Puts the page together.
import { find } from "../shared/dom";
import { hatching } from "../shared/look/charts";
import { CompareView } from "./compare/view";
import { Player } from "./core/player";
import { Session } from "./core/session";
import { state, update } from "./core/state";
import { Works } from "./document/works";
import { startEngines } from "./engine/engines";
import type { Course } from "./lessons/course";
import { Labs } from "./lessons/labs";
import { showLessons } from "./lessons/panel";
import { signIn } from "./lessons/sign-in";
import type { Task } from "./core/task";
import { type Given, LinkOpener } from "./navigation/opener";
import { ClusterMap } from "./map/map";
import { Menu } from "./map/menu";
import { showEvidence } from "./navigation/evidence";
import { Gallery } from "./navigation/gallery";
import { takePasted } from "./navigation/pasted";
import { showSave } from "./navigation/save";
import { showTabs } from "./navigation/tabs";
import { showAnswer } from "./parts/answer";
import { showControls } from "./parts/controls";
import { showHeader } from "./parts/header";
import { showLines } from "./parts/lines";
import { showLogs } from "./parts/logs";
import { showSettings } from "./parts/settings";
import { showSummary } from "./parts/summary";
import { showTimeLine } from "./parts/time-line";
import { Adviser } from "./sites/adviser";
import { showOwnTable } from "./sites/own-table";
import { examplesOf } from "./sites/tables";
import { showSites } from "./sites/view";

const stored: Given["start"] & { program?: boolean; engine?: boolean; task?: Task } = JSON.parse(
  find("start").textContent ?? "",
);
const given: Course & { first: string; tables: Record<string, string> } = JSON.parse(find("given").textContent ?? "");

const ask = startEngines(stored.program, stored.engine);

const show = (task?: Task) => {
  const start = { scenario: task?.scenario ?? stored.scenario, sites: stored.sites };
  const course = { ...given, task };
  const tables = examplesOf(given.tables);
  const adviser = new Adviser(ask);
  const labs = new Labs(ask, course);
  const works = new Works(JSON.stringify(start));
  const opener = new LinkOpener(ask, adviser, labs, works, { start, first: given.first, tables, course });
  const session = new Session(ask, works, opener, async (work, route) => ({
    lab: route.lab ? await labs.task(route.lab) : undefined,
    ...(await adviser.place(work, route)),
  }));
  const player = new Player(session);
  const menu = new Menu(find("menu"));

  find("screen").before(hatching());
  showTabs(session);
  const gallery = new Gallery(session, ask, works);
  const compare = new CompareView(session, ask, menu, (take) => gallery.pick(take));
  showSave(session, ask, menu, compare);
  showHeader(session);
  showAnswer(session);
  showSummary(compare.simulations);
  showLines(session);
  showLogs();
  showControls(player);
  showSites(session, player, adviser, menu, tables);
  takePasted(ask, session, showOwnTable(session, adviser, tables), showEvidence(ask, session));
  showTimeLine(session, player);
  new ClusterMap(session, player, menu);
  showLessons(session, course);
  showSettings(session);
  const sizes = new ResizeObserver(() => requestAnimationFrame(() => update({ size: state.size + 1 })));
  for (const map of document.querySelectorAll(".map")) sizes.observe(map);

  Object.assign(window, { etcdlab: { ask, state, session, player } }); // for the browser's console, and for tests
};

if (stored.task?.variants) signIn(ask, stored.task).then(show);
else show(stored.task);
