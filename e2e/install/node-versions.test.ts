// The built server on the lowest Node that `engines` allows, and on the newest. Their `node:sqlite` differs,
// so each one has to find what it has stored, before and after a restart.
import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { deployed, send } from '@grevy/test-support/rest/rest-calls';
import { chargeProcess } from '@grevy/test-support/models/charge-process';
import { ENTRIES, startProgram } from '@grevy/test-support/processes/run-program';
import { FREE_PORTS, whenReady, type RunningServer } from '@grevy/test-support/server/running-server';
import { canInstallNode, NODE_VERSIONS, nodeProgram } from '@grevy/test-support/processes/node-programs';

async function start(node: string, data: string): Promise<RunningServer> {
  const child = startProgram('grevy', ['start', ...FREE_PORTS, '--data', data], {}, ENTRIES.grevy, node);
  onTestFinished(() => void child.kill('SIGKILL'));
  return whenReady(child);
}

async function ordersOf(server: RunningServer, customer: string): Promise<unknown> {
  const variables = [{ name: 'customer', value: JSON.stringify(customer) }];
  const body = { filter: { processDefinitionId: 'order', state: 'ACTIVE', variables } };
  return (await send(server, 'POST', '/process-instances/search', { body })).body;
}

it('begins with the lowest version that package.json allows', async () => {
  const { engines } = JSON.parse(
    await readFile(new URL('../../packages/grevy/package.json', import.meta.url), 'utf8'),
  );

  expect(`${engines.node}.0`).toBe(`>=${NODE_VERSIONS[0]}`);
});

describe.skipIf(!canInstallNode)('the server', () => {
  it.each(NODE_VERSIONS)('finds an instance by its variable on Node %s', async (version) => {
    const node = await nodeProgram(version);
    const data = await mkdtemp(join(tmpdir(), 'grevy-node-'));
    onTestFinished(() => rm(data, { recursive: true, force: true, maxRetries: 3 }));
    const server = await start(node, data);
    expect((await deployed(server, chargeProcess('order'))).status).toBe(200);
    const create = (customer: string) =>
      send(server, 'POST', '/process-instances', {
        body: { processDefinitionId: 'order', variables: { customer } },
      });

    await create('Grace');
    const { processInstanceKey } = (await create('Ada')).body as { processInstanceKey: string };

    const found = { items: [{ processInstanceKey }] };
    await expect.poll(() => ordersOf(server, 'Ada')).toMatchObject(found);
    expect(await server.stop()).toBe(0);
    const restarted = await start(node, data);
    await expect.poll(() => ordersOf(restarted, 'Ada')).toMatchObject(found);
    expect(await restarted.stop()).toBe(0);
  });
});
