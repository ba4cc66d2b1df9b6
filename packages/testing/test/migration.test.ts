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

it('keeps the variables of a migrated instance, and adds nothing to its trace', async () => {
  await using engine = await TestEngine.start();
  const content = modelToXml(ORDER.replace('type=charge', 'type=charge in.sum="=total"'));
  await engine.deploy({ name: 'order.bpmn', content });
  const order = await engine.start('order', { total: 5 });
  await engine.jobAt('charge').fail({ retries: 0, errorMessage: 'Boom' });
  const { story } = order;
  await engine.deploy({ name: 'order.bpmn', content: content.replaceAll('f2', 'g2') });

  await engine.migrate(order);

  expect([order.variables, order.allVariables]).toEqual([{ total: 5 }, { total: 5, sum: 5 }]);
  expect(order.story).toEqual(story);
});

it('says why it cannot migrate or check an instance', { tags: 'long' }, async () => {
  await using engine = await TestEngine.start({ partitions: 2 });
  await engine.deploy({ name: 'order.bpmn', content: modelToXml(ORDER) });
  const [ended, order] = [await engine.start('order'), await engine.start('order')];
  await engine.jobAt('charge').complete();

  await expect(engine.migrate(ended)).rejects.toThrow(`The process instance ${ended.key} is not active.`);
  await expect(engine.migrate(order, { processId: 'sale' })).rejects.toThrow(
    "The process 'sale' is not deployed.",
  );
  expect(await engine.checkMigration(order)).toEqual([]);
  engine.pause();
  await expect(engine.checkMigration(order)).rejects.toThrow(
    `The migration of the process instance ${order.key} was not checked. Is its partition paused?`,
  );
});
