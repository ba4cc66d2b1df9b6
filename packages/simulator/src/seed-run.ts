/** Runs many seeds in several threads in parallel. */
import type { SeedOutcome, SeedTask, SimulationName } from './seed-thread.js';
import { TaskThread } from './task-thread.js';

export interface SeedRun {
  readonly simulation: SimulationName;
  readonly first: number;
  readonly count: number;
  readonly threads: number;
  /** Called with each seed when it has ended, in no particular order. */
  readonly onOutcome: (outcome: SeedOutcome) => void;
}

/** Runs the seeds, and rejects if a thread crashes or exits. */
export async function runSeeds({ simulation, first, count, threads, onOutcome }: SeedRun): Promise<void> {
  let next = first;
  const runThread = async (): Promise<void> => {
    const thread = new TaskThread<SeedTask, SeedOutcome>(new URL('./seed-thread.js', import.meta.url));
    while (next < first + count) onOutcome(await thread.run({ simulation, seed: next++ }));
    await thread.close();
  };
  await Promise.all(Array.from({ length: Math.min(threads, count) }, runThread));
}
