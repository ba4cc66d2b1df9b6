// Limits that hold for all gateways of a server together, and calls that need none of their connections.
import { GrevyClient, inProcess } from '@grevy/client';
import { afterEach, expect, it } from 'vitest';
import { startServer } from '../../packages/grevy/dist/index.js';
import { deployWork } from '@grevy/test-support/clients/work-process';
import { until } from '@grevy/test-support/waiting/until';
import { ManagementCalls } from '@grevy/test-support/server/management-calls';
import { connect, startGateways, type SeveralGateways } from '@grevy/test-support/server/several-gateways';

/** Processes start within each test. */
const STARTS_A_SERVER = { timeout: 60_000 };
const ending: (() => unknown)[] = [];
afterEach(async () => {
  for (const end of ending.splice(0).reverse()) await end();
});

async function givenServer(env: Readonly<Record<string, string>>): Promise<SeveralGateways> {
  const server = await startGateways(2, env);
  ending.push(() => server.stop('SIGKILL'));
  return server;
}

it('holds the limit of connections over all gateways', STARTS_A_SERVER, async () => {
  const server = await givenServer({ ZEEBE_GATEWAY_NETWORK_MAXCONNECTIONS: '3' });
  const clients = await connect(server, 3, { retry: false });
  ending.push(() => Promise.all(clients.map((client) => client.close())));

  await expect(connect(server, 1, { retry: false })).rejects.toMatchObject({ code: 'UNAVAILABLE' });

  await clients[0]?.close();
  await until(async () => {
    return connect(server, 1, { retry: false }).then(
      ([client]) => client?.close().then(() => true) ?? false,
      () => false,
    );
  }, 'there is room for another one');
});

it(
  'refuses commands beyond the limit of the partition, whichever gateway they come from',
  STARTS_A_SERVER,
  async () => {
    const server = await givenServer({
      ZEEBE_BROKER_BACKPRESSURE_ALGORITHM: 'fixed',
      ZEEBE_BROKER_BACKPRESSURE_FIXED_LIMIT: '1',
    });
    const clients = await connect(server, 4, { retry: false });
    ending.push(() => Promise.all(clients.map((client) => client.close())));
    const [first] = clients;
    if (first === undefined) throw new Error('There is no client.');
    await deployWork(first, 'many');

    const outcomes = await Promise.all(
      clients.flatMap((client) =>
        Array.from({ length: 50 }, () =>
          client.createProcessInstance({ bpmnProcessId: 'many' }).then(
            () => 'created',
            (error: { readonly code?: string }) => error.code,
          ),
        ),
      ),
    );

    const count = (outcome: string): number => outcomes.filter((each) => each === outcome).length;
    expect(count('created')).toBeGreaterThan(0);
    expect(count('RESOURCE_EXHAUSTED')).toBe(outcomes.length - count('created'));
    const management = new ManagementCalls(server.managementAddress);
    expect(await management.metric('zeebe_dropped_request_count_total')).toBe(count('RESOURCE_EXHAUSTED'));
  },
);

it('serves clients in its own process beside those of the gateways', STARTS_A_SERVER, async () => {
  const quiet = (): void => undefined;
  const logger = { trace: quiet, debug: quiet, info: quiet, warn: quiet, error: console.error };
  const server = await startServer({
    host: '127.0.0.1',
    port: 0,
    managementPort: 0,
    dataDirectory: undefined,
    recordsFile: undefined,
    gateway: { processes: 2 },
    logger,
  });
  const { host, port } = server.gatewayAddress;
  const own = new GrevyClient({ transport: inProcess(server) });
  const [other] = await connect({ address: `${host}:${port}` }, 1);
  ending.push(
    () => server.stop(),
    () => other?.close(),
    () => own.close(),
  );
  await deployWork(own, 'inside');
  other?.openWorker({ type: 'inside', autoComplete: true, handler: async () => undefined });

  const result = await own.createProcessInstanceWithResult({ bpmnProcessId: 'inside', variables: { a: 1 } });

  expect(result.variables).toBe('{"a":1}');
});
