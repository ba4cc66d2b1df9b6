// Calls that can be repeated share their connections, and all others have their own (ADR 44).
import { once } from 'node:events';
import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';
import { expect, it, onTestFinished } from 'vitest';
import { GrevyClient } from '../src/grevy-client.js';

const TASK = { userTaskKey: 7 };

async function givenServer() {
  const seen = { connections: 0, open: 0, requests: 0 };
  /** What happens before each of the next responses. */
  const steps = [];
  const server = createServer(async (request, response) => {
    await text(request);
    seen.requests += 1;
    await steps.shift()?.(request.socket);
    response.end('{}');
  }).listen(0, '127.0.0.1');
  server.on('connection', (socket) => {
    seen.connections += 1;
    seen.open += 1;
    socket.on('close', () => (seen.open -= 1));
  });
  await once(server, 'listening');
  onTestFinished(() => server.close().closeAllConnections());
  const restAddress = `127.0.0.1:${server.address().port}`;
  const newClient = () => new GrevyClient({ transport: { close() {} }, restAddress, retry: false });
  return { server, seen, steps, newClient, userTasks: newClient().userTasks };
}

it('the reads of a client share one connection, and another client has its own', async () => {
  const { seen, userTasks, newClient } = await givenServer();
  for (let round = 0; round < 10; round += 1) {
    await userTasks.search();
    await userTasks.get(TASK);
  }
  expect(seen).toMatchObject({ requests: 20, connections: 1 });
  await newClient().userTasks.search();
  expect(seen.connections).toBe(2);
});

it.each([
  ['a change', (userTasks) => userTasks.complete(TASK)],
  ['a read that its caller forbids to repeat', (userTasks) => userTasks.get(TASK, { isRepeatable: false })],
])('%s has a connection of its own, and is sent once', async (_, call) => {
  const { server, seen, steps, userTasks } = await givenServer();
  await userTasks.search();
  await call(userTasks);
  server.closeIdleConnections();
  await call(userTasks);
  steps.push((socket) => socket.destroy());
  await expect(call(userTasks)).rejects.toMatchObject({ code: 'UNAVAILABLE', isUnsent: false });
  expect(seen).toMatchObject({ requests: 4, connections: 4 });
});

it.each([10, 4_000_000])(
  'a read of %i characters succeeds without retries if the server has just closed all connections',
  async (length) => {
    const { server, seen, userTasks } = await givenServer();
    await Promise.all([userTasks.search(), userTasks.search(), userTasks.search()]);
    server.closeAllConnections();
    expect(await userTasks.search({ filter: { name: 'x'.repeat(length) } })).toEqual({});
    expect(seen).toMatchObject({ requests: 4, connections: 4 });
  },
);

it('a closed client lets a read finish, and then closes its connections', async () => {
  const { seen, steps, newClient } = await givenServer();
  const client = newClient();
  await Promise.all([client.userTasks.search(), client.userTasks.search()]);
  steps.push(() => client.close());
  expect(await client.userTasks.search()).toEqual({});
  await expect.poll(() => seen.open).toBe(0);
});
