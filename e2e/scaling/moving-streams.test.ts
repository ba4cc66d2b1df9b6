/** Streams move between real `nats-server`s under pipelined appends. The tests build on each other. */
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import { MovingStreams, PATIENTLY } from './moving-streams.js';
import { NATS_SERVER } from '@grevy/test-support/nats/nats-program';

const MEGABYTES = Number(process.env['GREVY_MOVE_MEGABYTES'] ?? 5);

describe.skipIf(NATS_SERVER === undefined)('the streams of a partition', { timeout: 300_000 }, () => {
  const streams = new MovingStreams();

  beforeAll(async () => {
    await streams.start();
    await streams.fill(MEGABYTES);
    streams.startWriting();
  }, 300_000);
  afterAll(() => streams.stop());

  async function expectPlacedOn(brokerIds: readonly number[]): Promise<void> {
    const before = streams.acknowledged;
    await vi.waitFor(async () => expect(await streams.place()).toBe('done'), PATIENTLY);
    const servers = brokerIds.map((brokerId) => `broker-${brokerId}`).join(' ');
    expect(await streams.servers()).toEqual([servers, servers, servers]);
    for (const brokerId of brokerIds) expect(await streams.entriesOn(brokerId)).toBeGreaterThan(before);
  }

  test('given a target that hangs, then the source keeps its replica until the target is back', async () => {
    await streams.want([0, 1, 3]);
    await streams.nats.freeze(3);
    await vi.waitFor(async () => expect(await streams.place()).toMatch(/^broker-3, .* to be up$/), PATIENTLY);
    expect(new Set(await streams.servers())).toEqual(new Set(['broker-0 broker-1 broker-2']));

    streams.nats.resume(3);

    await expectPlacedOn([0, 1, 3]);
  });

  test.each([[[1, 3]], [[3]], [[2]], [[0, 2]], [[0, 1, 2]]])('they move to brokers %j', async (brokerIds) => {
    await streams.want(brokerIds);
    await expectPlacedOn(brokerIds);
  });

  test('given a server that is lost and removed, then the others keep them', async () => {
    await streams.nats.kill(2);
    await streams.removeServer(2);
    await streams.want([0, 1]);
    await expectPlacedOn([0, 1]);
  });

  test('the log has every acknowledged append, and the follower has missed none', async () => {
    await streams.stopWriting();
    expect(await streams.readAll()).toBe(streams.acknowledged);
    await vi.waitFor(() => expect(streams.followed).toBe(streams.acknowledged), PATIENTLY);
  });
});
