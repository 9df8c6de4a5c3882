// SPDX-License-Identifier: GPL-2.0-only
// Gets the advice for the situation's table: by formula at once, then as the simulation confirms it. That takes the
// best three choices, and those that are picked.
import type { Ask } from "../engine/engines";
import { complain, state, update, watch } from "../core/state";
import type { Advice, AdviceQuestion, Choice } from "../../shared/run/advice";
import { choicesOf, chosen } from "./placement";

const isWhole = ({ simulated, losses }: Choice) =>
  simulated && Object.values(losses).every((loss) => !loss.writes_go_on || loss.pause_s !== undefined);

export class Adviser {
  private readonly known = new Map<string, Advice>(); // by the question's text
  private followed?: string;
  private simulation = new AbortController();

  constructor(private readonly engine: Ask) {
    watch(
      () => [state.situation.sites, state.situation.choice],
      () => this.follow(state.situation.sites, state.situation.choice).catch(complain),
    );
  }

  /** What is known of a question, without waiting for a simulation. */
  async quickly(question: AdviceQuestion): Promise<Advice> {
    const text = JSON.stringify(question);
    const advice = this.known.get(text) ?? (await this.engine<Advice>("advise", question));
    if (!this.known.has(text)) this.known.set(text, advice);
    return advice;
  }

  private async follow(question?: AdviceQuestion, picked?: string) {
    const [text, followed] = [JSON.stringify(question), JSON.stringify([question, picked])];
    if (followed === this.followed) return;
    this.followed = followed;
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
      const whole = choicesOf(first)
        .filter(isWhole)
        .map(({ name }) => name);
      const also = [...whole, chosen(first, picked).name];
      if ([...choicesOf(first).slice(0, 3), chosen(first, picked)].every(isWhole)) return;
      await new Promise((later) => setTimeout(later, 300)); // the run on screen comes first
      const onPartial = whole.length === 0 ? take : () => {}; // they begin anew with the formula
      take(
        await this.engine<Advice, Partial<Advice>>(
          "advise",
          { ...question, simulate: true, also },
          { signal, onPartial },
        ),
      );
    } finally {
      if (!signal.aborted) update({ confirming: false });
    }
  }
}
