// SPDX-License-Identifier: GPL-2.0-only
// Keeps a situation in the page's address, so that Undo is the browser's Back. The situation changes at once, the
// address a moment later: links are compressed.
import { fromLink, type Situation, toLink } from "./situation";

export interface Address {
  now(): Situation;
  /** Makes it another one, with a step for Undo. */
  become(next: Situation): void;
  /** The same without such a step. */
  amend(next: Situation): void;
  /** Whether the browser's Back stays on this page. */
  canGoBack(): boolean;
  /** The whole address with the situation in it. The page's own has none at the start. */
  link(): Promise<string>;
}

/** Whether the address of the web app works only on this machine. */
export const isLocal = (): boolean =>
  location.protocol === "file:" || ["127.0.0.1", "localhost", "[::1]"].includes(location.hostname);

/** What an entry of the browser's history holds. */
interface Entry {
  situation: Situation;
  first: boolean;
}

/**
 * @param arrived called soon for the first situation, and for each that the browser goes to; with a sentence if it
 * could not be read
 */
export const keepInAddress = (arrived: (trouble?: string) => void): Address => {
  let entry: Entry = { situation: {}, first: true };
  const link = async () => `${location.href.split("#", 1)[0]}#${await toLink(entry.situation)}`;
  // If the next change was quicker, an entry gets its address when somebody comes back to it.
  const take = async (next: Entry) => {
    entry = next;
    const address = await link().catch(() => location.href); // a browser that cannot compress
    if (next === entry && address !== location.href) history.replaceState(next, "", address);
  };
  const arrive = async (first: boolean) => {
    if (history.state?.situation) {
      take(history.state);
      return arrived();
    }
    const before = { ...entry }; // its address is written no more
    entry = before;
    let trouble: string | undefined;
    const situation = await fromLink(location.hash.slice(1)).catch((error): Situation => {
      trouble = error.message;
      return {};
    });
    if (entry !== before) return;
    entry = { situation, first };
    arrived(trouble);
  };
  window.addEventListener("popstate", () => arrive(false));
  queueMicrotask(() => arrive(true)); // whoever shows it may need what this returns
  const isNew = (situation: Situation) => JSON.stringify(situation) !== JSON.stringify(entry.situation);
  return {
    now: () => entry.situation,
    become: (situation) => {
      if (!isNew(situation)) return;
      take({ situation, first: false });
      history.pushState(entry, "");
    },
    amend: (situation) => {
      take({ ...entry, situation });
      history.replaceState(entry, "");
    },
    canGoBack: () => !entry.first,
    link,
  };
};
