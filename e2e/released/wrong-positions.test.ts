// The previous release stored any value that an exporter gave as its position. Its data opens, and no record is skipped.
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { GrevyClient } from '@grevy/client';
import { releasedServer } from '@grevy/test-support/clients/toolchains';
import { directoryWith } from '@grevy/test-support/mocks/temporary-files';
import { chargeProcess } from '@grevy/test-support/models/charge-process';
import { startServer } from '@grevy/test-support/server/running-server';
import { expect, it, onTestFinished } from 'vitest';

const POLLING = { timeout: 60_000 };
/** By the ID of the exporter, what its `open` returns. */
const WRONG = {
  text: '{ position: "2" }',
  bare: '2',
  fraction: '{ position: 1e6 + 0.5 }',
  far: '{ position: 1e6 }',
};

/** An exporter without its own position, or one whose `open` returns a value and whose target then fails. */
const exporterWith = (notes: string, opened?: string) => `import { appendFileSync } from 'node:fs';
  export default () => ({
    configure() {},
    open: () => (${opened}),
    exportBatch({ records }) {
      if (${opened !== undefined}) throw new Error('down');
      for (const { position } of records) appendFileSync(${JSON.stringify(notes)}, position + '\\n');
    },
  });`;

it('stops the exporters whose positions 1.6 has stored wrongly, and exports everything once they are corrected', async (context) => {
  const released = await releasedServer();
  if (released === undefined) return context.skip('The clone has no history');
  const directory = directoryWith();
  const ids = Object.keys(WRONG);
  const notesOf = (id: string) => join(directory, `${id}.txt`);
  const noted = (id: string) =>
    new Set(existsSync(notesOf(id)) ? readFileSync(notesOf(id), 'utf8').split('\n') : []);
  async function start(opened: Record<string, string>, entry?: string) {
    const env = {};
    for (const id of [...ids, 'other']) {
      const module = join(directory, `${id}.mjs`);
      writeFileSync(module, exporterWith(notesOf(id), opened[id]));
      env[`ZEEBE_BROKER_EXPORTERS_${id.toUpperCase()}_JARPATH`] = module;
    }
    const server = await startServer(['--data', join(directory, 'data')], env, 'start', entry);
    onTestFinished(async () => void (await server.stop('SIGKILL')));
    const client = new GrevyClient({ address: server.address, environment: {} });
    const resources = [{ name: 'order.bpmn', content: Buffer.from(chargeProcess('order')) }];
    const before = noted('other').size;
    await client.deployResource({ resources });
    await client.createProcessInstance({ bpmnProcessId: 'order' });
    await client.close();
    await expect.poll(() => noted('other').size, POLLING).toBeGreaterThan(before + 10);
    return { ...server, health: () => fetch(`http://${server.managementAddress}/health`) };
  }

  await (await start(WRONG, released)).stop();
  const stored = JSON.parse(readFileSync(join(directory, 'data/partitions/1/exporters.json'), 'utf8'));
  expect(ids.map((id) => stored[id].position)).toEqual(['2', undefined, 1e6 + 0.5, 1e6]);

  const upgraded = await start(WRONG);
  await expect.poll(async () => (await upgraded.health()).status, POLLING).toBe(503);
  for (const id of ids) {
    await expect.poll(() => upgraded.output(), POLLING).toContain(`Exporter '${id}': expected`);
    expect(upgraded.output()).toContain(`has stored a wrong position for the exporter '${id}'`);
  }
  await upgraded.stop();

  const corrected = await start({});
  for (const id of ids)
    await expect.poll(() => [...noted('other')].filter((each) => !noted(id).has(each)), POLLING).toEqual([]);
  expect((await corrected.health()).ok).toBe(true);
}, 600_000);
