// The thread of a partition dies while clients wait for results: what they have asked for is on its log, so the gateway may
// not ask another partition for it (ADR 120).
import type { Worker } from 'node:worker_threads';
import { Broker } from '@grevy/broker';
import { startGateway } from '@grevy/gateway';
import { status } from '@grpc/grpc-js';
import { afterEach, expect, it } from 'vitest';
import { chargeProcess } from '@grevy/test-support/models/charge-process';
import { GatewayCalls } from '@grevy/test-support/gateway/gateway-calls';

const quiet = () => undefined;
const ending: (() => unknown)[] = [];
afterEach(async () => {
  for (const end of ending.splice(0).reverse()) await end();
});

it.each([
  { what: 'a partition', maxThreads: 3, lostCalls: 3 },
  { what: 'two partitions', maxThreads: 2, lostCalls: 6 },
])('creates nothing twice when the thread of $what dies', async ({ maxThreads, lostCalls }) => {
  const threads: Worker[] = [];
  const started = (thread: Worker): void => void threads.push(thread);
  process.on('worker', started);
  ending.push(() => process.off('worker', started));
  const broker = await Broker.start({
    dataDirectory: undefined,
    partitionCount: 3,
    maxThreads,
    version: '8.3.13',
    advertisedHost: 'localhost',
    advertisedPort: 26501,
    exporters: [],
    logger: { debug: quiet, info: quiet, warn: quiet, error: quiet },
  });
  ending.push(() => broker.close());
  const gateway = await startGateway({ host: '127.0.0.1', port: 0, bus: broker.bus });
  ending.push(() => gateway.close(0));
  const calls = new GatewayCalls(`127.0.0.1:${gateway.address.port}`);
  ending.push(() => calls.close());
  const resources = [{ name: 'orders.bpmn', content: Buffer.from(chargeProcess('orders')) }];
  await calls.call('DeployResource', { resources });
  for (let partition = 1; partition <= 3; partition += 1) {
    await calls.callOnceDeployed('CreateProcessInstance', { bpmnProcessId: 'orders', version: -1 });
  }
  const codes: unknown[] = [];
  let jobs = 0;
  /** How many jobs, so instances, there have been so far. */
  const jobsSoFar = async (): Promise<number> => {
    const answers = await calls.collect('ActivateJobs', {
      type: 'orders',
      worker: 'w',
      timeout: 60_000,
      maxJobsToActivate: 100,
      requestTimeout: -1,
    });
    jobs += answers.flatMap((answer) => answer['jobs']).length;
    return jobs;
  };
  for (let call = 0; call < 9; call += 1) {
    const request = { bpmnProcessId: 'orders', version: -1 };
    calls
      .call('CreateProcessInstanceWithResult', { request, requestTimeout: 50_000 })
      .catch((error: { code: number }) => codes.push(error.code));
  }
  await expect.poll(jobsSoFar, { timeout: 20_000 }).toBe(12);

  // That of the third partition.
  await threads[2 % maxThreads]?.terminate();

  await expect.poll(() => codes).toEqual(Array(lostCalls).fill(status.ABORTED));
  expect(await jobsSoFar()).toBe(12);
});
