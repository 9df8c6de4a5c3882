// SPDX-License-Identifier: GPL-2.0-only
// From what people do to what the page shows: a change makes a scenario, that goes into the address, and the address is
// simulated.
import type { Ask } from "../engine/engines";
import { type Address, keepInAddress } from "../link/address";
import { playsRun, type Situation } from "../link/situation";
import { placesOf } from "../../shared/map/places";
import type { Change, Cluster } from "../../shared/run/cluster";
import type { Told } from "../../shared/run/history";
import { courseOf } from "../../shared/run/run";
import { complain, state, update, watch, watchRun } from "./state";
import { storyOf } from "../../shared/story/story";

/** Adds the scenario to a situation that names none. @param resumes whether a lab continues with its checked cluster */
export type Complete = (situation: Situation, resumes?: boolean) => Promise<Situation>;

type Progress = Partial<Told> & { ended: number; total: number };

/** Only a run with so few requests is simulated on a guess: a change has to wait for it. */
const FEW_REQUESTS = 100;

export class Session {
  private readonly address: Address;
  private questions = new AbortController(); // they end with the scenario that they are about, and with Stop
  private turn: Promise<unknown> = Promise.resolve(); // changes wait for each other
  private waiting = 0; // changes
  private simulation?: Promise<void>;
  private asked?: string; // the scenario that was simulated last, unless that failed
  private from = 0; // and from when its messages were asked for
  private prepared?: { scenario: string; told: Told };
  private drafted?: Change[];
  private drafting = false;

  constructor(
    private readonly engine: Ask,
    private readonly complete: Complete,
  ) {
    this.address = keepInAddress((trouble = "") => {
      const situation = this.address.now();
      update({
        trouble,
        now: situation.at ?? 0,
        ...(situation.at || situation.lecture || situation.present ? { playing: false } : {}),
      });
      this.inTurn(async () => {
        const whole = await complete(situation, true).catch((error) => {
          complain(error);
          return complete({});
        });
        if (whole.view === "sites") update({ playing: false });
        if (situation === this.address.now()) this.show(whole);
      });
    });
    let resting: number | undefined;
    watch(
      () => [state.playing || state.now],
      () => {
        clearTimeout(resting);
        if (!state.playing && state.run) resting = setTimeout(() => state.busy || this.keepMoment(), 500);
      },
    );
    // Of a long run the engine tells the messages for a part of the time.
    watchRun(
      ({ now, busy }) => [now, busy],
      ({ run: { history }, now, busy }) => {
        const [begin, end] = history.window;
        // who goes back may go further
        const from = Math.max(0, Math.floor(now < begin ? now - (end - begin) / 3 : now));
        if ((now < begin || now > end) && from !== this.from && !busy && this.asked && !this.questions.signal.aborted)
          this.simulate(from);
      },
    );
  }

  /** Asks about the scenario on screen. */
  async ask<Answer>(what: string, question: object = {}, onPartial?: (known: Progress) => void): Promise<Answer> {
    if (this.questions.signal.aborted) this.questions = new AbortController();
    const { signal } = this.questions;
    const tell = (known: Progress) => {
      update({ progress: `${known.ended}${known.total > 0 ? ` of ${known.total}` : ""} requests` });
      onPartial?.(known);
    };
    try {
      return await this.engine<Answer, Progress>(
        what,
        { scenario: state.situation.scenario, ...question },
        { signal, onPartial: tell },
      );
    } finally {
      if (!signal.aborted) update({ progress: "" });
    }
  }

  /** Lets the engine change the scenario. @returns whether it did, when the new run is there */
  async change(changes: Change[], more: Situation = {}): Promise<boolean> {
    this.drafted = undefined;
    update({ trouble: "" });
    const done = await this.inTurn(async () =>
      this.become({ ...state.situation, ...more, scenario: await this.changed(changes) }),
    );
    if (!done && this.asked) this.show(state.situation);
    await this.simulation;
    return done;
  }

