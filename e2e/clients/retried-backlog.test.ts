// A backlog that is retried at once must not time out in the stream of a slow worker (spec 38 §5).
import { setTimeout as delay } from 'node:timers/promises';
import { GrevyClient } from '@grevy/client';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { deployed, send } from '@grevy/test-support/rest/rest-calls';
import { startServer } from '@grevy/test-support/server/running-server';
import { expect, it, onTestFinished } from 'vitest';

const JOBS = 200;
const POLLING = { timeout: 90_000, interval: 1_000 };

it('runs each of 200 retried jobs once', async () => {
  const server = await startServer(['--ephemeral'], {
    ZEEBE_BROKER_CLUSTER_PARTITIONSCOUNT: '3',
    GREVY_JOBS_DEFAULTBACKOFF_INITIALDELAY: '1h',
  });
  const client = new GrevyClient({ address: server.address });
  onTestFinished(async () => {
    await client.close();
    await server.stop();
  });
  const post = async (path: string, body: object) => (await send(server, 'POST', path, { body })).body;
  const countOf = async (state: string) =>
    (await post('/jobs/search', { filter: { state }, page: { limit: 1 } })).page.totalItems;
  let isDown = true;
  let runs = 0;
  client.openWorker({
    type: 'charge',
    stream: true,
    maxJobsActive: 4,
    timeoutMs: 4_000,
    handler: async (_job, context) => {
      if (isDown) return context.fail({ errorMessage: 'The bank is down' });
      runs += 1;
      await delay(400);
      return context.complete();
    },
  });
  await deployed(
    server,
    modelToXml('process order\n start: startEvent\n pay: serviceTask type=charge\n f: start -> pay'),
  );
  for (let count = 0; count < JOBS; count += 1)
    await post('/process-instances', { processDefinitionId: 'order' });
  await expect.poll(() => countOf('FAILED'), POLLING).toBe(JOBS);

  isDown = false;
  expect(await post('/grevy/jobs/retry-now', { jobType: 'charge' })).toEqual({ count: JOBS });
  await expect.poll(() => countOf('COMPLETED'), POLLING).toBe(JOBS);
  expect(runs).toBe(JOBS);
});
