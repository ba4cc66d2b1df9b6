// All copies of a log are older than the brokers: these refuse to start, until somebody accepts the loss.
import { cp, readdir, rename, rm, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { chargeProcess } from '@grevy/test-support/models/charge-process';
import { grevyArgumentsWith } from '@grevy/test-support/repository/pages';
import { send } from '@grevy/test-support/rest/rest-calls';
import { run } from '@grevy/test-support/processes/run-program';
import { FREE_PORTS } from '@grevy/test-support/server/running-server';
import { GatewayCalls } from '@grevy/test-support/gateway/gateway-calls';
import { exportedNotes, notingExporter } from '@grevy/test-support/cluster/exported-notes';
import { NATS_SERVER, RunningCluster } from '@grevy/test-support/cluster/running-cluster';
import { shortenLog } from '@grevy/test-support/cluster/shorten-log';

const NODE_IDS = [0, 1, 2];
const [ACCEPT] = grevyArgumentsWith('docs/guides/disasters.md', 'accept-loss --partition');
const RESOURCES = [{ name: 'orders.bpmn', content: Buffer.from(chargeProcess('orders')) }];

describe.skipIf(NATS_SERVER === undefined)('three brokers whose log has lost its end', () => {
  let cluster: RunningCluster;
  let lost: readonly string[];
  let kept: readonly string[];

  const all = <T>(work: (nodeId: number) => Promise<T>) => Promise.all(NODE_IDS.map(work));
  const fileOf = (nodeId: number, name: string) => join(cluster.directory, String(nodeId), name);
  const notesFile = () => join(cluster.directory, 'notes');

  async function withCalls<T>(work: (calls: GatewayCalls) => Promise<T>): Promise<T> {
    const calls = new GatewayCalls(cluster.broker(0).address);
    return work(calls).finally(() => calls.close());
  }

  function create(count: number): Promise<readonly string[]> {
    return withCalls(async (calls) => {
      const request = { bpmnProcessId: 'orders', version: -1, variables: '{}' };
      const keys: string[] = [];
      while (keys.length < count) {
        keys.push(String((await calls.call('CreateProcessInstance', request))['processInstanceKey']));
      }
      return keys;
    });
  }

  async function shownInstances(): Promise<readonly string[]> {
    const { body } = await send(cluster.broker(0), 'POST', '/process-instances/search', { body: {} });
    const { items = [] } = body as { items?: { processInstanceKey: string }[] };
    return items.map(({ processInstanceKey }) => processInstanceKey).sort();
  }

  beforeAll(async () => {
    cluster = await RunningCluster.start({
      size: 3,
      partitionsCount: 1,
      env: { MANAGEMENT_ENDPOINTS_ENABLEDBYDEFAULT: 'true' },
      envOf: (_, directory) => notingExporter(join(directory, 'notes')),
    });
  });
  afterAll(() => cluster?.destroy());

  /** With a snapshot, some instances behind it that stay, and some that are lost. */
  async function loseEndOfLog(): Promise<void> {
    await withCalls((calls) => calls.call('DeployResource', { resources: RESOURCES }));
    const inSnapshot = await create(25);
    await shortenLog(cluster, 1);
    kept = [...inSnapshot, ...(await create(2))];
    await all((nodeId) => cluster.stopBroker(nodeId));
    await all((nodeId) => cp(fileOf(nodeId, 'nats'), fileOf(nodeId, 'older'), { recursive: true }));

    await all((nodeId) => cluster.startBroker(nodeId));
    lost = await create(10);
    await all((nodeId) => cluster.stopBroker(nodeId));
    await all(async (nodeId) => {
      await rm(fileOf(nodeId, 'nats'), { recursive: true });
      await rename(fileOf(nodeId, 'older'), fileOf(nodeId, 'nats'));
    });
  }

  test('when they start, then one ends and names the way out', async () => {
    await loseEndOfLog();
    const stopped = new AbortController();
    const starts = NODE_IDS.map((nodeId) => cluster.run(nodeId, ['start', ...FREE_PORTS], stopped.signal));

    const { exitCode, stdout, stderr } = await Promise.race(starts);
    stopped.abort();
    await Promise.all(starts);

    expect(exitCode).toBe(1);
    expect(stdout + stderr).toMatch(
      /log of partition 1 has lost records.*grevy log accept-loss --partition 1/,
    );
  }, 300_000);

  test('when all accept the loss, then what is left goes on, and new records are exported and shown', async () => {
    const accepted = await all((nodeId) => cluster.run(nodeId, ACCEPT));

    for (const { stdout } of accepted) expect(stdout).toMatch(/Partition 1 continues after position \d+/);
    const [aside = ''] = (await readdir(fileOf(0, ''))).filter((name) => name.startsWith('before-loss-1-'));
    expect((await stat(fileOf(0, join(aside, 'partition', 'state')))).isDirectory()).toBe(true);

    await rm(notesFile());
    await all((nodeId) => cluster.startBroker(nodeId));
    const added = await create(1);
    expect(BigInt(added[0])).toBeGreaterThan(BigInt(lost.at(-1)));
    await expect.poll(shownInstances).toEqual([...kept, ...added].sort());
    await expect.poll(async () => (await exportedNotes([notesFile()])).records).toBeGreaterThan(0);
  });

  test('given a broker that runs, or a partition that is not there, then the command says so', async () => {
    expect((await cluster.run(0, ACCEPT)).stderr).toMatch(/The data directory .* is in use by process/);
    expect(await cluster.run(0, ACCEPT.with(-1, '2'))).toMatchObject({
      exitCode: 2,
      stderr: "grevy: --partition is a number from 1 to 1, not '2'\n",
    });
  });
});

test('given a broker that is alone, then there is no loss to accept', async () => {
  const { exitCode, stderr } = await run('grevy', ACCEPT);
  expect(exitCode).toBe(2);
  expect(stderr).toContain('restore a backup');
});
