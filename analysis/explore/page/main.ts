// SPDX-License-Identifier: GPL-2.0-only
// Puts the page together.
import { find } from "./dom";
import { startEngines } from "./engine/engines";
import { type Listed, showLessons } from "./lessons/panel";
import { ClusterMap } from "./map/map";
import { showAnswer } from "./parts/answer";
import { showControls } from "./parts/controls";
import { showHeader } from "./parts/header";
import { showLogs } from "./parts/logs";
import { showSettings } from "./parts/settings";
import { showTimeLine } from "./parts/time-line";
import { Player } from "./player";
import { Session } from "./session";
import { state, update } from "./state";

const start: { scenario: string; program?: boolean; engine?: boolean } = JSON.parse(find("start").textContent ?? "");
const given: { first: string; labs: Listed[] } = JSON.parse(find("given").textContent ?? "");

const ask = startEngines(start.program, start.engine);
const session = new Session(ask, start.scenario, given.first);
const player = new Player(session);

showHeader(session);
showAnswer(session);
showLogs();
showControls(player);
showTimeLine(session, player);
new ClusterMap(session, player);
showLessons(session, player, ask, given.labs);
showSettings(session);
new ResizeObserver(() => requestAnimationFrame(() => update({ size: state.size + 1 }))).observe(find("map"));
player.goOn();

Object.assign(window, { etcdlab: { ask, state, session, player } }); // for the browser's console, and for tests
