import { availableParallelism } from 'node:os';
import { once } from 'node:events';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { SYSTEM_RUNTIME } from '@grevy/runtime';
import { directoryWith } from '@grevy/test-support/mocks/temporary-files';
import { NATS_SERVER } from '@grevy/test-support/nats/nats-program';
import { expect, onTestFinished, test, vi } from 'vitest';
import { NatsServer } from '../src/nats/nats-server.js';
import { connectWhenReady } from '../src/nats/start-connected.js';
import { onlyPassword } from '../src/secret/route-passwords.js';

const SLACK_FILE = '/proc/self/timerslack_ns';
const ownSlack = () => (existsSync(SLACK_FILE) ? readFileSync(SLACK_FILE, 'utf8').trim() : '');
const OWN_SLACK = ownSlack();
const SERVER_SLACK = OWN_SLACK && '5000000';
const PROCESSORS = Math.max(Math.ceil(availableParallelism() / 2), OWN_SLACK ? 5 : 1);

/** Reports the limits and the timer slack that it was given, and waits. */
const MOCK_SERVER = `#!/bin/sh
if [ "$1" != -c ]; then echo 'nats-server: v2.15.0'; exit; fi
echo "$GOMAXPROCS $GOMEMLIMIT $GOGC $(cat /proc/self/timerslack_ns)" > "$0.cores"
exec sleep 600
`;

async function start(directory: string, natsServer: string | undefined, guard?) {
  const settings = {
    clusterName: 'test',
    initialContactPoints: [],
    internalApi: { host: '127.0.0.1', port: 0 },
    maxMessageSize: 1024,
    directory,
    natsServer,
  };
  const role = { name: 'broker-0', tags: ['a', 'b', 'c'], hasStreams: true, brokers: 1 };
  const server = await NatsServer.start(
    settings,
    role,
    SYSTEM_RUNTIME,
    true,
    onlyPassword('password'),
    guard,
  );
  onTestFinished(() => server.stop());
  return server;
}

test.each([
  [
    'a processor for each replica and two more, memory limits and a timer slack',
    undefined,
    `${PROCESSORS} \\d+MiB 30 ${SERVER_SLACK}`,
  ],
  ['the limits that the operator has set', '77', `77 77 77 ${SERVER_SLACK}`],
  ['no timer slack if the operator gives it fewer processors', '4', `4 4 4 ${OWN_SLACK}`],
])('nats-server gets %s', async (_, given, expected) => {
  const directory = directoryWith();
  const natsServer = join(directory, 'mock');
  writeFileSync(natsServer, MOCK_SERVER, { mode: 0o755 });
  vi.stubEnv('GOMAXPROCS', given);
  vi.stubEnv('GOMEMLIMIT', given);
  vi.stubEnv('GOGC', given);
  onTestFinished(() => void vi.unstubAllEnvs());

  await start(directory, natsServer);

  const report = `${natsServer}.cores`;
  await expect
    .poll(() => existsSync(report) && readFileSync(report, 'utf8'))
    .toMatch(new RegExp(`^${expected}\n`));
  expect(ownSlack()).toBe(OWN_SLACK);
});

test.skipIf(NATS_SERVER === undefined)(
  'no other socket gets the port of nats-server before a start or a restart',
  async () => {
    const assigned = new Set<number>();
    async function beforeStart() {
      // Linux draws from about 7,000 ports, so these listeners get most of those that are free.
      for (let count = 0; count < 10_000; count++) {
        const other = createServer().listen(0, '127.0.0.1');
        await once(other, 'listening');
        assigned.add(other.address().port);
        other.close();
      }
    }
    const server = await start(directoryWith(), NATS_SERVER, { beforeStart, afterShutdown() {} });
    await server.restart();
    await (await connectWhenReady(server, SYSTEM_RUNTIME)).close();

    expect([assigned.has(server.client.port), server.unplannedRestarts]).toEqual([false, 0]);
  },
);
