// SPDX-License-Identifier: GPL-2.0-only
// What the browser keeps. If its storage is blocked or full, a value lasts only until the next reload.
import { toast } from "../../shared/look/frame";

const PREFIX = "etcdlab ";

class Shelf {
  private readonly unsaved = new Map<string, string>();

  /** @param storage a function, because even naming a blocked storage throws */
  constructor(
    private readonly storage: () => Storage,
    private readonly failed = () => {},
  ) {}

  /** @returns whether the value will survive a reload */
  save(name: string, value: unknown): boolean {
    const text = JSON.stringify(value);
    try {
      this.storage().setItem(PREFIX + name, text);
      this.unsaved.delete(name);
      return true;
    } catch {
      this.unsaved.set(name, text);
      this.failed();
      return false;
    }
  }

  load<T>(name: string): T | undefined {
    try {
      return JSON.parse(this.unsaved.get(name) ?? this.storage().getItem(PREFIX + name) ?? "null") ?? undefined;
    } catch {
      return undefined;
    }
  }

  remove(name: string): void {
    if (!this.unsaved.delete(name)) this.storage().removeItem(PREFIX + name);
  }

  names(): string[] {
    try {
      const saved = Object.keys(this.storage()).filter((key) => key.startsWith(PREFIX));
      return [...new Set([...saved.map((key) => key.slice(PREFIX.length)), ...this.unsaved.keys()])];
    } catch {
      return [...this.unsaved.keys()];
    }
  }
}

let isTold = false;

/** Lasts, and is shared by the browser's tabs. */
export const inBrowser = new Shelf(
  () => localStorage,
  () => {
    if (!isTold) toast("This browser cannot save your work, because its storage is blocked or full.");
    isTold = true;
  },
);

/** Lasts as long as this browser tab. */
export const inTab = new Shelf(() => sessionStorage);

/** Reports what another browser tab has saved. */
export const onSavedElsewhere = (saved: (name: string) => void): void =>
  addEventListener("storage", ({ key }) => key?.startsWith(PREFIX) && saved(key.slice(PREFIX.length)));
