// SPDX-License-Identifier: GPL-2.0-only
// What a student has typed and solved. It is kept for as long as the tab, where the browser allows that.

const kept = new Map<string, string>();

const storage = (): Storage | undefined => {
  try {
    return sessionStorage;
  } catch {
    return undefined;
  }
};

export const keep = (name: string, text: string): void => {
  kept.set(name, text);
  storage()?.setItem(`etcdlab ${name}`, text);
};

export const recall = (name: string): string => kept.get(name) ?? storage()?.getItem(`etcdlab ${name}`) ?? "";