  /** Simulates changes that are likely to be asked for next, while somebody reads a menu. */
  prepare(changes: Change[]): void {
    if (state.busy || !state.run || state.run.history.requests.length > FEW_REQUESTS) return;
    this.turn = this.turn
      .then(async () => {
        const scenario = await this.changed(changes);
        this.prepared = {
          scenario,
          told: await this.engine<Told>("history", { scenario }, { signal: AbortSignal.timeout(1000) }),
        };
      })
      .catch(() => undefined); // the change itself will say why
  }

  /** Shows what changes would cost, without making them. Of those that come meanwhile only the last is worked out. */
  async draft(changes: Change[]): Promise<void> {
    this.drafted = changes;
    if (this.drafting) return;
    this.drafting = true;
    const draft = await this.changed(changes)
      .then((scenario) => this.engine<Cluster>("cluster", { scenario, conditions: state.run?.conditions }))
      .catch(() => undefined); // the change itself will say why
    this.drafting = false;
    if (!this.drafted) return;
    update({ draft });
    if (this.drafted !== changes) this.draft(this.drafted);
  }

  /** Begins with another situation, at the time that it names. */
  async open(situation: Situation): Promise<void> {
    update({ trouble: "" });
    await this.inTurn(async () => {
      const whole = await this.complete(situation);
      this.become(whole, whole.at ?? 0);
    });
    await this.simulation;
  }

  /** Changes what is not the scenario, without a step for Undo. */
  note(more: Situation): void {
    update({ situation: { ...state.situation, ...more } });
    this.address.amend(state.situation);
  }

  link(): Promise<string> {
    this.keepMoment();
    return this.address.link();
  }

  stop(): void {
    this.questions.abort();
    update({ progress: "" });
  }

  private keepMoment() {
    this.note({ at: state.now || undefined });
  }

  private async changed(changes: Change[]): Promise<string> {
    return (await this.engine<{ scenario: string }>("change", { scenario: state.situation.scenario, changes }))
      .scenario;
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
    update({ busy: this.waiting > 0 || this.simulation !== undefined });
  }

  private become(situation: Situation, now = state.now) {
    this.keepMoment(); // Undo comes back to it
    this.address.become({ ...situation, at: now || undefined });
    update({ now });
    this.show(this.address.now());
  }

  private show(situation: Situation) {
    update({ situation, canUndo: this.address.canGoBack() });
    if (!playsRun(situation)) update({ playing: false });
    else if (situation.scenario !== this.asked || this.questions.signal.aborted) {
      this.stop();
      this.questions = new AbortController();
      this.simulate(state.now >= this.from ? this.from : 0);
    } else if (state.run && !this.simulation)
      update({ draft: undefined, places: placesOf(state.run.cluster, situation.places) });
  }

  private async historyOf(scenario: string | undefined, from: number, soFar: (told: Told) => void): Promise<Told> {
    if (this.prepared && this.prepared.scenario === scenario && from === 0) return this.prepared.told;
    return this.ask<Told>(
      "history",
      { from },
      (known) => known.history && known.history.until >= state.now && soFar(known as Told),
    );
  }

  private simulate(from: number) {
    const { scenario } = state.situation;
    [this.asked, this.from] = [scenario, from];
    let taken = 0;
    const take = async (told: Told, whole: boolean) => {
      const [own, course] = [++taken, courseOf(told)];
      const cluster = await this.engine<Cluster>("cluster", { scenario, conditions: course.conditions });
      if (own !== taken || this.asked !== scenario) return;
      const run = { ...course, cluster };
      // A node that is on its way to another place stays there.
      const places = placesOf(cluster, this.drafted || this.waiting > 0 ? state.places : state.situation.places);
      update({
        run,
        steps: storyOf(run),
        draft: undefined,
        places,
        now: whole ? Math.min(state.now, told.history.until) : state.now,
      });
    };
    const fail = (error: Error) => {
      if (error.name === "AbortError" || this.asked !== scenario) return;
      this.asked = undefined;
      // the old run is not this scenario's
      update({ trouble: error.message, run: undefined, steps: [], playing: false });
    };
    const simulation = this.historyOf(scenario, from, (told) => take(told, false).catch(complain))
      .then((told) => take(told, true))
      .catch(fail)
      .finally(() => {
        if (this.simulation === simulation) this.simulation = undefined;
        this.tellBusy();
      });
    this.simulation = simulation;
    this.tellBusy();
  }
}
