// The figures and the ports of `grevy demo --cluster`. e2e/install/cluster-demo.test.ts runs the whole demo.
import { once } from 'node:events';
import { createServer } from 'node:net';
import { expect, it, onTestFinished, vi } from 'vitest';
import { freePort } from '@grevy/test-support/network/free-port';
import { gatewayPorts } from '../src/demo/cluster/demo-ports.js';
import { MeasuredLoad } from '../src/demo/cluster/measured-load.js';

async function openLoad() {
  const workers = new Map();
  const client = {
    deployResource: vi.fn(),
    openWorker: (worker) => workers.set(worker.type, worker),
    createProcessInstance: vi.fn(async () => ({})),
    completeJob: vi.fn(async () => ({})),
    publishMessage: vi.fn(async () => ({})),
  };
  const load = new MeasuredLoad(client, () => undefined);
  await load.open();
  const handle = (type, key, orderId = 'DEMO-1') =>
    workers.get(`demo-${type}`).handler({ key }, { variables: { orderId } });
  return { load, client, workers, handle };
}

it('counts every failed call and every job that runs again', async () => {
  const { load, client, workers, handle } = await openLoad();
  await load.placeOrder();
  for (const call of [client.createProcessInstance, client.completeJob, client.publishMessage])
    call.mockRejectedValueOnce(new Error('aborted'));

  await load.placeOrder();
  await handle('send-invoice', '1');
  await handle('send-invoice', '1');
  workers.get('demo-ship-parcel').onError(new Error('broken stream'));
  await handle('ship-parcel', '2');
  await handle('ship-parcel', '3', 'of a visitor');

  expect(load.figures).toMatchObject({ started: 1, completed: 1, failedCalls: 4, jobsRunTwice: 1 });
});

it('takes the wait for a job as a pause, although no call is open', async () => {
  const now = vi.spyOn(performance, 'now').mockReturnValue(0);
  onTestFinished(() => now.mockRestore());
  const { load, handle } = await openLoad();
  await load.placeOrder();

  now.mockReturnValue(700);
  await handle('send-invoice', '1');
  now.mockReturnValue(900);
  await handle('ship-parcel', '2');

  expect(load.figures.longestPauseMs).toBe(700);
});

it('takes a usual port only if it is free', async () => {
  const holder = createServer().listen(0, '127.0.0.1');
  await once(holder, 'listening');
  onTestFinished(() => void holder.close());
  const usual = { port: await freePort(), restPort: holder.address().port };

  const ports = await gatewayPorts({ port: undefined, restPort: undefined }, usual);

  expect(ports.port).toBe(usual.port);
  expect([0, usual.restPort]).not.toContain(ports.restPort);
});
