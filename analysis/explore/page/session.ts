// SPDX-License-Identifier: GPL-2.0-only
// From what people do to what the page shows: a change makes a scenario, that goes into the address, and the address is simulated.
import type { Ask } from "./engine/engines";
import { STORIES } from "./lessons/stories";
import { type Address, keepInAddress } from "./link/address";
import type { Situation } from "./link/situation";
import { placesOf } from "./map/places";
import type { Change, Cluster } from "./run/cluster";
import type { Told } from "./run/history";
import { courseOf } from "./run/run";
import { complain, state, update, watch, watchRun } from "./state";
import { storyOf } from "./story/story";

type Progress = Partial<Told> & { ended: number; total: number };

export class Session {
  private readonly address: Address;
  private questions = new AbortController(); // they end with the scenario that they are about, and with Stop
  private turn: Promise<unknown> = Promise.resolve(); // changes wait for each other
  private waiting = 0; // changes
  private simulation?: Promise<void>;
  private asked?: string; // the scenario that was simulated last
  private drafted?: Change[];
  private drafting = false;

  /** @param first the scenario of lessons and stories */
  constructor(private readonly engine: Ask, readonly start: string, private readonly first: string) {
    this.address = keepInAddress((trouble = "") => {
      const situation = this.address.now();
      update({ trouble, now: situation.at ?? 0, ...(situation.at ? { playing: false } : {}) });
      this.inTurn(async () => {
        const scenario = await this.scenarioOf(situation).catch((error) => { complain(error); return start; });
        if (situation === this.address.now()) this.show({ ...situation, scenario });
      });
    });
    let resting: number | undefined;
    watch(() => [state.playing || state.now], () => {
      clearTimeout(resting);
      if (!state.playing && state.run) resting = setTimeout(() => state.busy || this.keepMoment(), 500);
    });
    // Of a long run the engine tells the messages for a part of the time.
    watchRun(({ now, busy }) => [now, busy], ({ run: { history }, now, busy, trouble }) => {
      const outside = now < history.window[0] || now > history.window[1];
      if (outside && !busy && !trouble && !this.questions.signal.aborted) this.simulate(now);
    });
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
      return await this.engine<Answer, Progress>(what, { scenario: state.situation.scenario, ...question }, { signal, onPartial: tell });
    } finally {
      if (!signal.aborted) update({ progress: "" });
    }
  }

  /** Lets the engine change the scenario. @returns whether it did, when the new run is there */
  async change(changes: Change[], more: Situation = {}): Promise<boolean> {
    this.drafted = undefined;
    update({ trouble: "" });
    const done = await this.inTurn(async () => this.become({ ...state.situation, ...more, scenario: await this.changed(changes) }));
    if (!done) this.show(state.situation);
    await this.simulation;
    return done;
  }

  /** Shows what changes would cost, without making them. Of those that come meanwhile only the last is worked out. */
  async draft(changes: Change[]): Promise<void> {
    this.drafted = changes;
    if (this.drafting) return;
    this.drafting = true;
    const draft = await this.changed(changes).then((scenario) => this.engine<Cluster>("cluster", { scenario, conditions: state.run?.conditions }))
      .catch(() => undefined); // the change itself will say why
    this.drafting = false;
    if (!this.drafted) return;
    update({ draft });
    if (this.drafted !== changes) this.draft(this.drafted);
  }

  /** Begins with another situation. Without a scenario it has that of its lab, lesson or story. */
  async open(situation: Situation): Promise<void> {
    update({ trouble: "" });
    await this.inTurn(async () => this.become({ ...situation, scenario: await this.scenarioOf(situation) }, 0));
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

  private async changed(changes: Change[], scenario = state.situation.scenario): Promise<string> {
    return (await this.engine<{ scenario: string }>("change", { scenario, changes })).scenario;
  }

  private async scenarioOf({ scenario, lab, lesson, story }: Situation): Promise<string> {
    if (scenario !== undefined) return scenario;
    if (lab) return (await this.engine<{ scenario: string }>("lab", { lab })).scenario;
    if (!story) return lesson ? this.first : this.start;
    const known = STORIES.find(({ name }) => name === story);
    if (!known) throw new Error(`There is no story "${story}". There are: ${STORIES.map(({ name }) => name).join(", ")}.`);
    return this.changed([{ do: "set", path: "description", value: known.title }, ...known.changes], this.first);
  }

  private inTurn(task: () => Promise<void>): Promise<boolean> {
    ++this.waiting;
    this.tellBusy();
    const done = this.turn.then(task).then(() => true, (error) => { complain(error); return false; }).finally(() => {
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
    if (situation.scenario !== this.asked || this.questions.signal.aborted) {
      this.stop();
      this.simulate(state.run && state.now >= state.run.history.window[0] ? state.run.history.window[0] : 0);
    } else if (state.run && !this.simulation) update({ draft: undefined, places: placesOf(state.run.cluster, situation.places) });
  }

  private simulate(from: number) {
    const { scenario } = state.situation;
    this.asked = scenario;
    let taken = 0;
    const take = async (told: Told, whole: boolean) => {
      const [own, course] = [++taken, courseOf(told)];
      const cluster = await this.engine<Cluster>("cluster", { scenario, conditions: course.conditions });
      if (own !== taken || this.asked !== scenario) return;
      const run = { ...course, cluster };
      update({ run, steps: storyOf(run), draft: undefined });
      // A node that is on its way to another place stays there.
      update({ places: placesOf(cluster, this.drafted || this.waiting > 0 ? state.places : state.situation.places) });
      if (whole) update({ now: Math.min(state.now, told.history.until) });
    };
    const simulation = this.ask<Told>("history", { from }, (known) => known.history && known.history.until >= state.now && take(known as Told, false).catch(complain))
      .then((told) => take(told, true)).catch(complain).finally(() => {
        if (this.simulation === simulation) this.simulation = undefined;
        this.tellBusy();
      });
    this.simulation = simulation;
    this.tellBusy();
  }
}
