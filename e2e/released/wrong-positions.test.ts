// Version 1.6 stored any value that an exporter gave as its position. Its data opens, and no record is skipped.
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { withChecksum } from '@grevy/broker';
import { GrevyClient } from '@grevy/client';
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

/** The positions that 1.6 stored for these exporters. */
const STORED = { text: '2', bare: undefined, fraction: 1e6 + 0.5, far: 1e6 };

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

it('stops the exporters whose positions 1.6 has stored wrongly, and exports everything once they are corrected', async () => {
  const directory = directoryWith();
  const ids = Object.keys(WRONG);
  const notesOf = (id: string) => join(directory, `${id}.txt`);
  const noted = (id: string) =>
    new Set(existsSync(notesOf(id)) ? readFileSync(notesOf(id), 'utf8').split('\n') : []);
  async function start(opened: Record<string, string>) {
    const env = {};
    for (const id of [...ids, 'other']) {
      const module = join(directory, `${id}.mjs`);
      writeFileSync(module, exporterWith(notesOf(id), opened[id]));
      env[`ZEEBE_BROKER_EXPORTERS_${id.toUpperCase()}_JARPATH`] = module;
    }
    const server = await startServer(['--data', join(directory, 'data')], env);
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

  await (await start(Object.fromEntries(ids.map((id) => [id, 'undefined'])))).stop();
  const file = join(directory, 'data/partitions/1/exporters.json');
  const stored = JSON.parse(readFileSync(file, 'utf8'));
  for (const [id, position] of Object.entries(STORED))
    stored[id] = withChecksum({ position, deliveredPosition: position });
  writeFileSync(file, JSON.stringify(stored));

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
