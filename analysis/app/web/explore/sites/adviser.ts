// SPDX-License-Identifier: GPL-2.0-only
// Gets the advice for the cluster's placement: by formula at once, then as the simulation confirms it. That takes the
// best three choices, and those that are picked.
import { toast } from "../../shared/look/frame";
import type { Advice, AdviceQuestion, Choice, Placement } from "../../shared/run/advice";
import { list } from "../../shared/story/words";
import type { Route } from "../document/route";
import { complain, type State, state, update, watch } from "../core/state";
import type { Work } from "../document/work";
import { changed } from "../engine/changed";
import type { Ask } from "../engine/engines";
import { choicesOf, chosen, leaderChange, type RunOfPlacement, runChanges, withNodesOf } from "./placement";

const isWhole = ({ simulated, losses }: Choice) =>
  simulated && Object.values(losses).every((loss) => !loss.writes_go_on || loss.pause_s !== undefined);

export class Adviser {
  private readonly known = new Map<string, Advice>(); // by the question's text
  private followed?: string;
  private simulation = new AbortController();

  constructor(private readonly engine: Ask) {
    watch(
      () => [state.placement],
      () => this.follow(state.placement?.asked, state.placement?.choice).catch(complain),
    );
  }

  /** What is known of a question, without waiting for a simulation. */
  async quickly(question: AdviceQuestion): Promise<Advice> {
    const text = JSON.stringify(question);
    const advice = this.known.get(text) ?? (await this.engine<Advice>("advise", question));
    if (!this.known.has(text)) this.known.set(text, advice);
    return advice;
  }

  /** A new cluster in a placement. */
  async scenarioOf(question: AdviceQuestion, run: RunOfPlacement): Promise<string> {
    const choice = chosen(await this.quickly(question), run.choice);
    return changed(this.engine, JSON.stringify(choice.scenario), runChanges(choice, run));
  }

  /** A cluster in another placement. If its leader is not there, the best one leads. @param name none: the best placement */
  async moved(scenario: string, question: AdviceQuestion, name?: string): Promise<string> {
    const choice = chosen(await this.quickly(question), name);
    const onto = await changed(this.engine, JSON.stringify(choice.scenario), [leaderChange(choice)]);
    const moved = await this.engine<{ scenario: string; dropped: string[] }>("move", { scenario, onto });
    if (moved.dropped.length > 0) toast(`With these members, the cluster cannot keep ${list(moved.dropped)}.`);
    return moved.scenario;
  }

  /** What Regions shows of a document. */
  async place({ scenario, sites }: Work, { view }: Route): Promise<Pick<State, "placement" | "advice" | "unplaced">> {
    const none = { placement: undefined, advice: undefined, unplaced: undefined };
    if (view !== "sites") return none;
    try {
      const found = await this.engine<Omit<Placement, "asked">>("placement", { scenario, sites });
      const isListed = choicesOf(await this.quickly(found.question)).some(({ name }) => name === found.choice);
      const placement = { ...found, asked: isListed ? found.question : { ...found.question, placed: found.members } };
      return { ...none, placement, advice: withNodesOf(placement, await this.quickly(placement.asked)) };
    } catch (error) {
      return { ...none, unplaced: (error as Error).message };
    }
  }

  private async follow(question?: AdviceQuestion, picked?: string) {
    const [text, followed] = [JSON.stringify(question), JSON.stringify([question, picked])];
    if (followed === this.followed) return;
    this.followed = followed;
    this.simulation.abort();
    this.simulation = new AbortController();
    const { signal } = this.simulation;
    update({ confirming: question !== undefined });
    if (!question) return;
    const take = (advice: Partial<Advice>) => {
      if (signal.aborted || !advice.choices) return;
      if (advice.choices[0].failure) throw new Error(advice.choices[0].failure);
      this.known.set(text, advice as Advice);
      if (state.placement) update({ advice: withNodesOf(state.placement, advice as Advice) });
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
