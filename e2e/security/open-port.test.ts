// Whoever reaches the port between brokers could join them, so it is never open to everybody by default.
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { run } from '@grevy/test-support/processes/run-program';

/** An address for documentation (RFC 5737), which nobody has. */
const PUBLIC = '203.0.113.7';
const data = join(mkdtempSync(join(tmpdir(), 'grevy-open-')), 'data');

test.each([
  [
    'a broker',
    ['start', '--data', data, '--management-port', '0'],
    { ZEEBE_BROKER_CLUSTER_CLUSTERSIZE: '3' },
  ],
  ['a gateway alone', ['gateway', '--management-port', '0'], { ZEEBE_GATEWAY_CLUSTER_HOST: PUBLIC }],
])('given a public address without secret and certificate, then %s does not start', async (_, args, env) => {
  const { exitCode, stderr } = await run('grevy', args, {
    env: { ZEEBE_BROKER_NETWORK_INTERNALAPI_HOST: PUBLIC, SERVER_ADDRESS: '127.0.0.1', ...env },
  });

  expect(exitCode).not.toBe(0);
  expect(stderr).toMatch(/Port 26502 would be open to everybody.*Set GREVY_CLUSTER_SECRET/s);
});
