import { expect, test } from 'vitest';
import { streamInfo } from '../src/jetstream/stream-info.js';

test('a follower that the leader does not hear is down, long before NATS reports it as offline', async () => {
  const replicas = [
    { name: 'broker-1', current: true, active: 250_000_000 },
    { name: 'broker-2', current: false, active: 15_000_000_000 },
    { name: 'broker-3', current: false, active: 0 },
    { name: 'broker-4', current: false, active: 250_000_000, offline: true },
  ];
  const response = { config: { num_replicas: 5 }, cluster: { leader: 'broker-0', replicas } };
  const connection = { request: async () => ({ data: Buffer.from(JSON.stringify(response)) }) };

  const { followers } = await streamInfo(connection, 'log');

  expect(followers.map(({ isDown }) => isDown)).toEqual([false, true, true, true]);
});
