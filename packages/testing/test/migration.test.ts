// The test engine migrates an instance with the engine's mapping of equal ids.
import { expect, it, onTestFinished } from 'vitest';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { TestEngine } from '../src/index.js';

const ORDER = `
process order
  start: startEvent
  charge: serviceTask type=charge
  join: parallelGateway
  f1: start -> charge
  f2: charge -> join
  direct: start -> join
`;
const CHANGED = `${ORDER.replaceAll(/(?<!=)charge/g, 'collect')}  ship: serviceTask type=ship\n  f3: join -> ship`;

it('migrates an instance, which goes on in the latest version', async () => {
  const engine = await TestEngine.start();
  onTestFinished(() => engine.close());
  await engine.deploy({ name: 'order.bpmn', content: modelToXml(ORDER) });
  const order = await engine.start('order');
  await engine.deploy({ name: 'order.bpmn', content: modelToXml(CHANGED) });

  await expect(engine.migrate(order)).rejects.toThrow("active element with id 'charge'");
  await expect(engine.migrate(order, { version: 3 })).rejects.toThrow(
    "Version 3 of the process 'order' is not deployed",
  );
  await engine.migrate(order, { mapping: { charge: 'collect' } });
  await engine.jobAt('collect').complete();

  expect(order.waiting).toMatchObject([{ elementId: 'ship' }]);
  expect(order.trail.filter((id) => id === 'direct')).toHaveLength(1);
});

it('names the conflicts of a migration without migrating', async () => {
  const engine = await TestEngine.start();
  onTestFinished(() => engine.close());
  await engine.deploy({ name: 'order.bpmn', content: modelToXml(ORDER) });
  const order = await engine.start('order');
  const branch = '  pack: serviceTask type=pack\n  f3: start -> pack\n  f4: pack -> join';
  await engine.deploy({ name: 'order.bpmn', content: modelToXml(ORDER.replace('=charge', '=pay') + branch) });

  expect(await engine.checkMigration(order)).toEqual([
    { id: 'stuck-join:join:pack', message: expect.stringContaining('would wait for ever') },
    { id: 'job-type:charge', message: expect.stringContaining("keeps the job type 'charge'") },
  ]);
  expect(await engine.checkMigration(order, { version: 1 })).toEqual([]);
});
