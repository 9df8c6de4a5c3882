// SPDX-License-Identifier: GPL-2.0-only
// Simulates the document's cluster for the views that play it, and answers other questions about that cluster.
import { placesOf } from "../../shared/map/places";
import type { Change, Cluster } from "../../shared/run/cluster";
import type { Told } from "../../shared/run/history";
import { courseOf } from "../../shared/run/run";
import { storyOf } from "../../shared/story/story";
import { changed } from "../engine/changed";
import type { Ask } from "../engine/engines";
import { playsRun } from "../document/route";
import { complain, state, update, watchRun } from "./state";

type Progress = Partial<Told> & { ended: number; total: number };

/** Only a run with so few requests is simulated on a guess: a change has to wait for it. */
const FEW_REQUESTS = 100;

export class Simulation {
  running?: Promise<void>;
  private questions = new AbortController(); // they end with the scenario that they are about, and with Stop
  private asked?: { key: string; scenario: string }; // what was simulated last, unless that failed
  private from = 0; // and from when its messages were asked for
  private prepared?: { scenario: string; told: Told };
  private drafted?: Change[];
  private drafting = false;

  /** @param hasEdits whether edits are waiting @param turned called when `running` changes */
  constructor(
    private readonly engine: Ask,
    private readonly hasEdits: () => boolean,
    private readonly turned: () => void,
  ) {
    // Of a long run the engine tells the messages for a part of the time. It tells none of a run that never began.
    watchRun(
      ({ now, busy }) => [now, busy],
      ({ run: { history }, now, busy }) => {
        const [begin, end] = history.window;
        const isOutside = begin < end && (now < begin || now > end);
        // who goes back may go further
        const from = Math.max(0, Math.floor(now < begin ? now - (end - begin) / 3 : now));
        if (isOutside && from !== this.from && !busy && this.asked && !this.questions.signal.aborted)
          this.simulate(from);
      },
    );
  }

  /** Makes the run that of the state's cluster, if the view plays one. */
  follow(): void {
    if (!playsRun(state.route)) return;
    if (state.key !== this.asked?.key || state.work.scenario !== this.asked.scenario || this.questions.signal.aborted) {
      this.stop();
      this.questions = new AbortController();
      this.simulate(state.now >= this.from ? this.from : 0);
    } else if (state.run && !this.running)
      update({ draft: undefined, places: placesOf(state.run.cluster, state.work.places) });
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
        { scenario: state.work.scenario, ...question },
        { signal, onPartial: tell },
      );
    } finally {
      if (!signal.aborted) update({ progress: "" });
    }
  }

  /** The text of a scenario after some changes. A draft ends with them. */
  changed(scenario: string, changes: Change[]): Promise<string> {
    this.drafted = undefined;
    return changed(this.engine, scenario, changes);
  }

  /** Simulates changes that are likely to be asked for next. */
  async prepare(changes: Change[]): Promise<void> {
    if (state.busy || !state.run || state.run.history.requests.length > FEW_REQUESTS) return;
    const scenario = await changed(this.engine, state.work.scenario, changes);
    const told = await this.engine<Told>("history", { scenario }, { signal: AbortSignal.timeout(1000) });
    this.prepared = { scenario, told };
  }

  /** Shows what changes would cost, without making them. Of those that come meanwhile only the last is worked out. */
  async draft(changes: Change[]): Promise<void> {
    this.drafted = changes;
    if (this.drafting) return;
    this.drafting = true;
    const draft = await changed(this.engine, state.work.scenario, changes)
      .then((scenario) => this.engine<Cluster>("cluster", { scenario, conditions: state.run?.conditions }))
      .catch(() => undefined); // the change itself will say why
    this.drafting = false;
    if (!this.drafted) return;
    update({ draft });
    if (this.drafted !== changes) this.draft(this.drafted);
  }

  stop(): void {
    this.questions.abort();
    update({ progress: "" });
  }

  private async historyOf(scenario: string, from: number, soFar: (told: Told) => void): Promise<Told> {
    if (this.prepared && this.prepared.scenario === scenario && from === 0) return this.prepared.told;
    return this.ask<Told>(
      "history",
      { from },
      (known) => known.history && known.history.until >= state.now && soFar(known as Told),
    );
  }

  private simulate(from: number) {
    const { scenario } = state.work;
    const asked = { key: state.key, scenario };
    [this.asked, this.from] = [asked, from];
    let taken = 0;
    const take = async (told: Told, whole: boolean) => {
      const [own, course] = [++taken, courseOf(told)];
      const cluster = await this.engine<Cluster>("cluster", { scenario, conditions: course.conditions });
      if (own !== taken || this.asked !== asked) return;
      const run = { ...course, cluster, scenario };
      // A node that is on its way to another place stays there.
      const places = placesOf(cluster, this.drafted || this.hasEdits() ? state.places : state.work.places);
      update({
        run,
        // In a lab, no step changes the cluster.
        steps: storyOf(run).filter(({ offers }) => !(offers && state.lab)),
        draft: undefined,
        places,
        now: whole ? Math.min(state.now, told.history.until) : state.now,
      });
    };
    const fail = (error: Error) => {
      if (error.name === "AbortError" || this.asked !== asked) return;
      this.asked = undefined;
      // the old run is not this scenario's
      update({ trouble: error.message, run: undefined, steps: [], playing: false });
    };
    const simulation = this.historyOf(scenario, from, (told) => take(told, false).catch(complain))
      .then((told) => take(told, true))
      .catch(fail)
      .finally(() => {
        if (this.running === simulation) this.running = undefined;
        this.turned();
      });
    this.running = simulation;
    this.turned();
  }
}
