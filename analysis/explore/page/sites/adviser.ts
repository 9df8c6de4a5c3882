// SPDX-License-Identifier: GPL-2.0-only
// Gets the advice for the situation's table: by formula at once, then as the simulation confirms it.
import type { Ask } from "../engine/engines";
import { complain, state, update, watch } from "../state";
import type { Advice, AdviceQuestion } from "./advice";

export class Adviser {
  private readonly known = new Map<string, Advice>(); // by the question's text
  private followed?: string;
  private simulation = new AbortController();

  constructor(private readonly engine: Ask) {
    watch(() => [state.situation.sites], () => this.follow(state.situation.sites).catch(complain));
  }

  /** What is known of a question, without waiting for a simulation. */
  async quickly(question: AdviceQuestion): Promise<Advice> {
    const text = JSON.stringify(question);
    const advice = this.known.get(text) ?? await this.engine<Advice>("advise", question);
    if (!this.known.has(text)) this.known.set(text, advice);
    return advice;
  }

  private async follow(question?: AdviceQuestion) {
    const text: string | undefined = JSON.stringify(question);
    if (text === this.followed) return;
    this.followed = text;
    this.simulation.abort();
    this.simulation = new AbortController();
    const { signal } = this.simulation;
    update({ advice: this.known.get(text), confirming: question !== undefined });
    if (!question) return;
    const take = (advice: Partial<Advice>) => {
      if (signal.aborted || !advice.choices) return;
      if (advice.choices[0].failure) throw new Error(advice.choices[0].failure);
      this.known.set(text, advice as Advice);
      update({ advice: advice as Advice });
    };
    try {
      const first = await this.quickly(question);
      take(first);
      if (first.choices.every(({ simulated }) => simulated)) return;
      await new Promise((later) => setTimeout(later, 300)); // the run on screen comes first
      take(await this.engine<Advice, Partial<Advice>>("advise", { ...question, simulate: true }, { signal, onPartial: take }));
    } finally {
      if (!signal.aborted) update({ confirming: false });
    }
  }
}
