// SPDX-License-Identifier: GPL-2.0-only
// Figures and lists as sentences have them.
import type { Cluster } from "../run/cluster";

/** Three digits, but whole milliseconds. */
export const figure = (value: number): string =>
  String(value >= 100 ? Math.round(value) : Number(Number(value.toPrecision(3)).toFixed(3)));

export const ms = (value: number): string => `${figure(value)}\u00a0ms`;

export const seconds = (value: number, digits = 1): string => `${(value / 1000).toFixed(digits)}\u00a0s`;

export const long = (value: number): string => (value < 1000 ? ms(value) : seconds(value));

export const list = (words: string[]): string =>
  words.length < 2 ? words.join("") : `${words.slice(0, -1).join(", ")} and ${words.at(-1)}`;

export const capital = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);

const NUMBERS = ["none", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine", "ten"];

export const count = (n: number): string => NUMBERS[n] ?? String(n);

export const clientsOf = ({ nodes }: Cluster): string[] => nodes.filter(({ api }) => api).map(({ name }) => name);

/** "the API server", with its name if there are several. */
export const clientName = (cluster: Cluster, name: string): string => {
  if (clientsOf(cluster).length === 1) return "the API server";
  return cluster.nodes.some((node) => node.name === name && node.member)
    ? `the API server on ${name}`
    : `the API server ${name}`;
};
