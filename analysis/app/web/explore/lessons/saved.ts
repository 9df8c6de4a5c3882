// SPDX-License-Identifier: GPL-2.0-only
// Progress and answers. They are saved in the browser, or only until the next reload if its storage is blocked or full.

const unsaved = new Map<string, string>();

/** @returns whether the value will survive a reload */
export const save = (name: string, value: unknown): boolean => {
  const text = JSON.stringify(value);
  try {
    localStorage.setItem(`etcdlab ${name}`, text);
    unsaved.delete(name);
    return true;
  } catch {
    unsaved.set(name, text);
    return false;
  }
};

export const load = <T>(name: string): T | undefined => {
  try {
    return JSON.parse(unsaved.get(name) ?? localStorage.getItem(`etcdlab ${name}`) ?? "null") ?? undefined;
  } catch {
    return undefined;
  }
};

export const canSave = (): boolean => save("storage", true);
