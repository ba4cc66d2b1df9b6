// An exporter that is missing from the settings is also known to added partitions and after a restore, so it skips no record there.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { ClusterOperator } from '@grevy/test-support/cluster/cluster-operator';
import { NATS_SERVER, RunningCluster } from '@grevy/test-support/cluster/running-cluster';
import { directoryWith } from '@grevy/test-support/mocks/temporary-files';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { run } from '@grevy/test-support/processes/run-program';
import { deployed } from '@grevy/test-support/rest/rest-calls';
import { temporaryBackupStore } from '@grevy/test-support/server/backup-store';
import { ManagementCalls } from '@grevy/test-support/server/management-calls';
import { expect, it, onTestFinished } from 'vitest';

const EVENTUALLY = { timeout: 40_000, interval: 250 };

it.for([1, 2])('with %i brokers', { timeout: 280_000 }, async (size, test) => {
  test.skip(size > 1 && NATS_SERVER === undefined);
  const file = join(directoryWith(), 'audit');
  const exporter = {
    ZEEBE_BROKER_EXPORTERS_AUDIT_JARPATH: fileURLToPath(new URL('listing-exporter.mjs', import.meta.url)),
    ZEEBE_BROKER_EXPORTERS_AUDIT_CLASSNAME: 'ByServer',
    ZEEBE_BROKER_EXPORTERS_AUDIT_ARGS_FILE: file,
  };
  let variables: Record<string, string> = exporter;
  // With one replica, the broker that gets the added partition does not have the first one.
  const env = { ...temporaryBackupStore(), ZEEBE_BROKER_CLUSTER_REPLICATIONFACTOR: '1' };
  const options = { size, partitionsCount: 1, env, envOf: () => variables };
  const original = await RunningCluster.start(options);
  onTestFinished(() => original.destroy());
  let cluster = original;

  const nodeIds = Array.from({ length: size }, (_, nodeId) => nodeId);
  const stop = () => Promise.all(nodeIds.map((nodeId) => cluster.stopBroker(nodeId)));
  const restartWith = async (settings: Record<string, string>) => {
    await stop();
    variables = settings;
    await Promise.all(nodeIds.map((nodeId) => cluster.startBroker(nodeId)));
  };
  const succeeds = async (line: string) => {
    await cluster.whenLeadersAreKnownTo(0);
    const words = [...line.split(' '), '--management-address', cluster.broker(0).managementAddress];
    const { exitCode, stderr } = await run('grevy', words);
    expect(exitCode, stderr).toBe(0);
  };
  const partitionsThatMiss = async () => {
    const calls = nodeIds.map((nodeId) => new ManagementCalls(cluster.broker(nodeId).managementAddress));
    const scrapes = await Promise.all(calls.map((each) => each.get('/actuator/prometheus')));
    const lines = scrapes.flatMap(({ text }) => text.match(/^grevy_exporter_missing.*"audit".* 1$/gm) ?? []);
    return lines.map((line) => /partition="(\d)"/.exec(line)?.[1]).sort();
  };
  const firstRecords = () => readFileSync(file, 'utf8').match(/^1$/gm)?.length;

  await deployed(cluster.broker(0), modelToXml('process short\n start: startEvent'));
  await expect.poll(firstRecords, EVENTUALLY).toBe(1);
  await restartWith({});
  // A young cluster may still be creating the stream of its configuration, so the operator repeats the request.
  await new ClusterOperator(cluster.broker(0), 120_000).change({ partitions: { count: 2 } });
  await expect.poll(partitionsThatMiss, EVENTUALLY).toEqual(['1', '2']);

  await succeeds('backup create 1');
  await stop();
  cluster = await RunningCluster.restore(options, 1);
  onTestFinished(() => cluster.destroy());
  await expect.poll(partitionsThatMiss, EVENTUALLY).toEqual(['1', '2']);

  await restartWith(exporter);
  await expect.poll(firstRecords, EVENTUALLY).toBe(3);
  expect(await partitionsThatMiss()).toEqual([]);
});
