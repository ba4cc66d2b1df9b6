// Three brokers and two gateways under load, of which brokers are lost or cut off while the cluster changes: nothing that a client
// was told is lost or done twice. `npm run chaos` has a fourth broker and all kinds of changes, and goes on for an hour and 300
// faults by chance, whichever is later; GREVY_SEED repeats them.
import { createWriteStream } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { status } from '@grpc/grpc-js';
import { seededRandom } from '@grevy/runtime';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import { ManagementCalls } from '@grevy/test-support/server/management-calls';
import { SlowSyncs } from '@grevy/test-support/processes/slow-syncs';
import { send } from '@grevy/test-support/rest/rest-calls';
import { startServer, type RunningServer } from '@grevy/test-support/server/running-server';
import { GatewayCalls } from '@grevy/test-support/gateway/gateway-calls';
import { ChaosReport } from './chaos-report.js';
import { CheckedDeliveries } from '@grevy/test-support/cluster/checked-deliveries';
import { CheckedLoad } from '@grevy/test-support/cluster/checked-load';
import {
  LISTENER,
  MAILED_ORDERS,
  PAID_ORDERS,
  untilAllKnow,
} from '@grevy/test-support/cluster/checked-processes';
import { ClusterOperator } from '@grevy/test-support/cluster/cluster-operator';
import {
  exportedNotes,
  notingExporter,
  type ExportedNotes,
} from '@grevy/test-support/cluster/exported-notes';
import { FAULTS, type FaultName } from './faults.js';
import { RandomChanges } from './random-changes.js';
import {
  CLUSTER_ENVIRONMENT,
  freePorts,
  NATS_SERVER,
  RunningCluster,
} from '@grevy/test-support/cluster/running-cluster';
import { leaderOf, topologyOf } from '@grevy/test-support/cluster/seen-topology';
import { expectEqualHistories } from '@grevy/test-support/cluster/stored-history';

const MINUTES = Number(process.env['GREVY_CHAOS_MINUTES'] ?? 0);
const SEED = Number(process.env['GREVY_SEED'] ?? Date.now() % 1_000_000);
/** As fast as they can while the tests run, which is short. */
const ORDERS_PER_SECOND = Number(process.env['GREVY_CHAOS_ORDERS'] ?? Infinity);
/** Only these, separated by commas. */
const CHOSEN = process.env['GREVY_FAULTS']?.split(',');
/** At the start; messages stay on these. */
const PARTITIONS = 2;
/** A change goes on only between faults. */
const CHANGE_TIMEOUT_MS = MINUTES > 0 ? 1_200_000 : 240_000;
/** For how long clients work undisturbed. Without a limit on orders, a short time brings enough of them. */
const PAUSE_MS = MINUTES > 0 ? 3000 : 1500;
/** At least, for each minute that was asked for: a busy machine takes longer for them. */
const FAULTS_PER_MINUTE = 5;
const SET_UP = { timeout: 60_000, interval: 500 };
/** In every run of the tests. */
const USUAL: readonly FaultName[] = ['data', 'cut off'];
/** What clients are told while nobody leads a partition, or when its leader was lost with their request. */
const EXPECTED: readonly unknown[] = [
  status.ABORTED,
  status.UNAVAILABLE,
  status.DEADLINE_EXCEEDED,
  status.RESOURCE_EXHAUSTED,
];

