// SPDX-License-Identifier: GPL-2.0-only
// The settings in which two scenarios differ.
import type { NamedSetting, Setup } from "./answers";
import { type Both, both } from "./pairs";

interface Difference extends Both<string> {
  path: string;
  name: string;
}

export const settingOf = ({ settings }: Pick<Setup, "settings">, path: string): NamedSetting | undefined =>
  settings.find((setting) => setting.path === path);

/** With a space between a number and its unit. */
export const readable = (value: string): string => value.replace(/^([\d.]+)([a-zA-Z%]+)$/, "$1\u00a0$2");

/** A block or a link that differs as a whole stands for all of its settings. */
export const differencesOf = (setups: Both<Pick<Setup, "settings">>): Difference[] => {
  const all = new Map([...setups.A.settings, ...setups.B.settings].map((setting) => [setting.path, setting]));
  const wholes: string[] = [];
  const found: Difference[] = [];
  for (const { path, name, ends } of all.values()) {
    const { A, B } = both((side) => settingOf(setups[side], path));
    if ((A?.json ?? A?.value) === (B?.json ?? B?.value) || wholes.some((whole) => path.startsWith(whole))) continue;
    const isLink = path.endsWith("rtt");
    if (!isLink || !A || !B) wholes.push(isLink ? path.slice(0, -"rtt".length) : `${path}.`);
    const isBlock = [A, B].some((setting) => setting?.value === "yes");
    const text = (setting?: NamedSetting) =>
      readable(setting?.value ?? "") || (isBlock ? "no" : setting ? "none" : "–");
    const alike = text(A) === text(B);
    found.push({
      path,
      name: ends ? `RTT ${ends.join("–")}` : name,
      A: text(A),
      B: alike ? `${text(B)} (other settings)` : text(B),
    });
  }
  // Common settings come first, and a link that one side lacks is usually the result of one of them.
  const rank = ({ path, A, B }: Difference) => (!all.get(path)?.common ? 2 : [A, B].includes("–") ? 1 : 0);
  return found.sort((a, b) => rank(a) - rank(b));
};
