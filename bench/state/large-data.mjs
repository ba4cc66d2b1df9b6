// Repairs three brokers that have DATA_MB each of state and history in one partition, or WAITING small instances, under a light
// load. Each step reports the peak memory of a broker with its child processes, the cost, and what began again or is missing.
// ONLY selects the steps. A run needs about 17 times DATA_MB of disk space.
import { cpSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { BenchCluster } from '../cluster/processes.mjs';
import { freePort } from '../harness/free-port.mjs';
import { print } from '../harness/result.mjs';
import { runGrevy } from '../harness/server.mjs';
import { selected, sizeOf } from '../harness/settings.mjs';
import { temporaryDirectory } from '../harness/temporary-directory.mjs';
import { CheckedInstances } from './checked-instances.mjs';
import { megabytesIn, StepMeter } from './step-meter.mjs';

const [MODEL, INSTANCES] = process.env.WAITING
  ? ['small', sizeOf('WAITING')]
  : ['large', sizeOf('DATA_MB', 300)];
const BROKERS = [0, 1, 2];
/** Broker 0 is repaired, because a rebalance makes it the leader, so that the checks read its state and its history. */
const [REPAIRED, GATEWAY, ADDED] = [0, 1, 3];
const POLL_MS = 500;

const cluster = await BenchCluster.start({
  size: BROKERS.length,
  partitionsCount: 1,
  env: {
    ZEEBE_BROKER_DATA_BACKUP_STORE: 'FILESYSTEM',
    ZEEBE_BROKER_DATA_BACKUP_FILESYSTEM_BASEPATH: temporaryDirectory(),
    MANAGEMENT_ENDPOINT_BACKUPS_ENABLED: 'true',
    MANAGEMENT_ENDPOINT_PARTITIONS_ENABLED: 'true',
    MANAGEMENT_ENDPOINT_REBALANCE_ENABLED: 'true',
    // The image sets these two.
    MALLOC_MMAP_THRESHOLD_: '1048576',
    MALLOC_TRIM_THRESHOLD_: '2097152',
  },
});
const instances = new CheckedInstances(cluster.brokers[GATEWAY]);
const outdatedDisk = join(cluster.directory, 'outdated');

const manage = (nodeId, method, path) =>
  fetch(`http://${cluster.brokers[nodeId].managementAddress}${path}`, { method });
const operate = (...args) =>
  runGrevy([...args, '--management-address', cluster.brokers[GATEWAY].managementAddress]);

/** Waits until every broker is healthy and the repaired one leads. */
async function untilRepaired() {
  for (; ; await pause(POLL_MS)) {
    const checks = await Promise.all(cluster.brokers.map((_, nodeId) => manage(nodeId, 'GET', '/health')));
    const { brokers, partitions } = await instances.rest('GET', '/grevy/cluster');
    const [{ replicas }] = partitions;
    if (checks.some(({ ok }) => !ok) || brokers.some(({ transfers }) => transfers !== undefined)) continue;
    if (replicas.some(({ lag }) => lag === null || lag > 1000)) continue;
    if (replicas.some(({ nodeId, role }) => nodeId === REPAIRED && role === 'LEADER')) return;
    await manage(GATEWAY, 'POST', '/actuator/rebalance');
    await pause(10 * POLL_MS);
  }
}

/** The leader comes last, because it compacts the log only as far as the followers' checkpoints and read models allow. */
async function compact() {
  await untilRepaired();
  await Promise.all(cluster.brokers.map((broker) => broker.whenQuiet()));
  await pause(10 * POLL_MS);
  for (const nodeId of BROKERS.toReversed()) {
    // The snapshot continues if `fetch` gives up after five minutes.
    const take = () => manage(nodeId, 'POST', '/actuator/partitions/takeSnapshot').catch(() => undefined);
    while ((await take())?.ok !== true) await pause(POLL_MS);
    await pause(3 * POLL_MS);
  }
}

async function restartAfter(changeDisk) {
  await cluster.brokers[REPAIRED].stop();
  changeDisk(cluster.dataOf(REPAIRED));
  await cluster.startBroker(REPAIRED);
}

async function fill() {
  const first = Math.ceil(INSTANCES / 20);
  await instances.deploy();
  await instances.create(MODEL, first);
  // A leader keeps the log for an absent broker for an hour. Going back to this copy later has the effect of a longer absence.
  await restartAfter((data) => cpSync(data, outdatedDisk, { recursive: true, preserveTimestamps: true }));
  await untilRepaired();
  await instances.create(MODEL, INSTANCES - first);
  await compact();
}

const STEPS = {
  replacedDisk: () => instances.during(() => restartAfter((data) => rmSync(data, { recursive: true }))),
  missedCompaction: () =>
    instances.during(() =>
      restartAfter((data) => {
        rmSync(data, { recursive: true });
        renameSync(outdatedDisk, data);
      }),
    ),
  addedBroker: () =>
    instances.during(async () => {
      await cluster.startBroker(ADDED, await freePort());
      await operate('cluster', 'scale', '--brokers', '4', '--replication-factor', '4');
    }),
  backup() {
    instances.markBackup();
    return instances.during(() => operate('backup', 'create', '1'));
  },
  async restoredBackup() {
    await cluster.stop();
    for (const nodeId of cluster.brokers.splice(0).keys())
      rmSync(cluster.dataOf(nodeId), { recursive: true });
    await Promise.all(BROKERS.map((nodeId) => cluster.run(nodeId, ['restore', '--backup-id', '1'])));
    await Promise.all(BROKERS.map((nodeId) => cluster.startBroker(nodeId)));
    await instances.returnToBackup(cluster.brokers[GATEWAY]);
  },
};

const steps = {};
for (const [name, step] of [['fill', fill], ...selected(Object.entries(STEPS))]) {
  const meter = new StepMeter();
  await step();
  await untilRepaired();
  const [state, history, streams] = ['partitions', 'read-model', 'nats'].map((part) =>
    megabytesIn(join(cluster.dataOf(REPAIRED), part)),
  );
  steps[name] = {
    ...meter.end(),
    diskMb: { state, history, streams },
    missing: await instances.countMissing(),
  };
  console.error(name, JSON.stringify(steps[name]));
}
await instances.close();
await cluster.stop();
print({ model: MODEL, instances: INSTANCES, steps });
if (Object.values(steps).some(({ missing }) => missing.state + missing.history > 0)) process.exitCode = 1;
