/** Connections and calls that come and go leave nothing behind, and disturb nobody. */
import { status } from '@grpc/grpc-js';
import { expect, test } from 'vitest';
import { NO_JOBS } from './answers.js';
import { GatewayClient, givenGateway } from '@grevy/test-support/gateway/gateway-client';
import { until } from '@grevy/test-support/waiting/until';

const POLL = { type: 'work', timeout: 1000, maxJobsToActivate: 1, requestTimeout: '600000' };
const STREAM = { type: 'work', timeout: 1000 };

test('50 connections with a waiting poll and a job stream each, opened and dropped at once, five times', async () => {
  const { bus, client, gateway, address } = await givenGateway();
  bus.script = () => NO_JOBS;

  for (let round = 0; round < 5; round++) {
    const clients = Array.from({ length: 50 }, () => new GatewayClient(address));
    const streams = clients.flatMap((each) => [
      each.open('ActivateJobs', POLL),
      each.open('StreamActivatedJobs', STREAM),
    ]);
    await until(() => gateway.load.openPolls === 50 && gateway.load.openJobStreams === 50);
    for (const each of clients) each.raw.close();
    for (const stream of streams) stream.cancel();
    await until(() => gateway.load.openPolls === 0 && gateway.load.openJobStreams === 0);
  }

  // The subscription of the polls outlives the last of them for a moment.
  await until(() => bus.jobStreams.size === 0);
  expect(await client.call('Topology', {})).toMatchObject({ clusterSize: 1 });
});

test('the calls of others go on when 2,000 workers on a shared connection leave at once', async () => {
  const { client, gateway } = await givenGateway();
  client.open('StreamActivatedJobs', STREAM);
  const leaving = Array.from({ length: 2000 }, () => client.open('StreamActivatedJobs', STREAM));
  await until(() => gateway.load.openJobStreams === 2001);

  for (const stream of leaving) stream.cancel();
  await until(() => gateway.load.openJobStreams <= 1);

  await client.call('Topology', {});
  expect(gateway.load.openJobStreams).toBe(1);
});

test('2,000 calls that are cancelled as soon as they are made', async () => {
  const { bus, client, gateway } = await givenGateway();
  bus.script = () => NO_JOBS;

  const streams = Array.from({ length: 2000 }, () => client.open('ActivateJobs', POLL));
  for (const stream of streams) stream.cancel();
  const endings = await Promise.all(streams.map(({ ended }) => ended));

  expect(endings.every(({ code }) => code === status.CANCELLED)).toBe(true);
  expect(await client.call('Topology', {})).toMatchObject({ clusterSize: 1 });
  await until(() => gateway.load.openPolls === 0);
});
