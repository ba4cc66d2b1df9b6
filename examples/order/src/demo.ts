// Plays the customers and the bank, while `npm start` runs the shop.
import { GrevyClient } from 'grevy/client';
import { randomUUID } from 'node:crypto';
import type { Order } from './shop.js';

const client = new GrevyClient();

function orderOf(item: string): Order {
  return { orderId: randomUUID(), customer: { name: 'Ada', tier: 'gold' }, item, quantity: 2, total: 120 };
}

async function outcomeOf(order: Order): Promise<string> {
  const result = await client.createProcessInstanceWithResult({
    bpmnProcessId: 'order',
    variables: { ...order },
  });
  return JSON.parse(result.variables).outcome;
}

const paid = orderOf('tea');
// The payment may come before the instance waits for it: the message is kept for its time to live.
await client.publishMessage({ name: 'payment-received', correlationKey: paid.orderId, timeToLive: 60_000 });
console.log(`A paid order of tea was ${await outcomeOf(paid)}.`);

console.log(`An order of coffee was ${await outcomeOf(orderOf('coffee'))}.`);

const unpaid = orderOf('tea');
await client.createProcessInstance({ bpmnProcessId: 'order', variables: { ...unpaid } });
console.log('A third order waits three days for its payment. To pay it:');
console.log(`npx grevy publish message payment-received --correlation-key ${unpaid.orderId}`);

await client.close();
