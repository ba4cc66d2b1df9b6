// A broker that is told to stop does so, although it waits for others that are not there.
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, describe, expect, test } from 'vitest';
import { startProgram } from '@grevy/test-support/processes/run-program';
import {
  CLUSTER_ENVIRONMENT,
  freePorts,
  NATS_SERVER,
  RunningCluster,
} from '@grevy/test-support/cluster/running-cluster';

describe.skipIf(NATS_SERVER === undefined)('a broker without a majority', () => {
  const cleanUp: (() => Promise<unknown>)[] = [];
  afterEach(async () => {
    for (const each of cleanUp.splice(0)) await each();
  });

  test('given one of three that has never seen the others, when it is stopped, then it ends in good order', async () => {
    const directory = await mkdtemp(join(tmpdir(), 'grevy-alone-'));
    cleanUp.push(() => rm(directory, { recursive: true, force: true, maxRetries: 3 }));
    const [own, ...others] = await freePorts(3);
    const args = ['start', '--data', directory, '--host', '127.0.0.1', '--port', '0'];
    const broker = startProgram('grevy', [...args, '--management-port', '0', '--rest-port', '0'], {
      ...CLUSTER_ENVIRONMENT,
      ZEEBE_BROKER_CLUSTER_CLUSTERSIZE: '3',
      ZEEBE_BROKER_CLUSTER_REPLICATIONFACTOR: '3',
      ZEEBE_BROKER_CLUSTER_INITIALCONTACTPOINTS: others.map((port) => `127.0.0.1:${port}`).join(','),
      ZEEBE_BROKER_NETWORK_INTERNALAPI_PORT: String(own),
    });
    const ended = new Promise((resolve) => broker.once('close', resolve));
    cleanUp.unshift(() => {
      broker.kill('SIGTERM');
      return ended;
    });
    let output = '';
    for (const stream of [broker.stdout, broker.stderr]) {
      stream?.setEncoding('utf8').on('data', (text: string) => (output += text));
    }
    await expect.poll(() => output, { timeout: 60_000 }).toContain('Waiting for a majority');

    broker.kill('SIGTERM');

    expect(await ended).toBe(0);
    expect(output).toContain('Stopped');
  });

  test('given one whose others are lost, when it is stopped, then it ends in good order', async () => {
    const cluster = await RunningCluster.start({ size: 3, partitionsCount: 3 });
    cleanUp.push(() => cluster.destroy());
    await cluster.kill(0, { withServer: true });
    await cluster.kill(1, { withServer: true });

    expect(await cluster.stopBroker(2)).toBe(0);
  });
});
