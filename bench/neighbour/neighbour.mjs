// What a neighbour notices beside each bad model and request. Each case gets a new server with a heap of 512 MB, and the neighbour runs
// 20 instances per second over REST. PARTITIONS sets the number of partitions.
import { fork } from 'node:child_process';
import { once } from 'node:events';
import { setTimeout as pause } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { print } from '../harness/result.mjs';
import { startServer } from '../harness/server.mjs';
import { selected, sizeOf } from '../harness/settings.mjs';
import { percentiles, round } from '../harness/statistics.mjs';
import { BAD_MODELS, deploy } from './bad-models.mjs';
import { BAD_REQUESTS } from './bad-requests.mjs';

const PARTITIONS = sizeOf('PARTITIONS', 1);
const WARM_UP_MS = 1_500;
const MIN_CASE_MS = 2_000;

async function measure(name, run, baseUrl) {
  await deploy(baseUrl, 'process neighbour\n start: startEvent');
  const neighbour = fork(fileURLToPath(new URL('./steady-starts.mjs', import.meta.url)), [baseUrl]);
  const take = async () => {
    neighbour.send('take');
    return (await once(neighbour, 'message'))[0];
  };
  await pause(WARM_UP_MS);
  await take();
  const [outcome] = await Promise.all([
    run(baseUrl).catch((error) => {
      process.exitCode = 1;
      return `failed: ${error.message}`;
    }),
    pause(MIN_CASE_MS),
  ]);
  const starts = await take();
  neighbour.kill();
  const latencies = starts.map(({ ms }) => ms);
  const errors = starts.filter(({ status }) => status !== 200).length;
  return {
    name,
    outcome,
    starts: starts.length,
    errors,
    ...percentiles(latencies),
    max: round(Math.max(...latencies)),
  };
}

const results = [];
for (const [name, run] of selected([...BAD_MODELS, ...BAD_REQUESTS].map(({ name, run }) => [name, run]))) {
  const server = await startServer({
    flags: ['--max-old-space-size=512'],
    env: { ZEEBE_BROKER_CLUSTER_PARTITIONSCOUNT: PARTITIONS, GREVY_REST_MASKEDVARIABLES: 'secret' },
  });
  results.push(await measure(name, run, `http://${server.restAddress}`));
  await server.stop('SIGKILL');
}
print({ partitions: PARTITIONS, results });
