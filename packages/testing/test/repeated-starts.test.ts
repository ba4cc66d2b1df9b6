import { expect, it } from 'vitest';
import { TestEngine } from '../src/index.js';
import { model } from './support/model.js';

const order = model('process order\n start: startEvent\n end: endEvent\n f1: start -> end');

it('gives the same instance for the same key, in one tenant and for one day', async () => {
  await using engine = await TestEngine.start({ partitions: 3, tenants: ['north'] });
  const north = engine.tenant('north');
  await Promise.all([engine.deploy(order), north.deploy(order)]);
  const start = async (where = engine) => (await where.start('order', {}, { idempotencyKey: 'order-1' })).key;

  const first = await start();
  expect(await start()).toBe(first);
  expect(await start(north)).not.toBe(first);
  await engine.advance('P1D');
  expect(await start()).not.toBe(first);
});

it('keeps a business ID taken if the settings say so', async () => {
  await using engine = await TestEngine.start({ settings: { businessIdRetentionMs: 60_000 } });
  await engine.deploy(order);
  await engine.start('order', {}, { businessId: 'A-1' });

  await expect(engine.start('order', {}, { businessId: 'A-1' })).rejects.toThrow('was started recently');
});
