// SPDX-License-Identifier: GPL-2.0-only
// All that the page shows, in one place. Parts draw it; session.ts, simulation.ts and player.ts change most of it.
import type { Task } from "./task";
import { playsRun, type Route } from "../document/route";
import type { Work } from "../document/work";
import type { Places } from "../../shared/map/places";
import type { Cluster } from "../../shared/run/cluster";
import type { Operation, Run } from "../../shared/run/run";
import type { Advice, Placement } from "../../shared/run/advice";
import type { Step } from "../../shared/story/step";

export interface State {
  key: string; // of the document; empty until one is open
  work: Work;
  route: Route;
  canUndo: boolean;
  canRedo: boolean;
  lab?: Task; // the route's
  run?: Run & { scenario: string }; // of the cluster, or still of the one before it
  steps: Step[];
  places: Places; // of all nodes of that run
  draft?: Cluster; // while a node is dragged
  placement?: Placement; // of the cluster, in Regions
  unplaced?: string; // or why it has none
  advice?: Advice; // for the placement's question
  confirming: boolean; // its simulation goes on
  now: number; // the moment on screen
  playing: boolean;
  busy: boolean; // the run is not yet that of the cluster
  progress: string; // of a simulation that takes long
  trouble: string;
  operation?: Operation; // of the headline, if the reader chose one
  client?: string; // of the bars, likewise
  size: number; // counts the changes of the page's size
}

/** The state once there is a run. */
export type Shown = Readonly<State> & { run: Run };

const current: State = {
  key: "",
  work: { scenario: "" },
  route: { view: "cluster" },
  canUndo: false,
  canRedo: false,
  steps: [],
  places: {},
  confirming: false,
  now: 0,
  playing: false,
  busy: true,
  progress: "",
  trouble: "",
  size: 0,
};
export const state: Readonly<State> = current;

const watchers: (() => void)[] = [];
let due = false;

export const update = (change: Partial<State>): void => {
  Object.assign(current, change);
  if (due) return;
  due = true;
  queueMicrotask(() => {
    due = false;
    for (const watcher of watchers) watcher();
  });
};

/** Calls `draw` whenever one of the things has changed that `of` lists. So a frame redraws only what moves. */
export const watch = (of: () => unknown[], draw: () => void): void => {
  let before: unknown[] | undefined;
  watchers.push(() => {
    const now = of();
    if (before?.length === now.length && now.every((each, i) => each === before?.[i])) return;
    before = now;
    draw();
  });
};

/** The same for parts that show a run. A new run and a new size count as changes. */
export const watchRun = (of: (shown: Shown) => unknown[], draw: (shown: Shown) => void): void => {
  const isShown = () => state.run && playsRun(state.route) && state.unplaced === undefined;
  watch(
    () => (isShown() ? [state.run, state.size, ...of(state as Shown)] : []),
    () => isShown() && draw(state as Shown),
  );
};

/** The same for parts that the view of sites does not have. */
export const watchCluster = (of: (shown: Shown) => unknown[], draw: (shown: Shown) => void): void =>
  watchRun(
    (shown) => (shown.route.view === "sites" ? [] : [true, ...of(shown)]),
    (shown) => shown.route.view === "sites" || draw(shown),
  );

export const complain = (error: Error): void => {
  if (error.name !== "AbortError") update({ trouble: error.message });
};
