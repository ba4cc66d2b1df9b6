// Whom a restarted broker dials.
import { initialConfiguration } from '@grevy/scaling';
import { directoryWith, put } from '@grevy/test-support/mocks/temporary-files';
import { expect, it } from 'vitest';
import { KnownBrokers } from '../../src/nats/known-brokers.js';
import { encodeHeartbeat } from '../../src/roles/node-heartbeat.js';

const shape = { clusterSize: 3, partitionsCount: 1, replicationFactor: 3 };
const configuration = { current: initialConfiguration('test', shape) };

/** Broker 2 hears itself, broker 1, a broker 0 with an advertised address, and one that is no member. */
async function directoryAfterStart(initialContactPoints: readonly string[]): Promise<string> {
  const directory = directoryWith();
  const known = await KnownBrokers.read({ directory, nodeId: 2, initialContactPoints }, configuration);
  let hear;
  const system = { askOwnServer: async () => ({ routes: [{ remote_name: 'broker-1', ip: '10.0.0.1' }] }) };
  known.follow({ subscribe: (_, listener) => (hear = listener) }, system);
  for (const [nodeId, advertised] of ['zero:1', undefined, 'two:1', 'three:1'].entries()) {
    const identity = { nodeId, member: `m${nodeId}`, version: '', host: '', port: 0, shape };
    hear({ bytes: encodeHeartbeat({ ...identity, route: { advertised, port: 7 }, partitions: [] }) });
  }
  await known.settled();
  return directory;
}

const dialled = async (directory: string, initialContactPoints: readonly string[]) =>
  (await KnownBrokers.read({ directory, nodeId: 2, initialContactPoints }, configuration)).contactPoints;

it.each([
  [['zero:1'], ['zero:1'], ['zero:1', '10.0.0.1:7']],
  [[], [], ['zero:1', '10.0.0.1:7']],
  [['zero:1'], ['staging:1'], ['staging:1']],
  [
    ['a', 'b', 'c'],
    ['a', 'b', 'c'],
    ['a', 'b', 'c'],
  ],
])('after a start with the contact points %j, one with %j dials %j', async (before, now, expected) => {
  expect(await dialled(await directoryAfterStart(before), now)).toEqual(expected);
});

it('ignores a damaged file', async () => {
  const directory = await directoryAfterStart(['zero:1']);
  put(directory, { 'known-brokers.json': '{"contactPoints":"zero:1","addr' });

  expect(await dialled(directory, ['zero:1'])).toEqual(['zero:1']);
});
