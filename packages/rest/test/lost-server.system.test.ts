// Operations on many instances survive a server that is lost in the middle of them.
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { GrevyClient } from '@grevy/client';
import { expect, it, onTestFinished } from 'vitest';
import { deployWork, startWork } from '@grevy/test-support/clients/work-process';
import { startServer, type RunningServer } from '@grevy/test-support/server/running-server';
import { send } from '@grevy/test-support/rest/rest-calls';

const INSTANCES = 400;

async function activeInstances(server: RunningServer): Promise<unknown> {
  const { body } = await send(server, 'POST', '/process-instances/search', {
    body: { filter: { state: 'ACTIVE' }, page: { limit: 1 } },
  });
  return (body as { page: { totalItems: number } }).page.totalItems;
}

it('given a server that is killed while it cancels many instances, when it starts again, then it cancels the rest', async () => {
  const data = await mkdtemp(join(tmpdir(), 'grevy-lost-'));
  let server = await startServer(['--data', data]);
  onTestFinished(async () => {
    await server.stop();
    await rm(data, { recursive: true, force: true });
  });
  const client = new GrevyClient({ address: server.address, environment: {} });
  await deployWork(client, 'order');
  await startWork(client, 'order', INSTANCES);
  await client.close();
  await expect.poll(() => activeInstances(server), { timeout: 20_000 }).toBe(INSTANCES);

  const begun = await send(server, 'POST', '/process-instances/cancellation', {
    body: { filter: { state: 'ACTIVE' } },
  });
  const { batchOperationKey } = begun.body as { batchOperationKey: string };
  await server.stop('SIGKILL');
  server = await startServer(['--data', data]);

  const operation = async () =>
    (await send(server, 'GET', `/batch-operations/${batchOperationKey}`)).body as Readonly<
      Record<string, unknown>
    >;
  await expect.poll(async () => (await operation())['state'], { timeout: 30_000 }).toBe('COMPLETED');
  expect(await operation()).toMatchObject({ operationsTotalCount: INSTANCES });
  await expect.poll(() => activeInstances(server), { timeout: 20_000 }).toBe(0);
});
