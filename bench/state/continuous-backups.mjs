// What continuous backups to a bucket cost a server at half of its saturated rate, how old its latest restore point gets, what it
// asks of the store while it is idle, and how long its chain takes to restore.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { createServer, request } from 'node:http';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { freePort } from '../harness/free-port.mjs';
import { cpuMsOf } from '../harness/process-usage.mjs';
import { print } from '../harness/result.mjs';
import { runGrevy, startServer } from '../harness/server.mjs';
import { sizeOf } from '../harness/settings.mjs';
import { median, percentile, round } from '../harness/statistics.mjs';
import { temporaryDirectory } from '../harness/temporary-directory.mjs';
import { connect, deploy, insist, runInstances } from '../harness/workload.mjs';

const INSTANCES = sizeOf('INSTANCES', 30_000);
const SECONDS = sizeOf('LOAD_SECONDS', 120);
const IDLE_SECONDS = sizeOf('IDLE_SECONDS', 3_600);
const ROUNDS = sizeOf('ROUNDS', 3);
const PARTITIONS = sizeOf('PARTITIONS', 1);
const [USER, PASSWORD] = ['benchmark', 'a-secret-of-the-benchmark'];

/**
 * Starts MinIO behind a relay, which notes each request that has been answered. A real bucket has its own machines, so this one
 * stays off the server's disk, and yields the cores to the server.
 */
async function startBucket() {
  const [directory, port] = [mkdtempSync('/dev/shm/grevy-bench-'), await freePort()];
  mkdirSync(join(directory, 'backups'));
  const env = {
    PATH: process.env.PATH,
    HOME: temporaryDirectory(),
    MINIO_ROOT_USER: USER,
    MINIO_ROOT_PASSWORD: PASSWORD,
    MINIO_UPDATE: 'off',
    MINIO_BROWSER: 'off',
  };
  const minio = spawn(
    'nice',
    ['-n', '19', process.env.GREVY_MINIO ?? 'minio', 'server', '--address', `127.0.0.1:${port}`, directory],
    { env, stdio: 'ignore' },
  );
  process.prependListener('exit', () => {
    minio.kill('SIGKILL');
    rmSync(directory, { recursive: true, force: true, maxRetries: 3 });
  });
  minio.unref();
  while (!(await fetch(`http://127.0.0.1:${port}/minio/health/ready`).catch(() => undefined))?.ok)
    await sleep(100);
  const requests = [];
  const relay = createServer((incoming, outgoing) => {
    const { method, url, headers } = incoming;
    const forwarded = request({ host: '127.0.0.1', port, method, path: url, headers }, (response) => {
      requests.push({ method, url, atMs: Date.now() });
      response.pipe(outgoing.writeHead(response.statusCode, response.headers));
    });
    incoming.pipe(forwarded.on('error', () => outgoing.destroy()));
  }).listen(0, '127.0.0.1');
  await once(relay.unref(), 'listening');
  return { requests, endpoint: `http://127.0.0.1:${relay.address().port}` };
}

const { requests, endpoint } = await startBucket();

function settingsOf(basePath, isContinuous) {
  const backup = {
    STORE: 'S3',
    S3_ENDPOINT: endpoint,
    S3_BUCKETNAME: 'backups',
    S3_BASEPATH: basePath,
    S3_REGION: 'us-east-1',
    S3_ACCESSKEY: USER,
    S3_SECRETKEY: PASSWORD,
    SCHEDULE: 'P1D',
    CONTINUOUS: String(isContinuous),
  };
  const entries = Object.entries(backup).map(([name, value]) => [`ZEEBE_BROKER_DATA_BACKUP_${name}`, value]);
  return { ...Object.fromEntries(entries), ZEEBE_BROKER_CLUSTER_PARTITIONSCOUNT: String(PARTITIONS) };
}

async function saturatedRate() {
  const server = await startServer({ env: { ZEEBE_BROKER_CLUSTER_PARTITIONSCOUNT: String(PARTITIONS) } });
  const client = connect(server);
  await deploy(client);
  await runInstances(client, INSTANCES / 5, 100);
  const rate = await runInstances(client, INSTANCES, 100);
  await client.close();
  await server.stop();
  return rate;
}

/** Starts instances at a fixed rate, whether or not the earlier ones have been answered, and returns the latencies of the starts. */
async function runPaced(client, rate, seconds) {
  const handler = (job) => insist(() => client.completeJob({ jobKey: job.key, variables: '{"done":true}' }));
  const worker = client.openWorker({ type: 'work', maxJobsActive: 200, handler });
  const start = async (dueMs) => {
    const variables = `{"id":"${crypto.randomUUID()}"}`;
    await insist(() => client.createProcessInstance({ bpmnProcessId: 'work', version: -1, variables }));
    return performance.now() - dueMs;
  };
  const [beganMs, starts] = [performance.now(), []];
  while (starts.length < rate * seconds) {
    const dueMs = beganMs + (1_000 * starts.length) / rate;
    if (dueMs > performance.now()) await sleep(1);
    else starts.push(start(dueMs));
  }
  const latenciesMs = await Promise.all(starts);
  await worker.close();
  return latenciesMs;
}

