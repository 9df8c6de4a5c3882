// SPDX-License-Identifier: GPL-2.0-only
// All that people do goes through here, one thing at a time: going somewhere, editing the document, and Undo. The
// document is saved, then shown, and then its cluster is simulated.
import { isStill } from "../../shared/dom";
import type { Change } from "../../shared/run/cluster";
import { withEditedCluster } from "../document/pairs";
import type { Ask } from "../engine/engines";
import { Address, addressOf, type Entry } from "../link/address";
import { fromLink, type Link } from "../link/link";
import { playsRun, type Route } from "../document/route";
import { Simulation } from "./simulation";
import { complain, type State, state, update, watch } from "./state";
import { onSavedElsewhere } from "../document/storage";
import type { Work } from "../document/work";
import { isOwnKey, type Snapshot, type Works } from "../document/works";

export interface Opened {
  route: Route;
  key: string;
}

export interface Opener {
  /** Finds or makes the document of a link. @param home the one for a link that names only a tab */
  open(link: Link, home?: string): Promise<Opened>;
  /** What this page begins with. */
  start(): Link;
}

/** What a view needs of the engine before it can show a document. */
export type Derive = (work: Work, route: Route) => Promise<Partial<State>>;

/** The playback time goes into the address when it has rested for this long, in ms. */
const REST_MS = 500;

/** A lab waits for its student, and a lecture for its speaker. */
const playsByItself = ({ view, lab, lecture, present }: Route) =>
  view === "cluster" && !lab && !lecture && !present && !isStill();

export class Session {
  readonly simulation: Simulation;
  private readonly address: Address;
  private home?: string; // see Entry
  private turn: Promise<unknown> = Promise.resolve();
  private waiting = 0;

  constructor(
    engine: Ask,
    private readonly works: Works,
    private readonly opener: Opener,
    private readonly derive: Derive,
  ) {
    this.simulation = new Simulation(
      engine,
      () => this.waiting > 0,
      () => this.tellBusy(),
    );
    this.address = new Address((link, entry) => this.inTurn(() => this.arrive(link, entry)));
    onSavedElsewhere((key) => key === state.key && this.inTurn(() => this.adopt()));
    let resting: number | undefined;
    watch(
      () => [state.playing || state.now],
      () => {
        clearTimeout(resting);
        if (!state.playing && state.run) resting = setTimeout(() => state.busy || this.keepMoment(), REST_MS);
      },
    );
  }

  /** Goes to what a link holds. Like the methods below, it returns whether it did, when the new run is there. */
  open(link: Link): Promise<boolean> {
    return this.act(async () => this.leaveFor(await this.opener.open(link, this.home), link.at === undefined));
  }

  /** Goes to a new document of the user's own input. No link or example has that, so it is saved before any edit. */
  take(input: Link): Promise<boolean> {
    return this.act(async () => {
      const opened = await this.opener.open(input, this.home);
      const saved = this.works.read(opened.key);
      if (saved) this.works.put(opened.key, saved, true);
      await this.leaveFor(opened, true);
    });
  }

  /** Goes to one of the user's saved documents. */
  resume(key: string): Promise<boolean> {
    return this.act(async () => this.leaveFor(await this.opener.open({}, key), true));
  }

  /** Goes to a new document, which is the one that this page begins with. */
  restart(): Promise<boolean> {
    return this.open({ ...this.opener.start(), view: "cluster" });
  }

  /** Goes to another view of the same document. */
  go(to: Partial<Route>): Promise<boolean> {
    return this.act(() => {
      const route = this.route(to);
      return this.leaveFor({ key: state.key, route }, !route.at);
    });
  }

  /** Changes the document, with a step for Undo. @param to where the result is shown, if not here */
  edit(next: (work: Work) => Work | Promise<Work>, to: Partial<Route> = {}): Promise<boolean> {
    return this.act(async () => {
      const before = this.snapshot();
      const work = await next(before.work);
      const route = this.route(to);
      if (JSON.stringify(work) !== JSON.stringify(before.work)) {
        this.works.remember(state.key, before);
        this.works.put(state.key, { work, view: route.view }, true);
      }
      await (route.view === before.view
        ? this.stay(route, "at" in to)
        : this.leaveFor({ key: state.key, route }, true));
    });
  }

  /** An edit in which the engine changes the cluster. */
  change(changes: Change[], more: Partial<Work> = {}, to?: Partial<Route>): Promise<boolean> {
    return this.edit(
      async (work) => withEditedCluster({ ...work, ...more }, await this.simulation.changed(work.scenario, changes)),
      to,
    );
  }

  /** Changes how the document is shown, without a step for Undo. */
  note(next: (work: Work) => Work): Promise<boolean> {
    return this.act(() => {
      const { work, view } = this.snapshot();
      this.works.put(state.key, { work: next(work), view });
      return this.stay(this.route());
    });
  }

