// The activations and the server's CPU time for JOBS jobs that come one at a time, and go to polls with `maxJobsToActivate: 1`.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { print } from '../harness/result.mjs';
import { GREVY, startServer } from '../harness/server.mjs';
import { sizeOf } from '../harness/settings.mjs';
import { median, round } from '../harness/statistics.mjs';
import { temporaryDirectory } from '../harness/temporary-directory.mjs';
import { connect, deploy } from '../harness/workload.mjs';
import { buildReleased, LATEST_RELEASE } from '../side-by-side/released.mjs';

const JOBS = sizeOf('JOBS', 1_000);
const ROUNDS = sizeOf('ROUNDS', 3);
const PRODUCTS = (process.env.PRODUCTS ?? `grevy,${LATEST_RELEASE}`).split(',');
const POLL = { type: 'work', worker: 'bench', timeout: 600_000, maxJobsToActivate: 1 };

async function takeJob(client) {
  let key;
  for await (const { jobs } of client.activateJobs(POLL)) key = jobs[0].key;
  await client.completeJob({ jobKey: key });
}

async function measure(product) {
  const main = product === 'grevy' ? GREVY : join(buildReleased(product), 'packages/grevy/dist/main.js');
  const records = join(temporaryDirectory(), 'records.jsonl');
  const server = await startServer({
    main,
    args: ['start', '--data', temporaryDirectory(), '--records', records],
  });
  const client = connect(server);
  await deploy(client);
  await server.whenQuiet();
  const beforeMs = server.cpuMs;
  for (let job = 0; job < JOBS; job++) {
    const taken = takeJob(client);
    // The gateway has the poll when it responds to a later call, as it has that of a worker which waits for jobs.
    await client.topology();
    await Promise.all([taken, client.createProcessInstance({ bpmnProcessId: 'work' })]);
  }
  await server.whenQuiet();
  const cpuMs = server.cpuMs - beforeMs;
  await client.close();
  await server.stop();
  const isEmptyActivation = (line) => line.includes('"intent":"ACTIVATED"') && line.includes('"jobKeys":[]');
  return { cpuMs, empty: readFileSync(records, 'utf8').split('\n').filter(isEmptyActivation).length };
}

const runs = new Map(PRODUCTS.map((product) => [product, []]));
for (let turn = 0; turn < ROUNDS; turn++)
  for (const [product, results] of runs) results.push(await measure(product));
const perJob = (results, name) => round(median(results.map((result) => result[name])) / JOBS);
const rows = [...runs].map(([product, results]) => [
  product,
  { emptyActivationsPerJob: perJob(results, 'empty'), cpuMsPerJob: perJob(results, 'cpuMs') },
]);
print({ jobs: JOBS, ...Object.fromEntries(rows) });
