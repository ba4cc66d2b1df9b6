/** Explores seeds in several threads in parallel, and reports the first violation of each rule. */
import { SYSTEM_RUNTIME } from '@grevy/runtime';
import { TaskThread } from '../../task-thread.js';
import { crashedExploration, type Exploration } from '../exploration.js';
import { SCENARIO_TIMEOUT_MS } from '../limits.js';
import { formatTest } from '../shrinking/format-test.js';
import { shrink } from '../shrinking/shrink.js';
import type { ExploringTask } from './exploring-thread.js';
import type { RunOptions } from './run-options.js';
import { Summary } from './summary.js';

const PROGRESS_MS = 30_000;
const PROGRAM = new URL('./exploring-thread.js', import.meta.url);

export async function exploreSeeds(options: RunOptions, print: (text: string) => void): Promise<Summary> {
  const { firstSeed, seedCount, durationMs, threads, shrinks, hasRoundTrips } = options;
  const summary = new Summary();
  const startMs = SYSTEM_RUNTIME.monotonicMs();
  let progressMs = startMs;
  let next = firstSeed;
  const runThread = async (): Promise<void> => {
    const thread = new TaskThread<ExploringTask, Exploration>(PROGRAM, SCENARIO_TIMEOUT_MS);
    const run = (task: ExploringTask) =>
      thread
        .run(task)
        .catch((error: unknown) =>
          crashedExploration(
            typeof task === 'object' && 'roundTripSeed' in task ? task.roundTripSeed : task,
            error,
          ),
        );
    while (next < firstSeed + seedCount && SYSTEM_RUNTIME.monotonicMs() - startMs < durationMs) {
      const exploration = await run(hasRoundTrips ? { roundTripSeed: next++ } : next++);
      if (summary.add(exploration)) {
        print(formatFinding(exploration, hasRoundTrips));
        if (shrinks && exploration.scenario.steps.length > 0)
          print(formatShrunk(await shrink(exploration, run)));
      }
      if (SYSTEM_RUNTIME.monotonicMs() - progressMs < PROGRESS_MS) continue;
      progressMs = SYSTEM_RUNTIME.monotonicMs();
      print(summary.formatProgress());
    }
    await thread.close();
  };
  await Promise.all(Array.from({ length: threads }, runThread));
  return summary;
}

function formatFinding({ scenario: { seed, steps }, finding }: Exploration, hasRoundTrips: boolean): string {
  const again = `npm run explore -- --first ${seed} --seeds 1${hasRoundTrips ? ' --round-trips' : ''}`;
  return `\nSeed ${seed} fails after ${steps.length} steps: ${finding?.message}\n  again: ${again}`;
}

function formatShrunk({ scenario, finding }: Exploration): string {
  const test = formatTest(scenario, finding?.rule ?? '');
  return `\nSeed ${scenario.seed}, shrunk to ${scenario.steps.length} steps: ${finding?.message}\n\n${test}\n`;
}
