// Healthy work ends alike with and without a safeguard. GREVY_RANDOM_RUNS sets how many seeds are tried.
import { expect, test } from 'vitest';
import { BACK_PRESSURE } from '../src/safeguards/back-pressure.js';
import { checkHealthyWork } from '../src/safeguards/healthy-work.js';
import { WORKER_KINDS } from '../src/safeguards/ordinary-worker.js';
import { SAFEGUARDS } from '../src/safeguards/safeguards.js';

const RUNS = Number(process.env['GREVY_RANDOM_RUNS'] ?? 1);

for (const [name, safeguard] of Object.entries({ ...SAFEGUARDS, ...BACK_PRESSURE })) {
  for (const kind of safeguard.workerKinds ?? WORKER_KINDS) {
    test.each(Array.from({ length: RUNS }, (_, index) => index + 1))(
      `${name}${safeguard.workerKinds?.length === 1 ? '' : `, with a worker that ${kind}`} (seed %i)`,
      (seed) => expect(checkHealthyWork(safeguard, kind, seed)).resolves.toBeUndefined(),
      300_000,
    );
  }
}
