/** Runs many seeds in some threads at once. Each thread keeps its compiled code from one seed to the next. */
import { Worker } from 'node:worker_threads';
import type { SeedOutcome, SimulationName } from './seed-thread.js';

/** Most objects of a simulation live for a moment: with more room for new ones, fewer are moved. */
const YOUNG_GENERATION_MB = 256;

export interface SeedRun {
  readonly simulation: SimulationName;
  readonly first: number;
  readonly count: number;
  readonly threads: number;
  /** Called with each seed when it has ended, in no particular order. */
  readonly onOutcome: (outcome: SeedOutcome) => void;
}

/** @throws when a thread ends by itself */
export async function runSeeds({ simulation, first, count, threads, onOutcome }: SeedRun): Promise<void> {
  let next = first;
  const runThread = async (): Promise<void> => {
    const thread = new Worker(new URL('./seed-thread.js', import.meta.url), {
      workerData: simulation,
      resourceLimits: { maxYoungGenerationSizeMb: YOUNG_GENERATION_MB },
    });
    await new Promise<void>((resolve, reject) => {
      const giveNext = () => {
        if (next < first + count) thread.postMessage(next++);
        else resolve();
      };
      thread.on('message', (outcome: SeedOutcome) => {
        onOutcome(outcome);
        giveNext();
      });
      thread.on('error', reject);
      thread.on('exit', (code) => reject(new Error(`A thread has ended with ${code}.`)));
      giveNext();
    });
    await thread.terminate();
  };
  await Promise.all(Array.from({ length: Math.min(threads, count) }, runThread));
}
