// A cluster of a release under load, whose brokers a test restarts as another version.
import { join } from 'node:path';
import { expect, onTestFinished } from 'vitest';
import { connect } from '../../packages/read-model/src/storage/sqlite.js';
import { ManagementCalls } from '@grevy/test-support/server/management-calls';
import { startServer, type RunningServer } from '@grevy/test-support/server/running-server';
import { GatewayCalls } from '@grevy/test-support/gateway/gateway-calls';
import { CheckedDeliveries } from '@grevy/test-support/cluster/checked-deliveries';
import { LISTENER, untilAllKnow } from '@grevy/test-support/cluster/checked-processes';
import { exportedNotes, notingExporter } from '@grevy/test-support/cluster/exported-notes';
import { CLUSTER_ENVIRONMENT, freePorts, RunningCluster } from '@grevy/test-support/cluster/running-cluster';
import { askServer } from '@grevy/test-support/nats/log-extent';
import { topologyOf } from '@grevy/test-support/cluster/seen-topology';

const PARTITIONS = 3;
export const EVENTUALLY = { timeout: 60_000, interval: 250 };
/** What a broker logs when it meets data that it cannot read. */
const UNREADABLE = /newer version|unknown (table|value type|intent)/i;

async function deployListener({ address }: RunningServer): Promise<void> {
  const calls = new GatewayCalls(address);
  await calls.call('DeployResource', { resources: [{ name: 'listener.bpmn', content: LISTENER }] });
  await untilAllKnow(calls, 'listener', PARTITIONS);
  calls.close();
}

export const managementOf = ({ managementAddress }: RunningServer) => new ManagementCalls(managementAddress);

/** Starts a standalone gateway of this version or of a release. */
export async function startGateway(cluster: RunningCluster, release?: string) {
  const [port] = await freePorts(1);
  const environment = { ...CLUSTER_ENVIRONMENT, ZEEBE_GATEWAY_CLUSTER_PORT: String(port) };
  const gateway = await startServer(
    ['--contact-points', cluster.contactPoints],
    environment,
    'gateway',
    release,
  );
  onTestFinished(async () => void (await gateway.stop()));
  return gateway;
}

/** A cluster of a release with a standalone gateway, through which messages and signals are sent from now on. */
export async function clusterUnderLoad(release: string | undefined, pauseMs?: number) {
  const exported = (nodeId: number, directory: string) => join(directory, `exported-${nodeId}.jsonl`);
  const cluster = await RunningCluster.start({
    size: 3,
    partitionsCount: PARTITIONS,
    firstEntry: release,
    env: { MANAGEMENT_ENDPOINTS_ENABLEDBYDEFAULT: 'true' },
    envOf: (nodeId, directory) => notingExporter(exported(nodeId, directory)),
  });
  onTestFinished(() => cluster.destroy());
  const gateway = await startGateway(cluster, release);
  await deployListener(gateway);
  const deliveries = new CheckedDeliveries(gateway.address, PARTITIONS, pauseMs);
  await deliveries.start();
  const notes = () =>
    exportedNotes([...cluster.ports.keys()].map((nodeId) => exported(nodeId, cluster.directory)));
  return { cluster, gateway, deliveries, notes };
}

export async function restart(cluster: RunningCluster, nodeId: number, release?: string) {
  expect(await cluster.stopBroker(nodeId)).toBe(0);
  return startAndLead(cluster, nodeId, release);
}

/** Starts a broker as this version or as a release. It leads again, and the others have to read what it writes. */
export async function startAndLead(cluster: RunningCluster, nodeId: number, release?: string) {
  const broker = await cluster.startBroker(nodeId, release);
  const calls = new GatewayCalls(broker.address);
  const leader = async () => {
    expect(
      (await managementOf(broker).post('/actuator/rebalance')).status,
      'the endpoint is enabled',
    ).not.toBe(404);
    return (await topologyOf(calls)).leaders.get(nodeId + 1);
  };
  await expect.poll(leader, { ...EVENTUALLY, interval: 1000 }).toBe(nodeId);
  calls.close();
  return broker;
}

export function expectAllReadable(cluster: RunningCluster): void {
  for (const nodeId of cluster.running) expect(cluster.broker(nodeId).output()).not.toMatch(UNREADABLE);
}

/** The feature levels that these partitions have stored, as their leaders announce them. */
export function storedFeatureLevels(cluster: RunningCluster, partitionIds: readonly number[]) {
  return askServer(join(cluster.directory, String(cluster.running[0]), 'nats'), async (connection) => {
    const levels = new Map<number, number | undefined>();
    for await (const heartbeat of connection.subscribe('grevy.zeebe-cluster.beat')) {
      for (const { partitionId, role, featureLevel } of heartbeat.json().partitions)
        if (role === 'leader') levels.set(partitionId, featureLevel);
      if (partitionIds.every((id) => levels.has(id))) break;
    }
    return partitionIds.map((id) => levels.get(id));
  });
}

const readModelsOf = (cluster: RunningCluster, nodeId: number) =>
  join(cluster.directory, String(nodeId), 'read-model');

/** The ended instances in a broker's own files, whoever would answer a search. Those of the unretried clients keep changing. */
export function endedInstancesOn(cluster: RunningCluster, nodeId: number): number {
  let count = 0;
  for (let partitionId = 1; partitionId <= PARTITIONS; partitionId += 1) {
    const database = connect(join(readModelsOf(cluster, nodeId), String(partitionId), 'read-model.db'), true);
    count += Number(
      database
        .prepare(
          "SELECT count(*) AS n FROM processInstances WHERE state > 0 AND process NOT IN (SELECT id FROM processes WHERE processId GLOB 'at-*-gateway')",
        )
        .get()?.['n'],
    );
    database.close();
  }
  return count;
}
