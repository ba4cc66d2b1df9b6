// Measures what each operation of the company reads from a history that `past.mjs` has made.
import { setTimeout as sleep } from 'node:timers/promises';
import { randomClaim, releaseFolder, samplesOf, stepsOf } from './cases.mjs';
import { LOOK_UPS, pastSamplesOf } from './history-look-ups.mjs';
import { SEARCHES } from './history-searches.mjs';
import { startInstallation } from './installation.mjs';
import { OPERATIONS } from './operations.mjs';
import { historyFileOf, LONG_RETENTION } from './past.mjs';
import { RARE_THINGS } from './rare-things.mjs';

/** The first scrub begins a minute after a start, and its reads would be taken for those of an operation. */
const RESTART_AFTER_MS = 45_000;
/** The server's checks of the history run at least once in this time. */
const BACKGROUND_MS = 5_000;

export const HISTORY_OPERATIONS = {
  ...SEARCHES,
  ...LOOK_UPS,
  ...OPERATIONS,
  'Metrics, problems and alerts after a change': {
    async perform(installation) {
      await stepsOf(installation).startAt('await-docs', randomClaim());
      await installation.request('oli', '/grevy/problems');
      await (await fetch(`http://${installation.server.managementAddress}/metrics`)).text();
      await sleep(BACKGROUND_MS);
    },
  },
  ...RARE_THINGS,
};

/**
 * @param operations entries of `HISTORY_OPERATIONS`
 * @param depthShare see `firstDepth`
 * @returns the `costs` by name, each with the `total` of a search or with a `failure`, and the most memory that the server has held
 */
export async function measureReads({ data, services, meter, operations, report, depthShare = 1 }) {
  // An installation keeps the rules that one operation has set, until other values are stated.
  const env = { ...LONG_RETENTION, CAMUNDA_SECURITY_MULTITENANCY_CHECKSENABLED: 'false', ...meter.env };
  let startedMs = performance.now();
  let installation = await startInstallation({ data, services, env });
  try {
    const samples = {
      ...(await samplesOf(installation)),
      nextRelease: releaseFolder(services, 3),
      depthShare,
    };
    const pastSamples = { ...samples, ...(await pastSamplesOf(installation)) };
    const costs = {};
    let peakMb = 0;
    let currentEnv;
    for (const [name, { perform, env: ownEnv }] of operations) {
      if (ownEnv !== currentEnv || performance.now() - startedMs > RESTART_AFTER_MS) {
        await installation.stop();
        [startedMs, currentEnv] = [performance.now(), ownEnv];
        installation = await startInstallation({ data, services, env: { ...env, ...ownEnv } });
      }
      let result;
      const work = async () =>
        (result = await perform(installation, name in OPERATIONS ? samples : pastSamples));
      costs[name] = await meter.measure(historyFileOf(data), work).then(
        (cost) => ({ ...cost, total: result?.page?.totalItems ?? 0 }),
        ({ message }) => ({ failure: message }),
      );
      peakMb = Math.max(peakMb, installation.server.memory.peakMb);
      report?.(name, costs[name]);
    }
    return { costs, peakMb };
  } finally {
    await installation.stop();
  }
}
