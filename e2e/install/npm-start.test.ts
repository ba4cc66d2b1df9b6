// Where the server of `npm start` listens. A second address of the loopback network stands for one that the user names.
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { ROOT } from '@grevy/test-support/install/archives';
import { startProgram } from '@grevy/test-support/processes/run-program';
import { outputUntil, stop } from './started-gateway.js';

const START = ['start', '--ephemeral', '--port', '0', '--rest-port', '0', '--management-port', '0'];
const LOOPBACK = '127.0.0.1';
const NAMED = process.platform === 'linux' ? '127.0.0.2' : 'localhost';

/** @returns the hosts of the gateway, the REST API and the management endpoints */
async function hostsWith(
  flags: readonly string[],
  variables: Record<string, string> = {},
): Promise<string[]> {
  const server = startProgram('grevy', [...START, ...flags], variables, join(ROOT, 'scripts/start.mjs'));
  try {
    const output = await outputUntil(server, 'Broker is ready!');
    return [...output.matchAll(/\((?:gRPC|HTTP)\): ([\w.]+):\d+/g)].map(([, host = '']) => host);
  } finally {
    await stop(server);
  }
}

it('listens on loopback by default', async () => {
  expect(await hostsWith([])).toEqual([LOOPBACK, LOOPBACK, LOOPBACK]);
});

it('listens where --host says', async () => {
  expect(await hostsWith(['--host', NAMED])).toEqual([NAMED, NAMED, NAMED]);
});

it('listens where the environment says', async () => {
  const variables = { ZEEBE_GATEWAY_NETWORK_HOST: NAMED, SERVER_ADDRESS: NAMED };

  expect(await hostsWith([], variables)).toEqual([NAMED, LOOPBACK, NAMED]);
});

it('listens where the configuration file says', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'grevy-npm-start-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  const file = join(folder, 'settings.yaml');
  await writeFile(file, `zeebe.broker.network.host: ${NAMED}\nserver.address: ${NAMED}\n`);

  expect(await hostsWith(['--config', file])).toEqual([NAMED, LOOPBACK, NAMED]);
});
