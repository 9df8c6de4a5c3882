// SPDX-License-Identifier: GPL-2.0-only
// The requests that Compare makes of the engine. Answers are kept, so that Undo and the switches need no simulation.
import type { Change } from "../../../shared/run/cluster";
import { changed } from "../../engine/changed";
import type { Ask } from "../../engine/engines";
import type { Pair, SideName } from "../../document/work";
import { Reviewer } from "./reviewer";
import type { Finding, Point, Result, Setup, Verdict } from "./answers";
import { type Both, bothAwaited, SIDES } from "../../document/pairs";

/** Enough for several sweeps of 210 runs. */
const MOST_KEPT = 2000;

/** A side as the engine takes it. Its letter is its name in headlines. */
export const askedSide = (pair: Pair, side: SideName): { scenario: string; settings: string[] } => ({
  scenario: pair[side].scenario,
  settings: [`name=${side}`],
});

export class Simulations {
  readonly reviewer: Reviewer;
  private readonly kept = new Map<string, unknown>();

  constructor(private readonly ask: Ask) {
    this.reviewer = new Reviewer(ask);
  }

  setup(pair: Pair, side: SideName, signal?: AbortSignal): Promise<Setup> {
    return this.once("setup", askedSide(pair, side), signal);
  }

  /** With links between sites instead of nodes, because a node's name may mean another site on the other side. */
  async bySite(pair: Pair): Promise<Pair> {
    const sides = await bothAwaited(async (side) => {
      const setup = await this.setup(pair, side).catch(() => undefined); // the view reports that
      const changes: Change[] = setup?.cluster.nodes.some(({ site }) => site) ? [{ do: "links-by-site" }] : [];
      return {
        ...pair[side],
        scenario: await this.changed(pair[side].scenario, changes).catch(() => pair[side].scenario),
      };
    });
    return { ...pair, ...sides };
  }

  result(pair: Pair, side: SideName, signal: AbortSignal): Promise<Result> {
    return this.once("side", askedSide(pair, side), signal);
  }

  resultOf(scenario: string, signal: AbortSignal): Promise<Result> {
    return this.once("side", { scenario }, signal);
  }

  /** @param summaries by seed */
  verdict(summaries: Both<string[]>, signal: AbortSignal): Promise<Verdict> {
    return this.once("verdict", { sides: SIDES.map((side) => ({ summaries: summaries[side] })) }, signal);
  }

  /** @param question as analysis/app/server/curves-answer.h describes it */
  finding(question: object, signal: AbortSignal): Promise<Finding> {
    return this.once("curves", question, signal);
  }

  point(scenario: string, settings: string[], signal: AbortSignal): Promise<Point> {
    return this.once("point", { scenario, settings }, signal);
  }

  changed(scenario: string, changes: Change[]): Promise<string> {
    return changed((what, question) => this.once(what, question), scenario, changes);
  }

  /** The file of a side, for the command line. */
  async saved(pair: Pair, side: SideName): Promise<string> {
    return this.changed((await this.bySite(pair))[side].scenario, [{ do: "set", path: "name", value: side }]);
  }

  private async once<Answer>(what: string, question: object, signal?: AbortSignal): Promise<Answer> {
    const key = what + JSON.stringify(question);
    const answer = this.kept.get(key) ?? (await this.ask(what, question, { signal }));
    this.kept.delete(key);
    this.kept.set(key, answer);
    if (this.kept.size > MOST_KEPT) this.kept.delete([...this.kept.keys()][0]);
    signal?.throwIfAborted();
    return answer as Answer;
  }
}
