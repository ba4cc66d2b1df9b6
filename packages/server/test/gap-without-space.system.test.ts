// A single server whose disk has no space to fill a gap in its history starts all the same, and says what is missing (ADR 49).
import { readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { directoryWith } from '@grevy/test-support/mocks/temporary-files';
import { chargeProcess } from '@grevy/test-support/models/charge-process';
import { deployed, send } from '@grevy/test-support/rest/rest-calls';
import { ManagementCalls } from '@grevy/test-support/server/management-calls';
import { startServer } from '@grevy/test-support/server/running-server';
import { expect, onTestFinished, test } from 'vitest';

const WAIT = { timeout: 60_000, interval: 100 };
const SETTINGS = { ZEEBE_BROKER_DATA_LOGSEGMENTSIZE: '1MB', MANAGEMENT_ENDPOINTS_ENABLEDBYDEFAULT: 'true' };
const INSTANCES = 6;

test('searches name the missing bytes, and the next start fills the gap', { timeout: 180_000 }, async () => {
  const data = join(directoryWith(), 'data');
  let server = await startServer(['--data', data], SETTINGS);
  onTestFinished(() => server.stop());
  const search = () => send(server, 'POST', '/process-instances/search', { body: {} });
  const count = async () => (await search()).body.page?.totalItems;
  const segments = () =>
    readdirSync(join(data, 'partitions', '1', 'log')).filter((name) => name.startsWith('segment'));
  await deployed(server, chargeProcess('orders'));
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
  await server.stop();
  rmSync(join(data, 'read-model'), { recursive: true });

  const threshold = { ZEEBE_BROKER_DATA_DISK_FREESPACE_PROCESSING: '1000000GB' };
  server = await startServer(['--data', data], { ...SETTINGS, ...threshold });

  const reason =
    /not enough disk space for filling the gap in the history of partition 1: \d+ bytes are missing/;
  const { status, body } = await search();
  expect([status, body.detail]).toEqual([503, expect.stringMatching(reason)]);
  expect(server.output()).toMatch(reason);

  await server.stop();
  server = await startServer(['--data', data], SETTINGS);
  await expect.poll(count, WAIT).toBe(INSTANCES);
});
