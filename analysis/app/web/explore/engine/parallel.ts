// SPDX-License-Identifier: GPL-2.0-only
// Keeps the engine's workers busy.

/** Each simulation has a worker with memory of its own. */
const MOST_AT_ONCE = 4;

/** Starts the jobs in their order. After one has failed, no further job starts. */
export const inParallel = async <Job>(jobs: Job[], run: (job: Job) => Promise<void>): Promise<void> => {
  const waiting = [...jobs];
  const work = async () => {
    for (let job = waiting.shift(); job; job = waiting.shift()) await run(job);
  };
  const length = Math.min(MOST_AT_ONCE, navigator.hardwareConcurrency || 2);
  await Promise.all(Array.from({ length }, work)).finally(() => waiting.splice(0));
};
