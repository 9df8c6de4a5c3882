// SPDX-License-Identifier: GPL-2.0-only
// Simulates each side at each value with several seeds, in the background.
import { inParallel } from "../../engine/parallel";
import type { Pair } from "../../document/work";
import type { Finding, NamedSetting, Setup, Verdict } from "../pair/answers";
import { settingOf } from "../pair/differences";
import { type Both, both, SHORT_RUN, SIDES } from "../../document/pairs";
import type { Simulations } from "../pair/simulations";
import { type CurvePoint, pointOf, type Sample } from "./curves";
import type { Range } from "./range";
import { subjectOf } from "./wording";

export const SEEDS = 5;

/** The app's own short run is accurate only for sequential requests without anything random, so only distances may vary. */
export const lengthsOf = (setup: Setup, { path }: NamedSetting): string[] => {
  const lengths = Object.entries(SHORT_RUN.workload);
  const isShort = lengths.every(([key, value]) => settingOf(setup, `workload.${key}`)?.value === String(value));
  const isDistance = path.endsWith("rtt") || ["delay_factor", "leader"].includes(path);
  return isShort && !isDistance && !lengths.some(([key]) => path === `workload.${key}`)
    ? lengths.map(([key]) => `workload.${key}=auto`)
    : [];
};

export interface Progress {
  curves: Both<CurvePoint[]>;
  verdicts: (Verdict | undefined)[]; // by stop, in all primary metrics
  finding?: Finding;
  seeds: number; // of each value, on which the finding rests
  done: number; // the share of the runs that have ended
}

/**
 * The first seed of every value comes first, so that the whole curve appears early. A side without the setting stays as
 * it is. Runs that would be the same are simulated once.
 * @param names of the sides within a sentence; only A's if both are the same scenario
 * @param arrived called at the start and after each run
 */
export const sweep = async (
  simulations: Simulations,
  pair: Pair,
  setups: Both<Setup>,
  range: Range,
  names: string[],
  arrived: (progress: Progress) => void,
  signal: AbortSignal,
): Promise<void> => {
  const { setting, stops, values, metric } = range;
  const samples: Both<(Sample | undefined)[][]> = both(() => values.map(() => [])); // by stop, then by seed
  const verdicts: Progress["verdicts"] = values.map(() => undefined);
  const curvesOf = (seeds: number) =>
    both((side) => stops.map((x, stop) => pointOf(x, samples[side][stop].slice(0, seeds), metric)));
  const compare = async (stop: number) => {
    const summaries = both((side) => samples[side][stop].flatMap((sample) => sample?.summary ?? []));
    if (SIDES.every((side) => summaries[side].length === SEEDS))
      verdicts[stop] = await simulations.verdict(summaries, signal);
  };
  let found: Pick<Progress, "finding" | "seeds"> = { seeds: 0 };
  const find = async () => {
    const runs = SIDES.flatMap((side) => samples[side]);
    let seeds = 0;
    while (runs.every((bySeed) => bySeed[seeds])) ++seeds;
    if (seeds <= found.seeds) return;
    const curves = curvesOf(seeds);
    const sides = names.map((name, i) => ({
      name,
      results: curves[SIDES[i]].map(({ results, trouble }) => (trouble ? [] : results)),
    }));
    const question = { setting: subjectOf(range), values, metric, path: setups.A.metrics[metric], sides };
    const finding = await simulations.finding(question, signal);
    if (seeds > found.seeds) found = { finding, seeds };
  };
  const jobs = new Map<
    string,
    { scenario: string; settings: string[]; takers: ((sample: Sample) => Promise<void>)[] }
  >();
  for (let seed = 0; seed < SEEDS; ++seed) {
    for (const [stop, value] of values.entries()) {
      for (const side of SIDES) {
        const first = BigInt(settingOf(setups[side], "seed")?.value ?? 1);
        const settings = [`seed=${first + BigInt(seed)}`, ...lengthsOf(setups[side], setting)];
        if (settingOf(setups[side], setting.path)) settings.push(`${setting.path}=${value}`);
        const { scenario } = pair[side];
        const job = jobs.get(scenario + settings) ?? { scenario, settings, takers: [] };
        jobs.set(scenario + settings, job);
        job.takers.push(async (sample) => {
          samples[side][stop][seed] = sample;
          await compare(stop);
        });
      }
    }
  }
  let ended = 0;
  const tell = () => arrived({ curves: curvesOf(SEEDS), verdicts, ...found, done: ended / jobs.size });
  tell();
  await inParallel([...jobs.values()], async (job) => {
    const sample = await simulations
      .point(job.scenario, job.settings, signal)
      .catch((error) => ({ error: error.message }));
    signal.throwIfAborted();
    for (const take of job.takers) await take(sample);
    await find();
    ++ended;
    tell();
  });
};
