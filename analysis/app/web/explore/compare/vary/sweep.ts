// SPDX-License-Identifier: GPL-2.0-only
// Simulates each side at each value with several seeds, in the background.
import { inParallel } from "../../engine/parallel";
import type { Pair } from "../../link/situation";
import type { NamedSetting, Setup, Verdict } from "../pair/answers";
import { settingOf } from "../pair/differences";
import { type Both, both, SHORT_RUN, SIDES } from "../pair/pairs";
import type { Simulations } from "../pair/simulations";
import type { Sample } from "./curves";
import type { Range } from "./range";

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

/** By stop, then by seed. */
export type Samples = Both<(Sample | undefined)[][]>;

/**
 * The first seed of every value comes first, so that the whole curve appears early. A side without the setting stays as
 * it is. Runs that would be the same are simulated once.
 * @param arrived called at the start and after each run, with each stop's verdict and the share of the runs that have ended
 */
export const sweep = async (
  simulations: Simulations,
  pair: Pair,
  setups: Both<Setup>,
  { setting, values, metric }: Range,
  arrived: (samples: Samples, verdicts: (Verdict | undefined)[], done: number) => void,
  signal: AbortSignal,
): Promise<void> => {
  const samples: Samples = both(() => values.map(() => []));
  const verdicts: (Verdict | undefined)[] = values.map(() => undefined);
  // The first seed gives a preliminary verdict, and all of them the final one.
  const compare = async (stop: number, seeds: number) => {
    const summaries = both((side) => samples[side][stop].slice(0, seeds).flatMap((sample) => sample?.summary ?? []));
    if (SIDES.some((side) => summaries[side].length < seeds)) return;
    const verdict = await simulations.verdict(summaries, signal, setups.A.metrics[metric]);
    if (seeds === SEEDS || !verdicts[stop]) verdicts[stop] = verdict;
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
          if (seed === 0) await compare(stop, 1);
          await compare(stop, SEEDS);
        });
      }
    }
  }
  let ended = 0;
  arrived(samples, verdicts, 0);
  await inParallel([...jobs.values()], async (job) => {
    const sample = await simulations
      .point(job.scenario, job.settings, signal)
      .catch((error) => ({ error: error.message }));
    signal.throwIfAborted();
    for (const take of job.takers) await take(sample);
    arrived(samples, verdicts, ++ended / jobs.size);
  });
};
