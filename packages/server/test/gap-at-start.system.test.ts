// A single server whose history has a gap starts all the same, and fills the gap or says what is missing (ADR 49).
import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { directoryWith } from '@grevy/test-support/mocks/temporary-files';
import { chargeProcess } from '@grevy/test-support/models/charge-process';
import { deployed, send } from '@grevy/test-support/rest/rest-calls';
import { ManagementCalls } from '@grevy/test-support/server/management-calls';
import { type RunningServer, startServer } from '@grevy/test-support/server/running-server';
import { expect, onTestFinished, test } from 'vitest';

const WAIT = { timeout: 60_000, interval: 100 };
const SETTINGS = { ZEEBE_BROKER_DATA_LOGSEGMENTSIZE: '1MB', MANAGEMENT_ENDPOINTS_ENABLEDBYDEFAULT: 'true' };
const INSTANCES = 6;

const search = (server: RunningServer) => send(server, 'POST', '/process-instances/search', { body: {} });
const count = async (server: RunningServer) => (await search(server)).body.page?.totalItems;

async function startOrdersAndCompact(server: RunningServer, data: string): Promise<void> {
  const segments = () =>
    readdirSync(join(data, 'partitions', '1', 'log')).filter((name) => name.startsWith('segment'));
  const [firstSegment] = segments();
  for (let index = 0; index < INSTANCES; index++) {
    const variables = { text: String(index).repeat(400_000) };
    await send(server, 'POST', '/process-instances', { body: { processDefinitionId: 'orders', variables } });
  }
  const compacted = async () => {
    await new ManagementCalls(server.managementAddress).post('/actuator/partitions/takeSnapshot');
    return segments();
  };
  await expect.poll(compacted, WAIT).not.toContain(firstSegment);
}

test('searches name the missing bytes, and the next start fills the gap', async () => {
  const data = join(directoryWith(), 'data');
  let server = await startServer(['--data', data], SETTINGS);
  onTestFinished(() => server.stop());
  await deployed(server, chargeProcess('orders'));
  await startOrdersAndCompact(server, data);
  await server.stop();
  rmSync(join(data, 'read-model'), { recursive: true });

  const threshold = { ZEEBE_BROKER_DATA_DISK_FREESPACE_PROCESSING: '1000000GB' };
  server = await startServer(['--data', data], { ...SETTINGS, ...threshold });

  const reason =
    /not enough disk space for filling the gap in the history of partition 1: \d+ bytes are missing/;
  const { status, body } = await search(server);
  expect([status, body.detail]).toEqual([503, expect.stringMatching(reason)]);
  expect(server.output()).toMatch(reason);

  await server.stop();
  server = await startServer(['--data', data], SETTINGS);
  await expect.poll(() => count(server), WAIT).toBe(INSTANCES);
});

test.each([
  ['this version', false],
  ['1.5, which keeps its position', true],
])('the read model comes back after a compaction without it by %s', async (_, isKept) => {
  const data = join(directoryWith(), 'data');
  const positions = join(data, 'partitions', '1', 'exporters.json');
  let server = await startServer(['--data', data], SETTINGS);
  onTestFinished(() => server.stop());
  await deployed(server, chargeProcess('orders'));
  await send(server, 'POST', '/process-instances', { body: { processDefinitionId: 'orders' } });
  await expect.poll(() => count(server), WAIT).toBe(1);
  await server.stop();
  const stale = readFileSync(positions);
  server = await startServer(['--data', data, '--no-read-model'], SETTINGS);
  await startOrdersAndCompact(server, data);
  await server.stop();
  if (isKept) writeFileSync(positions, stale);

  server = await startServer(['--data', data], SETTINGS);

  await send(server, 'POST', '/process-instances', { body: { processDefinitionId: 'orders' } });
  await expect.poll(() => count(server), WAIT).toBe(1 + INSTANCES + 1);
});
