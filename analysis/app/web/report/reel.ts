// SPDX-License-Identifier: GPL-2.0-only
// The time of a film. Each step is as long as its sentence, whether it took a second or a microsecond.
import { clamp, isStill } from "../shared/dom";
import type { Message } from "../shared/run/history";
import { INSTANT } from "../shared/run/members";
import { LONGEST_FRAME, readingTime, STILL_AT, type Step } from "../shared/story/step";

/** The moments that divide a step into equal parts on screen. So a vote is seen that flies for a fiftieth of it. */
const momentsOf = (from: number, to: number, messages: Message[]) => {
  const brief = messages.filter(({ sent, arrives }) => sent >= from && sent < to && arrives - sent < (to - from) / 10);
  return [
    from,
    ...new Set(brief.flatMap(({ sent, arrives }) => [sent, arrives]).filter((t) => t > from && t < to)),
    to,
  ].sort((a, b) => a - b);
};

export class Reel {
  /** 2.5 is the middle of the third step. */
  position = 0;
  playing = false;
  private frame = 0;
  private readonly moments: number[][];

  /** @param messages those that the reader must see */
  constructor(
    readonly steps: Step[],
    until: number,
    messages: Message[],
    private readonly draw: () => void,
  ) {
    this.moments = steps.map(({ t }, i) =>
      momentsOf(t, Math.max(t, (steps[i + 1]?.t ?? until) - INSTANT / 2), messages),
    );
  }

  get index(): number {
    return Math.min(Math.floor(this.position), this.steps.length - 1);
  }

  /** The moment of the run. If nothing may move, a step plays as one picture. */
  get now(): number {
    const moments = this.moments[this.index];
    const part = (moments.length - 1) * (isStill() && this.playing ? STILL_AT : this.position - this.index);
    const [from, to] = [moments[Math.floor(part)], moments[Math.ceil(part)]];
    return from + (to - from) * (part % 1);
  }

  /** Shows a position, and plays from there to `halt`. */
  go(position: number, halt = position, last = performance.now()): void {
    cancelAnimationFrame(this.frame);
    this.position = Math.min(position, halt);
    this.playing = position < halt;
    this.draw();
    if (!this.playing) return;
    this.frame = requestAnimationFrame((time) =>
      this.go(position + clamp(time - last, 0, LONGEST_FRAME) / readingTime(this.steps[this.index]), halt, time),
    );
  }

  toggle(): void {
    if (this.playing) this.go(this.position);
    else this.go(this.position > this.steps.length - 0.01 ? 0 : this.position, this.steps.length);
  }

  /** Plays a later or an earlier step, and stops just before its end. */
  step(by: number): void {
    const index = this.index + by;
    if (!this.steps[index]) return;
    if (isStill()) this.go(index + STILL_AT);
    else this.go(index, index + 0.9999);
  }
}
