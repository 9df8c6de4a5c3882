// SPDX-License-Identifier: GPL-2.0-only
// Gets a review from the engine, and simulates the trials that it still needs.
import type { Review } from "../../../shared/review/review";
import type { Ask } from "../../engine/engines";
import { inParallel } from "../../engine/parallel";
import type { Criteria } from "../../document/work";

export interface ReviewRequest extends Criteria {
  sides: { scenario: string; settings: string[]; title: string }[];
  pairs: "none" | "survived"; // the double failures to simulate
  html?: true;
}

/** It has a review only if nothing is pending. */
interface Answer {
  pending: { key: string; side: number; trial: unknown }[];
  review: Review;
  html: string;
}

const TRIALS_PER_BATCH = 4;

/** The results of this many pairs of scenarios are kept for Undo. */
const MOST_KEPT = 8;

export class Reviewer {
  private readonly kept = new Map<string, Record<string, unknown>>();

  constructor(private readonly ask: Ask) {}

  async review(
    { objectives = {}, rates = {}, ...request }: ReviewRequest,
    signal?: AbortSignal,
    progress?: (ended: number, total: number) => void,
  ): Promise<Answer> {
    const results = this.resultsOf(JSON.stringify(request.sides));
    const question = {
      ...request,
      results,
      objectives: Object.entries(objectives).flatMap(([name, bound]) => (bound ? `${name} ${bound}` : [])),
      failure_rates: Object.entries(rates).flatMap(([name, { perYear, minutes }]) =>
        perYear && minutes ? `${name}=${perYear},${minutes}m` : [],
      ),
    };
    for (;;) {
      const answer = await this.ask<Answer>("review", question, { signal });
      signal?.throwIfAborted();
      if (answer.pending.length === 0) return answer;
      const batches = request.sides.flatMap((_, side) => {
        const own = answer.pending.filter((each) => each.side === side);
        return Array.from({ length: Math.ceil(own.length / TRIALS_PER_BATCH) }, () => own.splice(0, TRIALS_PER_BATCH));
      });
      let ended = 0;
      await inParallel(batches, async (batch) => {
        const trials = { ...request.sides[batch[0].side], trials: batch.map(({ trial }) => trial) };
        const simulated = await this.ask<{ results: unknown[] }>("trials", trials, { signal });
        for (const [i, { key }] of batch.entries()) results[key] = simulated.results[i];
        signal?.throwIfAborted();
        ended += batch.length;
        progress?.(ended, answer.pending.length);
      });
    }
  }

  private resultsOf(sides: string) {
    const results = this.kept.get(sides) ?? {};
    this.kept.set(sides, results);
    if (this.kept.size > MOST_KEPT) this.kept.delete([...this.kept.keys()][0]);
    return results;
  }
}