  /** Undo and Redo show the view and the moment in which the document looked like that. */
  step(direction: "undo" | "redo"): Promise<boolean> {
    return this.act(async () => {
      const reached = this.works.step(state.key, direction, this.snapshot());
      if (!reached) return;
      update({ playing: false });
      await this.stay(this.route({ view: reached.view, at: reached.at }), true);
    });
  }

  /** Simulates likely changes while somebody reads a menu. The change itself waits for that, and reports any error. */
  prepare(changes: Change[]): void {
    this.turn = this.turn.then(() => this.simulation.prepare(changes)).catch(() => undefined);
  }

  /** Waits for the edits that have been asked for. */
  async link(): Promise<string> {
    await this.turn;
    this.keepMoment();
    return addressOf(state.route, state.work);
  }

  /** Waits for the edits that have been asked for, and for their run. */
  async settled(): Promise<void> {
    while (state.busy) await Promise.all([this.turn, this.simulation.running]);
  }

  private route(to: Partial<Route> = {}): Route {
    return { ...state.route, at: state.now || undefined, ...to };
  }

  private snapshot(): Snapshot {
    const { view, at } = this.route();
    return { work: this.works.read(state.key)?.work ?? state.work, view, at };
  }

  private entry(): Entry {
    return { route: state.route, key: state.key, home: this.home };
  }

  private keepMoment() {
    if (state.route.at === this.route().at) return;
    update({ route: this.route() });
    this.address.replace(this.entry(), state.work);
  }

  /** What another browser tab has changed is a step for Undo here too, so that one step never takes back two edits. */
  private adopt() {
    const saved = this.snapshot();
    if (JSON.stringify(saved.work) !== JSON.stringify(state.work))
      this.works.remember(state.key, { ...saved, work: state.work });
    return this.stay(this.route());
  }

  /** A lab's entry does not choose the document, because another student may have signed in since. */
  private async arrive(text: string, entry?: Entry) {
    update({ trouble: "" });
    this.home = entry ? entry.home : this.home;
    const reopen = async (): Promise<[Opened, at?: number]> => {
      if (entry && !entry.route.lab && this.works.read(entry.key)) return [entry, entry.route.at];
      const link = entry?.route.lab ? entry.route : await fromLink(text);
      return [await this.opener.open(link, this.home), link.at];
    };
    const [opened, at] = await reopen().catch(async (error): Promise<[Opened]> => {
      complain(error);
      return [await this.opener.open({}, this.home)];
    });
    await this.show(opened, { now: opened.route.at ?? 0, playing: at === undefined && playsByItself(opened.route) });
    // The address of the page itself stays as it is, so that a bookmark continues with the latest work.
    this.address.replace(this.entry(), text && (entry || opened.route.lab) ? state.work : undefined);
  }

  private async leaveFor(opened: Opened, mayPlay: boolean) {
    this.keepMoment();
    await this.show(opened, { now: opened.route.at ?? 0, playing: mayPlay && playsByItself(opened.route) });
    this.address.push(this.entry(), state.work);
  }

  /** @param movesTime whether the playback time becomes the route's */
  private async stay(route: Route, movesTime = false) {
    await this.show({ key: state.key, route }, movesTime ? { now: route.at ?? 0 } : {});
    this.address.replace(this.entry(), state.work);
  }

  private async show({ key, route }: Opened, playback: Partial<State>) {
    const work = this.works.read(key)?.work ?? state.work;
    const derived = await this.derive(work, route);
    const { undo, redo } = this.works.historyOf(key);
    if (isOwnKey(key)) this.home = key;
    else if (derived.lab?.hand_in) this.home = undefined; // an assigned lab is its page's home
    update({ key, route, work, canUndo: undo.length > 0, canRedo: redo.length > 0, ...derived, ...playback });
    if (!playsRun(route)) update({ playing: false });
    this.simulation.follow();
  }

  private async act(task: () => Promise<void>): Promise<boolean> {
    update({ trouble: "" });
    const done = await this.inTurn(task);
    if (!done && state.run) this.simulation.follow(); // a node that was dragged returns
    await this.simulation.running;
    return done;
  }

  private inTurn(task: () => Promise<void>): Promise<boolean> {
    ++this.waiting;
    this.tellBusy();
    const done = this.turn
      .then(task)
      .then(
        () => true,
        (error) => {
          complain(error);
          return false;
        },
      )
      .finally(() => {
        --this.waiting;
        this.tellBusy();
      });
    this.turn = done;
    return done;
  }

  private tellBusy() {
    update({ busy: this.waiting > 0 || this.simulation.running !== undefined });
  }
}
