// SPDX-License-Identifier: GPL-2.0-only
// Lets the time on screen pass: as fast as one reads, or one step at a time.
import { clamp, isStill } from "../../shared/dom";
import { INSTANT, latest } from "../../shared/run/members";
import { playsRun } from "../document/route";
import type { Session } from "./session";
import { state, update, watch } from "./state";
import { LONGEST_FRAME, readingTime, STILL_AT, type Step } from "../../shared/story/step";

const LONGEST_STEP = 2500; // ms of the run

export class Player {
  /** ms of the run for each of the reader's; 0: reading speed. */
  speed = 0;
  private halt = Infinity;
  private frame = 0;

  constructor(private readonly session: Session) {
    watch(
      () => [state.key, state.route.view],
      () => {
        this.halt = Infinity;
      },
    );
    watch(
      () => [state.playing],
      () => {
        cancelAnimationFrame(this.frame);
        if (state.playing) this.proceed(performance.now());
      },
    );
  }

  play(playing: boolean): void {
    this.halt = Infinity;
    update({ playing, now: playing && state.now >= this.until() ? 0 : state.now });
  }

  /** Plays, unless the reader wants nothing to move. */
  goOn(): void {
    if (playsRun(state.route) && state.now < this.until()) this.play(!isStill());
  }

  go(now: number): void {
    update({ playing: false, now: clamp(now, 0, this.until()) });
  }

  /** Plays from one moment to another. If nothing may move, it shows one of them, `shown` of the way. */
  playPart(from: number, to: number, shown = 1): void {
    this.halt = Math.min(to, this.until());
    update(isStill() ? { playing: false, now: from + shown * (this.halt - from) } : { playing: true, now: from });
  }

  /** Goes to the first step from a time on: that of what somebody has just done. */
  reach(t: number): void {
    this.go(state.steps.slice(1).find((step) => step.t >= t && step.t < t + 1)?.t ?? t);
  }

  async next(): Promise<void> {
    const step = latest(state.steps, state.now);
    if (!step?.offers) return this.show(state.steps[state.steps.indexOf(step) + 1]);
    if (state.busy) return;
    const t = Math.max(state.now, this.endOf(step));
    this.go(t);
    if (await this.session.change([step.offers(t)])) this.show(state.steps.find((each) => each.t >= t));
  }

  back(): void {
    this.show(state.steps[state.steps.indexOf(latest(state.steps, state.now)) - 1]);
  }

  private until() {
    return state.run?.history.until ?? Infinity;
  }

  private after(step: Step) {
    return state.steps[state.steps.indexOf(step) + 1]?.t ?? Infinity;
  }

  private endOf(step: Step) {
    return Math.max(step.t, Math.min(step.end ?? step.t + LONGEST_STEP, this.after(step) - INSTANT / 2, this.until()));
  }

  private show(step?: Step) {
    if (step) this.playPart(step.t, this.endOf(step), STILL_AT);
  }

  /** The moment after `passed` ms of the reader's time. At reading speed no step is left out. */
  private later(passed: number) {
    if (state.route.view === "sites") return state.now + passed;
    if (this.speed > 0) return state.now + passed * this.speed;
    const step = latest(state.steps, state.now);
    const idle = Math.min(0.4, this.until() / 20000); // the shortest run lasts 20 s
    const rate = state.now < this.endOf(step) ? Math.min(idle, (this.endOf(step) - step.t) / readingTime(step)) : idle;
    return Math.min(state.now + passed * rate, this.after(step));
  }

  private proceed(last: number) {
    this.frame = requestAnimationFrame((time) => {
      this.proceed(time);
      if (!state.run || !state.playing) return;
      const end = Math.min(this.halt, this.until());
      const now = Math.min(end, this.later(clamp(time - last, 0, LONGEST_FRAME)));
      update({ now, playing: now < end });
    });
  }
}
