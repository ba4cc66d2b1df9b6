import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { SYSTEM_RUNTIME, usableCores } from '@grevy/runtime';
import { expect, onTestFinished, test, vi } from 'vitest';
import { NatsServer } from '../src/nats/nats-server.js';
import { onlyPassword } from '../src/secret/route-passwords.js';

/** Reports the number of cores that it was given, and waits. */
const MOCK_SERVER = `#!/bin/sh
if [ "$1" != -c ]; then echo 'nats-server: v2.15.0'; exit; fi
echo "$GOMAXPROCS" > "$0.cores"
exec sleep 600
`;

test.each([
  ['half of the cores', undefined, String(Math.ceil(usableCores() / 2))],
  ['the cores that the operator has set', '77', '77'],
])('nats-server gets %s', async (_, given, expected) => {
  const directory = mkdtempSync(join(tmpdir(), 'grevy-nats-'));
  const natsServer = join(directory, 'mock');
  writeFileSync(natsServer, MOCK_SERVER, { mode: 0o755 });
  vi.stubEnv('GOMAXPROCS', given);
  const settings = {
    clusterName: 'test',
    initialContactPoints: [],
    internalApi: { host: '127.0.0.1', port: 0 },
    maxMessageSize: 1024,
    directory,
    natsServer,
  };
  const role = { name: 'broker-0', tags: [], hasStreams: true, brokers: 1 };

  const server = await NatsServer.start(settings, role, SYSTEM_RUNTIME, true, onlyPassword('password'));
  onTestFinished(async () => {
    vi.unstubAllEnvs();
    await server.stop();
    rmSync(directory, { recursive: true });
  });

  const report = `${natsServer}.cores`;
  await expect.poll(() => existsSync(report) && readFileSync(report, 'utf8')).toBe(`${expected}\n`);
});
