// The throughput of three brokers on this machine, with their three partitions on the main thread and on a thread each (ADR 26).
import { setTimeout as sleep } from 'node:timers/promises';
import { print } from '../harness/result.mjs';
import { NO_BACK_PRESSURE } from '../harness/server.mjs';
import { sizeOf } from '../harness/settings.mjs';
import { round } from '../harness/statistics.mjs';
import { connect, deploy, runInstances } from '../harness/workload.mjs';
import { BenchCluster } from './processes.mjs';

const INSTANCES = sizeOf('INSTANCES', 10_000);
const IN_FLIGHT = 100;
/** A cluster that has just started may still move its leaders, which aborts calls. */
const SETTLE_MS = 5_000;

async function measure(threads) {
  // On a busy machine, the default timeout would replace leaders that are merely slow.
  const env = {
    ...NO_BACK_PRESSURE,
    ZEEBE_BROKER_CLUSTER_ELECTIONTIMEOUT: '15s',
    GREVY_BROKER_PARTITIONTHREADS: threads,
  };
  const cluster = await BenchCluster.start({ size: 3, partitionsCount: 3, env });
  await cluster.whenWhole();
  await sleep(SETTLE_MS);
  const cpuMs = () => cluster.brokers.reduce((total, broker) => total + broker.cpuMs, 0);
  const client = connect(cluster.brokers[0]);
  await deploy(client);
  await runInstances(client, INSTANCES, IN_FLIGHT);
  const before = cpuMs();
  const instancesPerSecond = Math.round(await runInstances(client, INSTANCES, IN_FLIGHT));
  const cpuMsPerInstance = round((cpuMs() - before) / INSTANCES, 3);
  await client.close();
  await cluster.stop();
  return { threads, instancesPerSecond, cpuMsPerInstance };
}

print({ instances: INSTANCES, results: [await measure(0), await measure(3)] });
