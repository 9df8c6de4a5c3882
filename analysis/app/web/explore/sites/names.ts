// SPDX-License-Identifier: GPL-2.0-only
// Long site names are shortened wherever they would break the layout.
import { shortNames } from "../../shared/map/short-names";
import type { Advice } from "../../shared/run/advice";

const LONGEST_NAME = 20;

const known = new WeakMap<Advice["table"], Map<string, string>>();

/** A text with the short form of each long site name in it. */
export const abbreviated = ({ table }: Advice, text: string): string => {
  const names = known.get(table) ?? shortNames(table.sites, LONGEST_NAME);
  known.set(table, names);
  return [...names]
    .filter(([name, short]) => name !== short)
    .sort(([a], [b]) => b.length - a.length)
    .reduce((all, [name, short]) => all.replaceAll(name, () => short), text);
};
