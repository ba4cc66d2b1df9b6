/**
 * The worker thread of the explorer. It receives a seed to explore or a scenario to repeat, and responds with the `Exploration`.
 */
import { parentPort } from 'node:worker_threads';
import { explore, exploreRoundTrips, repeatScenario } from '../exploration.js';
import type { Scenario } from '../scenario.js';

export type ExploringTask = number | { readonly roundTripSeed: number } | Scenario;

parentPort?.on('message', (task: ExploringTask) => {
  const exploration =
    typeof task === 'number'
      ? explore(task)
      : 'roundTripSeed' in task
        ? exploreRoundTrips(task.roundTripSeed)
        : repeatScenario(task);
  void exploration.then((result) => parentPort?.postMessage(result));
});
