// A Java worker without any handling of errors gets through an outage of its target, with the default of three attempts.
import { once } from 'node:events';
import { createServer } from 'node:http';
import { GrevyClient } from '@grevy/client';
import { DriverProcess } from '@grevy/test-support/clients/driver-process';
import { javaDriver } from '@grevy/test-support/clients/toolchains';
import { deployWork, startWork } from '@grevy/test-support/clients/work-process';
import { send } from '@grevy/test-support/rest/rest-calls';
import { startServer } from '@grevy/test-support/server/running-server';
import { expect, it, onTestFinished } from 'vitest';

const OUTAGE_MS = process.env['GREVY_RELEASE_TEST'] === 'true' ? 120_000 : 2_000;
const INSTANCES = 12;
const program = await javaDriver('8.5.25', true);

it.skipIf(program === undefined)(
  'completes every instance after the outage, without an incident',
  async () => {
    let outageEndMs: number | undefined;
    const target = createServer((_request, response) => {
      outageEndMs ??= Date.now() + OUTAGE_MS;
      response.writeHead(Date.now() < outageEndMs ? 503 : 200, { connection: 'close' }).end();
    });
    await once(target.listen(0, '127.0.0.1'), 'listening');
    onTestFinished(() => void target.close());
    const server = await startServer(['--ephemeral'], { ZEEBE_BROKER_CLUSTER_PARTITIONSCOUNT: '3' });
    onTestFinished(async () => void (await server.stop()));
    const client = new GrevyClient({ address: server.address });
    onTestFinished(() => client.close());
    const java = await DriverProcess.start(program, server.address);
    onTestFinished(() => java.close());

    await deployWork(client, 'charge');
    const policy = { jobType: 'charge', backoff: { initialDelayMs: OUTAGE_MS / 4, factor: 4 }, maxActive: 5 };
    expect((await send(server, 'PUT', '/grevy/job-policies', { body: policy })).status).toBe(200);
    const outcome = { call: `http://127.0.0.1:${target.address().port}` };
    await java.openWorker({ type: 'charge', name: 'ada', outcome, stream: false, timeoutMs: 60_000 });
    await startWork(client, 'charge', INSTANCES);

    const count = async (kind: string, filter: object) =>
      (await send(server, 'POST', `/${kind}/search`, { body: { filter } })).body.page.totalItems;
    await expect
      .poll(() => count('process-instances', { state: 'COMPLETED' }), {
        timeout: 2 * OUTAGE_MS + 60_000,
        interval: 500,
      })
      .toBe(INSTANCES);
    expect(await count('incidents', {})).toBe(0);
  },
  2 * OUTAGE_MS + 180_000,
);
