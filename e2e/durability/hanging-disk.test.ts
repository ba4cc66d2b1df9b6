// A single broker whose disk completes no sync says so, and recovers by itself.
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { GatewayCalls } from '@grevy/test-support/gateway/gateway-calls';
import { HANGING_MS, SlowSyncs } from '@grevy/test-support/processes/slow-syncs';
import { ManagementCalls } from '@grevy/test-support/server/management-calls';
import { startServer } from '@grevy/test-support/server/running-server';

const EVENTUALLY = { timeout: 45_000, interval: 500 };
const slowSyncs = SlowSyncs.build();

test.skipIf(slowSyncs === undefined)(
  'with slow syncs that hang, a broker is not ready until they end',
  async () => {
    const directory = await mkdtemp(join(tmpdir(), 'grevy-hanging-'));
    const server = await startServer(['--data', directory], {}, 'start', undefined, slowSyncs.nodeOf(0));
    const management = new ManagementCalls(server.managementAddress);
    const calls = new GatewayCalls(server.address);
    onTestFinished(async () => {
      calls.close();
      await server.stop('SIGKILL');
      await rm(directory, { recursive: true, force: true });
    });
    const publish = () => calls.call('PublishMessage', { name: 'ping', correlationKey: 'a', timeToLive: 0 });
    const health = async () => (await management.get('/actuator/health')).text;
    await publish();

    slowSyncs.setDelay(0, HANGING_MS);
    publish().catch(() => undefined);

    await expect.poll(health, EVENTUALLY).toContain('The log of partition 1 commits nothing');
    await expect.poll(health, EVENTUALLY).toContain('The disk of the data directory');
    expect((await management.get('/ready')).status).toBe(503);

    slowSyncs.setDelay(0, 0);

    await expect.poll(async () => (await management.get('/health')).status, EVENTUALLY).toBe(204);
    expect(await publish()).toHaveProperty('key');
  },
);
