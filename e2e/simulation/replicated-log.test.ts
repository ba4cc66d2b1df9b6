/** Seeds of the log's simulation; `npm run simulate` runs more. */
import { logStartAt, LOG_START, StreamLog } from '@grevy/log';
import { drive, VirtualRuntime } from '@grevy/runtime';
import { expect, test } from 'vitest';
import { FIRST_SEED } from './first-seed.js';
import { simulateLog } from '../../packages/simulator/src/log-simulation.js';
import { NO_FAULTS, SimulatedStream } from '../../packages/simulator/src/simulated-stream.js';

const SEEDS = Number(process.env['GREVY_RANDOM_RUNS'] ?? 100);

test(
  `given ${SEEDS} seeds of brokers and a stream that fail, then nothing confirmed is lost or done twice`,
  async () => {
    const failures: string[] = [];
    let epochs = 0;
    for (let seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++) {
      try {
        epochs += (await simulateLog(seed)).epochs;
      } catch (error) {
        failures.push(`npm run simulate -- --first ${seed} --seeds 1: ${String(error)}`);
      }
    }
    expect(failures).toEqual([]);
    // They did take the log out of each other's hands.
    expect(epochs).toBeGreaterThan(5 * SEEDS);
  },
  SEEDS * 3_000,
);

test('given a seed, then every run of it is the same', async () => {
  expect(await simulateLog(42)).toEqual(await simulateLog(42));
});

test('given a stream that loses confirmed entries, then leader and followers say so, and nothing is written', async () => {
  const runtime = new VirtualRuntime();
  const stream = new SimulatedStream(runtime);
  const open = () => new StreamLog({ partitionId: 1, stream: stream.connect(runtime), runtime });
  const leader = { nodeId: 1, member: 'member', version: '1.0.0' };
  const append = (firstPosition: number) => ({ firstPosition, recordCount: 1, payload: new Uint8Array(1) });

  await drive(
    runtime,
    (async () => {
      const leadership = await open().lead(LOG_START, leader, 1000);
      if (leadership.kind !== 'leading') throw new Error(leadership.kind);
      await leadership.writer.append(append(1));
      const reader = open();
      const end = await reader.find(2);
      stream.loseEnd(1);
      const { last } = stream;

      await expect(leadership.writer.append(append(2))).rejects.toMatchObject({ code: 'LOST' });
      await expect(reader.lead(end, leader, 60_000)).rejects.toMatchObject({ code: 'LOST' });
      const following = reader.follow(end, new AbortController().signal)[Symbol.asyncIterator]();
      await expect(following.next()).rejects.toMatchObject({ code: 'LOST' });
      expect(stream.last).toBe(last);
    })(),
  );
});

test('given a log whose first records are in a checkpoint, and replicas that lack old entries, then no reader misses any', async () => {
  const runtime = new VirtualRuntime();
  const stream = new SimulatedStream(runtime, { ...NO_FAULTS, mostMissing: 15 });
  const log = new StreamLog({ partitionId: 1, stream: stream.connect(runtime), runtime });
  const leader = { nodeId: 1, member: 'member', version: '1.0.0' };

  await drive(
    runtime,
    (async () => {
      const leadership = await log.lead(logStartAt(101), leader, 1000);
      if (leadership.kind !== 'leading') throw new Error(leadership.kind);
      for (let firstPosition = 101; firstPosition <= 130; firstPosition++) {
        await leadership.writer.append({ firstPosition, recordCount: 1, payload: new Uint8Array(1) });
      }
      expect((await log.find('start')).position).toBe(100);
      await expect(log.find(100)).rejects.toMatchObject({ code: 'TRIMMED' });
      await log.compactBefore(110);

      for (let position = 110; position <= 130; position++) {
        const from = await log.find(position);
        expect(from.position).toBe(position - 1);
        const positions: number[] = [];
        for await (const batch of log.follow(from, new AbortController().signal)) {
          if (batch.payload.length > 0) positions.push(batch.lastPosition);
          if (batch.lastPosition === 130) break;
        }
        expect(positions).toEqual(Array.from({ length: 131 - position }, (_, index) => position + index));
      }
    })(),
  );
});

test('given a log that takes several reads, then every position is found, and the end', async () => {
  const runtime = new VirtualRuntime();
  const stream = new SimulatedStream(runtime);
  const log = new StreamLog({ partitionId: 1, stream: stream.connect(runtime), runtime });
  const batches = 200;
  const payload = new Uint8Array(1024);

  await drive(
    runtime,
    (async () => {
      const leader = { nodeId: 1, member: 'member', version: '1.0.0' };
      const leadership = await log.lead(LOG_START, leader, 1000);
      if (leadership.kind !== 'leading') throw new Error(leadership.kind);
      for (let batch = 0; batch < batches; batch++) {
        await leadership.writer.append({ firstPosition: 1 + 2 * batch, recordCount: 2, payload });
      }
      for (let batch = 0; batch < batches; batch++) {
        const { position } = await log.find(2 + 2 * batch);
        expect(position).toBe(2 * batch);
      }
      expect((await log.find(Number.MAX_SAFE_INTEGER)).position).toBe(2 * batches);
    })(),
  );
});
