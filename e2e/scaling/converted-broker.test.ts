// A single broker of the last release is killed, and becomes one of three by a restart.
import { existsSync } from 'node:fs';
import { cp, readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { send } from '@grevy/test-support/rest/rest-calls';
import { chargeProcess } from '@grevy/test-support/models/charge-process';
import { releasedServer } from '@grevy/test-support/clients/toolchains';
import { ManagementCalls } from '@grevy/test-support/server/management-calls';
import { FREE_PORTS, startServer } from '@grevy/test-support/server/running-server';
import { GatewayCalls } from '@grevy/test-support/gateway/gateway-calls';
import { untilAllKnow } from '@grevy/test-support/cluster/checked-processes';
import { exportedNotes, notingExporter } from '@grevy/test-support/cluster/exported-notes';
import { NATS_SERVER, RunningCluster } from '@grevy/test-support/cluster/running-cluster';

const RELEASE = await releasedServer();
const PARTITIONS = 2;
const SLOW = { timeout: 60_000, interval: 300 };

async function count(server, state) {
  const body = { filter: { state, isOutcomeUnknown: false }, page: { limit: 1 } };
  return (await send(server, 'POST', '/process-instances/search', { body })).body.page?.totalItems;
}

function callsOf({ address }) {
  const calls = new GatewayCalls(address);
  onTestFinished(() => calls.close());
  return calls;
}

describe.skipIf(RELEASE === undefined || NATS_SERVER === undefined)('a single broker', () => {
  test('becomes one of a cluster with its instances, history and exporter positions', async () => {
    const exported = (name, directory) => join(directory, `exported-${name}.jsonl`);
    // With one replica, partition 2 moves to a broker that has nobody to fetch its history from.
    const cluster = await RunningCluster.prepare({
      size: 3,
      partitionsCount: PARTITIONS,
      env: { ZEEBE_BROKER_CLUSTER_REPLICATIONFACTOR: '1' },
      envOf: (nodeId, directory) => notingExporter(exported(nodeId, directory)),
    });
    onTestFinished(() => cluster.destroy());
    const data = join(cluster.directory, '0');
    const alone = {
      ...notingExporter(exported('alone', cluster.directory)),
      ZEEBE_BROKER_CLUSTER_PARTITIONSCOUNT: String(PARTITIONS),
      ZEEBE_BROKER_DATA_LOGSEGMENTSIZE: '1MB',
      MANAGEMENT_ENDPOINTS_ENABLEDBYDEFAULT: 'true',
    };
    const single = await startServer(['--data', data], alone, 'start', RELEASE);
    onTestFinished(async () => void (await single.stop('SIGKILL')));
    const before = callsOf(single);
    await before.call('DeployResource', {
      resources: [{ name: 'charge.bpmn', content: Buffer.from(chargeProcess('orders')) }],
    });
    await untilAllKnow(before, 'orders', PARTITIONS);
    const keys = [];
    const request = { bpmnProcessId: 'orders', version: -1, variables: `{"a":"${'x'.repeat(450_000)}"}` };
    for (let index = 0; index < 8; index++) {
      const created = await before.call('CreateProcessInstance', request);
      keys.push(created.processInstanceKey);
    }
    for (const processInstanceKey of keys.splice(0, 4))
      await before.call('CancelProcessInstance', { processInstanceKey });
    // The first records go, so that the cluster needs the checkpoint and the read model.
    const segments = async () => {
      await new ManagementCalls(single.managementAddress).post('/actuator/partitions/takeSnapshot');
      return readdir(join(data, 'partitions/2/log'));
    };
    await expect.poll(segments, SLOW).not.toContain('segment-0000000001.log');
    await before.call('CancelProcessInstance', { processInstanceKey: keys.pop() });
    await single.stop('SIGKILL');

    await cp(data, join(cluster.directory, 'second'), { recursive: true });
    await cp(data, join(cluster.directory, 'late'), { recursive: true });
    await expect(cluster.startBesides('second', 1, {})).rejects.toThrow('Only broker 0 can bring data');
    await expect(
      cluster.startBesides('second', 0, { ZEEBE_BROKER_CLUSTER_PARTITIONSCOUNT: '3' }),
    ).rejects.toThrow('It has 2 partition(s), not 3');

    // The first attempt is killed while it copies.
    const others = [2, 1].map((nodeId) => cluster.startBroker(nodeId));
    const isCopying = () => cluster.hasStream(0, 'log_1');
    await cluster.killWhen(0, ['start', ...FREE_PORTS], isCopying);
    await Promise.all([...others, cluster.startBroker(0)]);

    expect(cluster.broker(1).output()).toContain('The history of partition 2 is being fetched');
    expect(existsSync(join(data, 'partitions/2/log'))).toBe(false);
    await expect.poll(() => count(cluster.broker(2), 'TERMINATED'), SLOW).toBe(5);
    const after = callsOf(cluster.broker(2));
    for (const processInstanceKey of keys) await after.call('CancelProcessInstance', { processInstanceKey });
    await expect.poll(() => count(cluster.broker(2), 'TERMINATED'), SLOW).toBe(8);
    const notesOf = (names) => exportedNotes(names.map((name) => exported(name, cluster.directory)));
    const { records } = await notesOf(['alone']);
    await expect.poll(async () => (await notesOf(['alone', 0, 1])).records, SLOW).toBeGreaterThan(records);
    expect((await notesOf(['alone', 0, 1])).missing).toEqual([]);

    await cluster.stopBroker(0);
    await expect(startServer(['--data', data], alone)).rejects.toThrow('has been converted');
    await expect(startServer(['--data', data], alone, 'start', RELEASE)).rejects.toThrow(
      'has been converted',
    );
    await expect(cluster.startBesides('late', 0, {})).rejects.toThrow('already exists');
  });
});
