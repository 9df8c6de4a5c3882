// SPDX-License-Identifier: GPL-2.0-only
// One way to ask, whoever answers.
import { type Engine, NoAnswer } from "./engine";
import { ownEngine } from "./own-engine";
import { program } from "./program";

/**
 * Asks what explorer.h lists. `onPartial` gets what is known so far of a simulation that goes on: its answer for the
 * requests that have ended, with `ended` and `total`.
 * @throws Error with a sentence for the page, or the signal's reason
 */
export type Ask = <Answer, Part = object>(what: string, question: object, asking?: Asking<Part>) => Promise<Answer>;

interface Asking<Part> {
  signal?: AbortSignal;
  onPartial?: (partial: Part) => void;
}

/** PageServer takes no larger question. Only logs and the results of a review need more than 1 MB. */
const mostMegabytes = (what: string) => (["import", "review"].includes(what) ? 24 : 1);

const tabIsBack = async () => {
  while (document.hidden)
    await new Promise((changed) => document.addEventListener("visibilitychange", changed, { once: true }));
};

/**
 * Asks the first engine, and the next one if that has no answer. A question that got lost while the tab was away is
 * asked again.
 */
const askOf =
  (...engines: Engine[]): Ask =>
  async <Answer, Part>(what: string, question: object, { signal, onPartial }: Asking<Part> = {}) => {
    const text = JSON.stringify({ ...question, live: true });
    if (new TextEncoder().encode(text).length > 1e6 * mostMegabytes(what))
      throw new Error(
        `The input is larger than ${mostMegabytes(what)} MB, which is the web app's limit. Check that you chose the right file.`,
      );
    const ask = async () => {
      const reasons: NoAnswer[] = [];
      for (const engine of engines) {
        try {
          return await engine(what, text, (partial) => onPartial?.(partial as Part), signal);
        } catch (error) {
          signal?.throwIfAborted();
          if (!(error instanceof NoAnswer)) throw error;
          reasons.push(error);
        }
      }
      throw reasons[0];
    };

    let away = document.hidden;
    const leave = () => {
      away = true;
    };
    document.addEventListener("visibilitychange", leave);
    try {
      const { status, answer } = await ask().catch(async (error) => {
        if (!(error instanceof NoAnswer) || !away) throw error;
        await tabIsBack();
        return ask();
      });
      if (status !== 200) throw new Error(answer.error);
      return answer as Answer;
    } finally {
      document.removeEventListener("visibilitychange", leave);
    }
  };

/**
 * @param served whether `etcdlab explore` serves this page: then the program answers
 * @param spare whether it has the parts of an engine for the page, too. That one goes on when the program has ended.
 */
export const startEngines = (served = false, spare = false): Ask => {
  if (!served) return askOf(ownEngine());
  if (!spare) return askOf(program);
  let own: Engine | undefined;
  const answerer: Engine = async (...question) => {
    const answer = await program(...question);
    own ??= ownEngine(); // it must be here before the program ends
    return answer;
  };
  return askOf(answerer, (...question) => {
    own ??= ownEngine();
    return own(...question);
  });
};
