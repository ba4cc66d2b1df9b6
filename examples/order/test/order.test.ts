import { TestEngine } from 'grevy/testing';
import 'grevy/testing/vitest';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { Shop, type Order } from '../src/shop.js';
import { openWorkers } from '../src/workers.js';

let engine: TestEngine;
let shop: Shop;

beforeEach(async () => {
  engine = await TestEngine.start();
  shop = new Shop({ tea: 10 });
  await engine.deploy('models');
  openWorkers(engine.client, shop);
});

afterEach(() => engine.close());

function place(details: Partial<Order> = {}) {
  const customer = { name: 'Ada', tier: 'standard' };
  return engine.start('order', { orderId: 'A-1', customer, item: 'tea', quantity: 2, total: 40, ...details });
}

it('ships an order when its own payment arrives', async () => {
  const first = await place({ orderId: 'A-1' });
  const second = await place({ orderId: 'A-2' });

  await engine.publish('payment-received', { correlationKey: 'A-2' });

  expect(first).toWaitAt('await-payment');
  expect(second).toHavePassed('payment-received', 'ship-order', 'shipped');
  expect([...shop.shipped]).toEqual(['A-2']);
});

it.each([
  { tier: 'gold', total: 100, due: 85 },
  { tier: 'gold', total: 40, due: 36 },
  { tier: 'standard', total: 100, due: 95 },
  { tier: 'standard', total: 40, due: 40 },
] as const)('invoices $due for an order of $total by a $tier customer', async ({ tier, total, due }) => {
  await place({ customer: { name: 'Ada', tier }, total });

  expect(shop.invoices.get('A-1')).toBe(due);
});

it('cancels an order that is not paid within three days, and releases its stock', async () => {
  const order = await place();
  await engine.advance('P2DT23H');
  expect(order).toBeActive();
  expect(shop.inStock('tea')).toBe(8);

  await engine.advance('PT1H');

  expect(order).toHavePassed('payment-overdue', 'cancelled');
  expect(shop.inStock('tea')).toBe(10);
});

it('rejects an order that is out of stock, and tells the customer', async () => {
  const order = await place({ quantity: 11 });

  expect(order).toHavePassed('out-of-stock', 'rejected');
  expect(shop.notices.get('A-1')).toBe('Sorry, we have run out of tea.');
  expect(shop.invoices.size).toBe(0);
});
