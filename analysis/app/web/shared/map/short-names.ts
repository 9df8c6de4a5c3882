// SPDX-License-Identifier: GPL-2.0-only
// Shortens long names so that they stay different from each other.

/** Each name in at most `most` characters. Names that fit stay as they are. */
export const shortNames = (names: string[], most: number): Map<string, string> => {
  const distinct = [...new Set(names)];
  const letters = distinct.map((name) => [...name]);
  const part = (name: string[], from: number, to?: number) => name.slice(from, to).join("");
  const ends = (head: number) => (name: string[]) =>
    `${part(name, 0, head)}…${part(name, name.length - (most - 1 - head))}`;
  const middle = (from: number) => (name: string[]) => `…${part(name, from, from + most - 2)}…`;
  const numbered = (name: string[], i: number) => `${part(name, 0, most - 1 - String(i + 1).length)}…${i + 1}`;
  const shortened = (cut: (name: string[], i: number) => string) =>
    letters.map((name, i) => (name.length > most ? cut(name, i) : distinct[i]));
  const longest = Math.max(0, ...letters.map(({ length }) => length));
  const cuts = [
    ...[most >> 1, most - 1, 0].map(ends),
    ...Array.from({ length: Math.max(0, longest - most) }, (_, i) => middle(longest - most - i)),
  ];
  const short = shortened(cuts.find((cut) => new Set(shortened(cut)).size === distinct.length) ?? numbered);
  return new Map(distinct.map((name, i) => [name, short[i]]));
};
