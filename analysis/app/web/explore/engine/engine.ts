// SPDX-License-Identifier: GPL-2.0-only
// What an engine is: whoever answers the page's questions (explorer.h).

/** The end of what an engine tells. A status other than 200 comes with an `error`. */
export interface Answer {
  status: number;
  answer: { error?: string };
}

/**
 * Answers a question. `tell` gets what is known while it works, in the answer's shape. When the signal says so, it
 * stops and throws.
 * @throws NoAnswer if another engine may have an answer
 */
export type Engine = (
  what: string,
  question: string,
  tell: (partial: object) => void,
  signal?: AbortSignal,
) => Promise<Answer>;

/** An engine that cannot be reached, or has ended. */
export class NoAnswer extends Error {}
