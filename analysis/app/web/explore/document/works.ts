// SPDX-License-Identifier: GPL-2.0-only
// The saved documents, each under a key, and their undo histories.
//
// The browser tab keeps every document that it has opened. The user's own input, and any other document from its first
// edit on, is also saved in the browser, unless it is a lesson's scene. Nothing holds a copy: each edit starts from
// what is saved, so two browser tabs can work on one document.
import type { Route } from "./route";
import { inBrowser, inTab } from "./storage";
import type { Work } from "./work";

/** A document, and where the user was when it looked like this. */
export interface Snapshot extends Pick<Route, "view" | "at"> {
  work: Work;
}

export interface Saved extends Snapshot {
  revision: number; // the higher one counts, if the tab and the browser differ
  time: number; // of the last change, in ms since 1970
  start: string; // what the page that saved it starts with; local files share their storage
}

interface History {
  undo: Snapshot[];
  redo: Snapshot[];
}

const MAX_UNDO_STEPS = 100;

const newId = () => `${Date.now().toString(36)}${Math.random().toString(36).slice(2, 8)}`;
export const newOwnKey = (): string => `work ${newId()}`;
export const newSceneKey = (): string => `scene ${newId()}`;
export const isOwnKey = (key: string): boolean => key.startsWith("work ");

export class Works {
  /** @param start see Saved */
  constructor(private readonly start: string) {}

  read(key: string): Saved | undefined {
    const [own, shared] = [inTab.load<Saved>(key), inBrowser.load<Saved>(key)];
    return (own?.revision ?? -1) > (shared?.revision ?? -1) ? own : shared;
  }

  /** The user's own documents, the latest first. */
  list(): (Saved & { key: string })[] {
    return inBrowser
      .names()
      .filter(isOwnKey)
      .flatMap((key) => {
        const saved = this.read(key);
        return saved ? { ...saved, key } : [];
      })
      .sort((a, b) => b.time - a.time);
  }

  /** The document with which this page continues. */
  latest(): string | undefined {
    return this.list().find(({ start }) => start === this.start)?.key;
  }

  /** Adds or changes a document. @param isEdit whether it is worth keeping, if it is not kept yet */
  put(key: string, snapshot: Snapshot, isEdit = false): void {
    const isKept = !key.startsWith("scene ") && (isEdit || inBrowser.load(key) !== undefined);
    const revision = isKept ? (this.read(key)?.revision ?? 0) + 1 : 0;
    const saved: Saved = { ...snapshot, revision, time: Date.now(), start: this.start };
    inTab.save(key, saved);
    if (isKept) inBrowser.save(key, saved);
  }

  /** Adds a step for Undo. */
  remember(key: string, before: Snapshot): void {
    this.saveHistory(key, { undo: [...this.historyOf(key).undo, before].slice(-MAX_UNDO_STEPS), redo: [] });
  }

  /** Takes one step through a document's history. @returns where it leads; nothing if there is none */
  step(key: string, direction: keyof History, current: Snapshot): Snapshot | undefined {
    const history = this.historyOf(key);
    const next = history[direction].pop();
    if (!next) return undefined;
    history[direction === "undo" ? "redo" : "undo"].push(current);
    this.saveHistory(key, history);
    this.put(key, next, true);
    return next;
  }

  historyOf(key: string): History {
    return inTab.load(`history of ${key}`) ?? { undo: [], redo: [] };
  }

  remove(key: string): void {
    inBrowser.remove(key);
  }

  private saveHistory(key: string, history: History) {
    inTab.save(`history of ${key}`, history);
  }
}
