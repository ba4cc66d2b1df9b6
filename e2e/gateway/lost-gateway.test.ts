// What becomes of clients and processes when one of several gateways, or the server in front of them, is lost.
import { afterEach, expect, it } from 'vitest';
import { until } from '@grevy/test-support/waiting/until';
import { deployWork, startWork } from '@grevy/test-support/clients/work-process';
import {
  connect,
  isRunning,
  startGateways,
  type SeveralGateways,
} from '@grevy/test-support/server/several-gateways';

/** Processes start within each test. */
const STARTS_A_SERVER = { timeout: 60_000 };
const ending: (() => unknown)[] = [];
afterEach(async () => {
  for (const end of ending.splice(0).reverse()) await end();
});

async function givenServer(env: Readonly<Record<string, string>> = {}): Promise<SeveralGateways> {
  const server = await startGateways(3, env);
  ending.push(() => server.stop('SIGKILL'));
  return server;
}

it('goes on with the other gateways when one is killed, and starts it again', STARTS_A_SERVER, async () => {
  const server = await givenServer();
  const clients = await connect(server, 6);
  ending.push(() => Promise.all(clients.map((client) => client.close())));
  const [first] = clients;
  if (first === undefined) throw new Error('There is no client.');
  await deployWork(first, 'kept');
  const done = new Set<string>();
  for (const client of clients) {
    const handler = async ({ processInstanceKey }: { processInstanceKey: string }) =>
      void done.add(processInstanceKey);
    client.openWorker({ type: 'kept', stream: true, autoComplete: true, handler });
  }
  const [lost = 0] = server.gatewayProcesses();

  process.kill(lost, 'SIGKILL');

  await until(() => server.gatewayProcesses().length === 3, 'another one serves');
  const started = (await Promise.all(clients.map((client) => startWork(client, 'kept', 5)))).flat();
  await until(() => started.every((key) => done.has(key)), 'all are done');
});

it('leaves no gateway behind when the server is killed', STARTS_A_SERVER, async () => {
  const server = await givenServer();
  const processes = server.gatewayProcesses();
  expect(processes.filter(isRunning)).toHaveLength(2);

  await server.stop('SIGKILL');

  await until(() => !processes.some(isRunning), 'they have ended');
});