describe.skipIf(NATS_SERVER === undefined)('a cluster under load', () => {
  let cluster: RunningCluster;
  let gateways: readonly RunningServer[] = [];
  let isWhole = false;
  const report = new ChaosReport();
  let load: CheckedLoad | undefined;
  let checkedExports: ExportedNotes | undefined;
  const exported = (nodeId: number) => join(cluster.directory, `exported-${nodeId}.jsonl`);

  beforeAll(async () => {
    cluster = await RunningCluster.start({
      size: 3,
      spareBrokers: MINUTES > 0 ? 1 : 0,
      partitionsCount: PARTITIONS,
      isRelayed: true,
      slowSyncs: MINUTES > 0 ? SlowSyncs.build() : undefined,
      env: {
        ZEEBE_BROKER_GATEWAY_ENABLE: 'false',
        MANAGEMENT_ENDPOINTS_ENABLEDBYDEFAULT: 'true',
        // So little that state is evicted and read back while leaders change.
        GREVY_DATA_STATEMEMORY: '128KB',
      },
      envOf: (nodeId, directory) => notingExporter(join(directory, `exported-${nodeId}.jsonl`)),
    });
    if (MINUTES > 0) await cluster.startBroker(3);
    const start = (port: number) =>
      startServer(
        ['--contact-points', cluster.contactPoints],
        {
          ...CLUSTER_ENVIRONMENT,
          MANAGEMENT_ENDPOINT_CLUSTER_ENABLED: 'true',
          ZEEBE_GATEWAY_CLUSTER_PORT: String(port),
        },
        'gateway',
      );
    gateways = await Promise.all((await freePorts(2)).map(start));
  });

  afterAll(async () => {
    await Promise.all(gateways.map((gateway) => gateway.stop()));
    await cluster?.destroy(!isWhole);
    if (MINUTES > 0 && load !== undefined) console.log(report.text(load, checkedExports));
    if (!isWhole) console.log(`What happened, and the logs and data of all brokers: ${cluster?.directory}`);
  });

  test(
    'given clients that create, publish and complete, when brokers are lost during changes, then all that was confirmed ends once',
    async () => {
      const [first] = gateways;
      if (first === undefined) throw new Error('There are two gateways.');
      const history = createWriteStream(join(cluster.directory, 'history.txt'));
      const note = (...words: readonly unknown[]) =>
        history.write(`${[new Date().toISOString(), ...words].join(' ')}\n`);
      const calls = new GatewayCalls(first.address);
      const operator = new ClusterOperator(first, CHANGE_TIMEOUT_MS);
      const leaders = async () => {
        const { partitionCount } = (await operator.status()).routing.requestHandling;
        const topology = await topologyOf(calls);
        return Array.from({ length: partitionCount }, (_, index) => leaderOf(topology, index + 1));
      };
      const untilAllAreLed = () => vi.waitFor(leaders, { timeout: 60_000, interval: 100 });
      await untilAllAreLed();
      const resources = [
        { name: 'paid-orders.bpmn', content: PAID_ORDERS },
        { name: 'mailed-orders.bpmn', content: MAILED_ORDERS },
        { name: 'listener.bpmn', content: LISTENER },
      ];
      // On a busy machine, a leader may be taken for lost before the first fault.
      await vi.waitFor(() => calls.call('DeployResource', { resources }), SET_UP);
      await vi.waitFor(() => untilAllKnow(calls, 'paid-orders', PARTITIONS), SET_UP);
      const deliveries = new CheckedDeliveries(first.address, PARTITIONS);
      await deliveries.start();
      const clients = new CheckedLoad(
        gateways.map(({ address }) => address),
        note,
        ORDERS_PER_SECOND,
      );
      load = clients;

      const random = seededRandom(SEED);
      const changes = new RandomChanges({
        operator,
        nodeIds: cluster.running,
        random: seededRandom(SEED + 1),
        onEnd: (change, outcome, { routing }) => {
          deliveries.expectPartitions(routing.requestHandling.partitionCount);
          if (MINUTES > 0) console.log(`${new Date().toISOString()} ${change}: ${outcome}`);
          note(change, outcome);
          report.changed(`${change}, ${outcome.toLowerCase()}`);
        },
      });
      await delay(PAUSE_MS);
      if (MINUTES > 0) changes.startAll();
      else changes.startOne('add a partition');
      // The first fault is to hit the change, and not to delay its start.
      await expect.poll(async () => (await operator.status()).version).toBeGreaterThan(1);
      for (const fault of MINUTES > 0 ? byChance(random) : USUAL) {
        // The leader of a partition is what clients miss most, and the broker of its step what a change does.
        const step = (await operator.status()).pendingChange?.pending[0];
        const candidates = [...(await untilAllAreLed()), ...(step === undefined ? [] : [step.brokerId])];
        const nodeId = candidates[Math.floor(random() * candidates.length)] ?? 0;
        takeSnapshots(cluster);
        if (MINUTES > 0) console.log(`${new Date().toISOString()} ${fault}: broker ${nodeId}`);
        note(fault, 'begins: broker', nodeId);
        await FAULTS[fault](cluster, nodeId, random);
        note(fault, 'is over');
        await untilAllAreLed();
        report.had(fault);
        await delay(PAUSE_MS);
      }
      await changes.end();
      const replicas = await operator.replicas();
      // A fault in the state of a follower shows only when it leads.
      for (const [nodeId, partitionIds] of replicas) {
        note('broker', nodeId, 'is to lead all its partitions');
        await cluster.whileOthersHang(nodeId, async () => {
          const ledPartitions = async () =>
            [...(await topologyOf(calls)).leaders.values()].filter((id) => id === nodeId).length;
          await expect.poll(ledPartitions, { timeout: 60_000 }).toBe(partitionIds.length);
          await delay(PAUSE_MS);
        });
        await delay(PAUSE_MS);
      }
      const notes = async () => exportedNotes([...cluster.ports.keys()].map(exported));
      await Promise.all([clients.end(), deliveries.end(notes)]);

      expect([...clients.failures.keys()].filter((code) => !EXPECTED.includes(code))).toEqual([]);
      expect(clients.created.size).toBeGreaterThan(100);
      // Exporters were given every record, and the same end of each instance.
      const notExported = async () => {
        const { ended } = await notes();
        return [...clients.ended].filter((key) => !ended.has(key));
      };
      await expect.poll(notExported, { timeout: 60_000, interval: 1000 }).toEqual([]);
      checkedExports = await notes();
      const { missing, ended } = checkedExports;
      expect(missing).toEqual([]);
      expect([...ended].filter(([, records]) => records > 1)).toEqual([]);
      // History has them, too: every replica has written it down, or again after its data was lost.
      const inHistory = async () => {
        const body = { filter: { state: 'COMPLETED' }, page: { limit: 1 } };
        const answer = await send(first, 'POST', '/process-instances/search', { body });
        return (answer.body as { readonly page?: { readonly totalItems: number } }).page?.totalItems;
      };
      await expect.poll(inHistory, { timeout: 60_000 }).toBe(ended.size);
      await expectEqualHistories(cluster, replicas);
      // No fault damages a file, so every repair would follow a false alarm.
      for (const nodeId of cluster.running)
        expect((await cluster.wholeOutput(nodeId)).match(/.*replica of \S+ is damaged.*/g)).toBeNull();
      await clients.close();
      calls.close();
      history.end();
      isWhole = true;
    },
    360_000 + CHANGE_TIMEOUT_MS + 4 * MINUTES * 60_000,
  );
});

/** The log loses its beginning before a fault, or in the middle of one. Without a leader nothing happens. */
function takeSnapshots(cluster: RunningCluster): void {
  for (const nodeId of cluster.ports.keys()) {
    const management = new ManagementCalls(cluster.broker(nodeId).managementAddress);
    management.post('/actuator/partitions/takeSnapshot').catch(() => undefined);
  }
}

function* byChance(random: () => number): Generator<FaultName> {
  console.log(`GREVY_SEED=${SEED}`);
  const names = (Object.keys(FAULTS) as FaultName[]).filter((name) => CHOSEN?.includes(name) ?? true);
  const end = Date.now() + MINUTES * 60_000;
  for (let count = 0; count < MINUTES * FAULTS_PER_MINUTE || Date.now() < end; count += 1) {
    yield names[Math.floor(random() * names.length)] ?? 'process';
  }
}
