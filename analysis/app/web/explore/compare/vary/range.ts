// SPDX-License-Identifier: GPL-2.0-only
// Which setting is varied, and over which values.
import { siteOfNode } from "../../../shared/run/sites";
import type { Varied } from "../../document/work";
import type { NamedSetting, Setup } from "../pair/answers";
import { settingOf } from "../pair/differences";
import type { Both } from "../../document/pairs";

export interface Range {
  setting: NamedSetting;
  metric: string;
  unit: string;
  now?: number; // the value in the scenarios, if it is the same in both
  stops: number[]; // of choices: their positions
  values: string[]; // by stop, as `--set` takes them
}

type Offer = Pick<Setup, "settings" | "metrics" | "cluster">;

/** Among sites, a leader can be varied only over the members whose names mean the same on both sides. */
const withCommonLeaders = (setting: NamedSetting, { A, B }: Both<Offer>): NamedSetting => {
  const choices = setting.choices?.filter((name) => siteOfNode(A.cluster, name) === siteOfNode(B.cluster, name));
  return setting.path === "leader" ? { ...setting, choices } : setting;
};

const MS_OF: Record<string, number | undefined> = { ns: 1e-6, us: 1e-3, µs: 1e-3, ms: 1, s: 1e3, min: 6e4, h: 3.6e6 };

const clean = (value: number) => Number(value.toPrecision(9));

/** A number as people type it, and its unit. Durations are in ms. */
export const quantityOf = (text: string): [value: number, unit: string] | undefined => {
  const grouped = text.trim().replace(/^[1-9]\d{0,2}([, \u00a0\u202f]\d{3})+(?!\d)/, (all) => all.replace(/\D/g, ""));
  const [, number, unit] = grouped.match(/^(\d*[.,]?\d+(?:e[+-]?\d+)?)\s*([^\d\s.,]*)$/) ?? [];
  if (number === undefined) return undefined;
  return [clean(Number(number.replace(",", ".")) * (MS_OF[unit] ?? 1)), MS_OF[unit] ? "ms" : unit];
};

/** Both ends, and about `most` round values between them. */
export const stopsOf = (from: number, to: number, most: number, whole: boolean): number[] => {
  const power = 10 ** Math.floor(Math.log10((to - from) / most));
  const steps = [1, 2, 2.5, 5, 10].map((factor) => clean(factor * power));
  const step = steps.find((each) => clean(each * most) >= clean(to - from) && (!whole || Number.isInteger(each))) ?? 1;
  const first = Math.ceil(clean(from / step + 0.25));
  const inner = Array.from({ length: Math.floor(clean(to / step - 0.25)) - first + 1 }, (_, i) =>
    clean((first + i) * step),
  );
  return [from, ...inner, to];
};

/** The settings that either side has and that can be varied, the common ones first. */
export const variablesOf = ({ A, B }: Both<Offer>): NamedSetting[] =>
  [...new Map([...A.settings, ...B.settings].map((setting) => [setting.path, setting])).values()]
    .map((setting) => withCommonLeaders(setting, { A, B }))
    .filter(({ quantity, choices }) => quantity || choices?.length)
    .sort((a, b) => Number(!a.common) - Number(!b.common));

/** The metrics that both sides have. */
export const metricsOf = ({ A, B }: Both<Offer>): string[] =>
  Object.keys(A.metrics).filter((name) => A.metrics[name] === B.metrics[name]);

const endsAround = (value: number, { path, quantity }: NamedSetting, unit: string): [number, number] => {
  if (value === 0) return unit === "/s" ? [100, 2000] : [0, unit === "%" ? 2 : 10];
  if (path.endsWith("rtt")) return [Math.min(1, value / 2), value * (value < 100 ? 10 : 2)];
  return [quantity === "whole" ? Math.ceil(value / 2) : value / 2, value * (value === 1 ? 10 : 4)];
};

export const rangeOf = (varied: Varied, setups: Both<Setup>): Range => {
  const variables = variablesOf(setups);
  // Links of earlier releases name the RTT between two sites by two of their nodes.
  const { cluster } = setups.A;
  const nodes = cluster.links.find(({ ends }) => `links.${ends.join("-")}.rtt` === varied.setting)?.ends;
  const sites = nodes?.map((node) => siteOfNode(cluster, node)).sort();
  const asked = variables.find(({ path, ends }) => path === varied.setting || (ends && String(ends) === String(sites)));
  const leader = settingOf(setups.A, "leader")?.value ?? "";
  const inBoth = variables.filter(({ path }) => settingOf(setups.A, path) && settingOf(setups.B, path));
  const setting =
    asked ??
    inBoth.find(({ ends }) => ends?.includes("api") && ends.includes(leader)) ??
    inBoth.find(({ ends }) => ends && ends[0] !== ends[1]) ??
    inBoth[0];
  const metrics = metricsOf(setups);
  // If only one side has faults, the other has no outage to compare with, and latency would hide the failures.
  const usual = "outage_ms" in setups.A.metrics === "outage_ms" in setups.B.metrics ? metrics[0] : "failed";
  const metric = metrics.find((name) => name === varied.metric) ?? usual;
  if (setting.choices)
    return { setting, metric, unit: "", stops: setting.choices.map((_, i) => i), values: setting.choices };
  const [value, unit] = quantityOf(setting.value) ?? [0, ""];
  const [least, most] = endsAround(value, setting, unit).map(clean);
  const { from = least, to = most } = asked ? varied : {};
  const [low, high] = from < to ? [from, to] : [least, most];
  // A Helm install takes a hundred times as long to simulate.
  const stops = stopsOf(low, high, metrics.includes("install_s") ? 10 : 20, setting.quantity === "whole");
  const isShared = [setups.A, setups.B].every(({ settings }) =>
    settings.every((each) => each.path !== setting.path || each.value === setting.value),
  );
  return { setting, metric, unit, now: isShared ? value : undefined, stops, values: stops.map((stop) => stop + unit) };
};
