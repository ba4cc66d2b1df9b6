// What one JetStream stream carries as the log of a partition: three nats-servers on this machine with fsync, one leader
// with eight appends in flight, as brokers have them.
import { join } from 'node:path';
import { openCluster } from '../../packages/cluster/dist/open-cluster.js';
import { SYSTEM_RUNTIME } from '../../packages/runtime/dist/index.js';
import { cpuTimer } from '../harness/cpu-time.mjs';
import { freePort } from '../harness/free-port.mjs';
import { fsyncMs } from '../harness/fsync.mjs';
import { childrenOf, cpuMsOf } from '../harness/process-usage.mjs';
import { print } from '../harness/result.mjs';
import { sizeOf } from '../harness/settings.mjs';
import { percentiles, round } from '../harness/statistics.mjs';
import { temporaryDirectory } from '../harness/temporary-directory.mjs';
import { repeat } from '../harness/workload.mjs';

const APPENDS = sizeOf('APPENDS', 4_000);
const BATCH_BYTES = [2_000, 16_000, 64_000];
const IN_FLIGHT = 8;
const SIZE = 3;
const directory = temporaryDirectory();

const serversCpuMs = () => childrenOf(process.pid).reduce((total, pid) => total + cpuMsOf(pid), 0);

async function measured(writer, bytes, firstPosition) {
  const latencies = [];
  const serversBefore = serversCpuMs();
  const cpuMs = cpuTimer();
  const began = performance.now();
  await repeat(APPENDS, IN_FLIGHT, async (index) => {
    const position = firstPosition + index;
    const start = performance.now();
    const outcome = await writer.append({
      firstPosition: position,
      recordCount: 1,
      payload: new Uint8Array(bytes).fill(position),
    });
    if (outcome !== 'durable') throw new Error(`An append was ${outcome}`);
    latencies.push(performance.now() - start);
  });
  const seconds = (performance.now() - began) / 1_000;
  return {
    batchBytes: bytes,
    appendsPerSecond: Math.round(APPENDS / seconds),
    megabytesPerSecond: round((APPENDS * bytes) / 1e6 / seconds, 1),
    latencyMs: percentiles(latencies),
    cpuMsPerAppend: {
      natsServers: round((serversCpuMs() - serversBefore) / APPENDS, 3),
      leader: round(cpuMs() / APPENDS, 3),
    },
  };
}

const ports = [];
while (ports.length < SIZE) ports.push(await freePort());
const brokers = await Promise.all(
  ports.map((port, nodeId) =>
    openCluster(
      {
        clusterName: 'bench',
        nodeId,
        clusterSize: SIZE,
        partitionsCount: 1,
        replicationFactor: SIZE,
        initialContactPoints: ports.map((each) => `127.0.0.1:${each}`),
        internalApi: { host: '127.0.0.1', port },
        secret: 'a secret of the benchmark',
        maxMessageSize: 4 * 1024 * 1024,
        directory: join(directory, String(nodeId)),
        ...(process.env.GREVY_NATS_SERVER ? { natsServer: process.env.GREVY_NATS_SERVER } : {}),
      },
      { runtime: SYSTEM_RUNTIME },
    ),
  ),
);
try {
  const [log] = await Promise.all(brokers.map((broker) => broker.log(1)));
  const leader = { nodeId: 0, member: 'bench', version: '8.3.13' };
  const leadership = await log.lead(await log.find('start'), leader, 30_000);
  if (leadership.kind !== 'leading') throw new Error(`The log cannot be led: ${leadership.kind}`);
  const results = [];
  let position = leadership.at.position + 1;
  for (const bytes of [BATCH_BYTES[0], ...BATCH_BYTES]) {
    results.push(await measured(leadership.writer, bytes, position));
    position += APPENDS;
  }
  await log.close();
  print({
    appends: APPENDS,
    fsyncMs: await fsyncMs(directory),
    // The first one warmed up.
    results: results.slice(1),
  });
} finally {
  await Promise.all(brokers.map((broker) => broker.close()));
}