/** The latest restore point is oldest just before the next one has been written. */
function maxAgeSeconds(sinceMs, untilMs) {
  const points = requests.flatMap(({ method, url, atMs }) => {
    const cutMs = Number(/\/points\/\d+-(\d+)-/.exec(url)?.[1]);
    return method === 'PUT' && cutMs > sinceMs && atMs < untilMs ? { cutMs, writtenMs: atMs } : [];
  });
  const ages = [...points, { writtenMs: untilMs }].map(
    ({ writtenMs }, index) => writtenMs - (points[index - 1]?.cutMs ?? sinceMs),
  );
  return Math.max(...ages) / 1_000;
}

async function measure(basePath, isContinuous, rate, idleSeconds = 0) {
  const server = await startServer({ env: settingsOf(basePath, isContinuous) });
  const client = connect(server);
  await deploy(client);
  while (!/Scheduled backup \d+ is complete/.test(server.log)) await sleep(100);
  const warmUpSeconds = SECONDS / 6;
  await runPaced(client, rate, warmUpSeconds);
  await server.whenQuiet();
  const [beforeMs, sinceMs] = [server.cpuMs, Date.now()];
  const latenciesMs = await runPaced(client, rate, SECONDS);
  const ageSeconds = maxAgeSeconds(sinceMs, Date.now());
  await server.whenQuiet();
  const cpuMs = server.cpuMs - beforeMs;
  await client.close();
  let idleRequests;
  if (idleSeconds > 0) {
    // The last records get their point within two intervals.
    await sleep(Math.min(10, idleSeconds) * 1_000);
    const { length } = requests;
    await sleep(idleSeconds * 1_000);
    const forChain = requests.slice(length).filter(({ url }) => url.includes('chain')).length;
    idleRequests = { seconds: idleSeconds, forChain, forSchedule: requests.length - length - forChain };
  }
  await server.stop();
  return {
    cpuMs,
    p99Ms: percentile(latenciesMs, 0.99),
    ageSeconds,
    idleRequests,
    coveredSeconds: warmUpSeconds + SECONDS,
  };
}

/** The history is written from the restored log after the start, while the server already serves. */
async function restore(basePath, { coveredSeconds, cpuMs }) {
  const [data, env] = [temporaryDirectory(), settingsOf(basePath, true)];
  const beganMs = performance.now();
  const share = () => round((performance.now() - beganMs) / 1_000 / coveredSeconds, 3);
  const endedChildrenMs = () => cpuMsOf(process.pid, { withEndedChildren: true }) - cpuMsOf(process.pid);
  const beforeMs = endedChildrenMs();
  await runGrevy(['restore', '--copy', '--data', data], env);
  const [restored, restoreMs] = [share(), endedChildrenMs() - beforeMs];
  // The CPU time of the load, including its warm-up, is the yardstick on a machine that has other work.
  const cpuShare = (ms) => round((restoreMs + ms) / ((cpuMs * coveredSeconds) / SECONDS), 3);
  const server = await startServer({ args: ['start', '--data', data], env });
  const [serving, servingCpu] = [share(), cpuShare(server.cpuMs)];
  await server.whenQuiet();
  const [withHistory, withHistoryCpu] = [share(), cpuShare(server.cpuMs)];
  await server.stop();
  return {
    coveredSeconds: round(coveredSeconds),
    shareUntil: { restored, serving, withHistory },
    shareOfLoadCpuUntil: { restored: cpuShare(0), serving: servingCpu, withHistory: withHistoryCpu },
  };
}

const rate = (await saturatedRate()) / 2;
const rounds = [];
for (let index = 0; index < ROUNDS; index++) {
  const without = await measure(`without-${index}`, false, rate);
  rounds.push({
    without,
    continuous: await measure(`continuous-${index}`, true, rate, index === 0 ? IDLE_SECONDS : 0),
  });
}
const [{ continuous: first }] = rounds;
print({
  instancesPerSecond: round(rate, 0),
  partitions: PARTITIONS,
  maxAgeSeconds: round(Math.max(...rounds.map(({ continuous }) => continuous.ageSeconds))),
  cpuRatio: round(median(rounds.map(({ without, continuous }) => continuous.cpuMs / without.cpuMs)), 3),
  addedP99Ms: round(median(rounds.map(({ without, continuous }) => continuous.p99Ms - without.p99Ms))),
  rounds: rounds.map(({ without, continuous }) => ({
    cpuMs: [without.cpuMs, continuous.cpuMs],
    p99Ms: [round(without.p99Ms), round(continuous.p99Ms)],
  })),
  idleRequests: first.idleRequests,
  replay: await restore('continuous-0', first),
});
