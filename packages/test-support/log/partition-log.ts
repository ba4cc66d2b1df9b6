/** What every implementation of the PartitionLog port must do. */
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import type {
  FollowedBatch,
  LeaderInfo,
  LogCursor,
  LogWriter,
  PartitionLog,
} from '../../log/src/partition-log.js';

export interface PartitionLogFixture {
  /** Opens the log of partition 1, empty at first. */
  open(): Promise<PartitionLog>;
  /** The same log as another broker has it; the log itself where no other process can write. */
  peer(log: PartitionLog): Promise<PartitionLog>;
  /** Whether the log outlives a close. */
  readonly isLasting: boolean;
  /** Removes everything. */
  destroy(): Promise<void>;
}

export const LEADER: LeaderInfo = { nodeId: 1, member: 'member-1', version: '1.0.0' };
const TIMEOUT_MS = 10_000;

export function bytesOf(text: string): Uint8Array {
  return new TextEncoder().encode(text);
}

export function textOf({ payload }: { readonly payload: Uint8Array }): string {
  return new TextDecoder().decode(payload);
}

/** Reads up to the end, and leads there. */
export async function leadAtEnd(
  log: PartitionLog,
  from?: LogCursor,
): Promise<{ readonly writer: LogWriter; readonly at: LogCursor }> {
  let at = from ?? (await log.find('start'));
  for (;;) {
    const leadership = await log.lead(at, LEADER, TIMEOUT_MS);
    if (leadership.kind === 'leading') return leadership;
    if (leadership.kind !== 'behind') throw new Error(`The log is not to be had: ${leadership.kind}.`);
    at = (await readUpTo(log, at, leadership.lastEntry)).at(-1)?.cursor ?? at;
  }
}

/** Reads at least up to an entry. */
export async function readUpTo(
  log: PartitionLog,
  from: LogCursor,
  lastEntry: number,
): Promise<readonly FollowedBatch[]> {
  const batches: FollowedBatch[] = [];
  if (from.entry >= lastEntry) return batches;
  for await (const batch of log.follow(from, new AbortController().signal)) {
    batches.push(batch);
    if (batch.cursor.entry >= lastEntry) break;
  }
  return batches;
}

/** Reads the batches with records up to a position. */
export async function readRecords(
  log: PartitionLog,
  from: LogCursor,
  lastPosition: number,
): Promise<readonly FollowedBatch[]> {
  const batches: FollowedBatch[] = [];
  if (from.position >= lastPosition) return batches;
  for await (const batch of log.follow(from, new AbortController().signal)) {
    if (batch.lastPosition >= batch.firstPosition) batches.push(batch);
    if (batch.lastPosition >= lastPosition) break;
  }
  return batches;
}

/** Appends one record each. */
export function appendAll(writer: LogWriter, firstPosition: number, texts: readonly string[]) {
  return Promise.all(
    texts.map((text, index) =>
      writer.append({ firstPosition: firstPosition + index, recordCount: 1, payload: bytesOf(text) }),
    ),
  );
}

export function describePartitionLog(name: string, newFixture: () => Promise<PartitionLogFixture>): void {
  describe(`${name} as a PartitionLog`, () => {
    let fixture: PartitionLogFixture;
    let log: PartitionLog;

    beforeEach(async () => {
      fixture = await newFixture();
      log = await fixture.open();
    });

    afterEach(async () => {
      await log.close();
      await fixture.destroy();
    });

    test('given a new log, then it begins before position 1, and somebody can lead', async () => {
      const start = await log.find('start');
      expect(start).toMatchObject({ position: 0, batchNumber: 0, epoch: 0, entry: 0 });
      expect(await log.find(1)).toEqual(start);

      const leadership = await log.lead(start, LEADER, TIMEOUT_MS);

      expect(leadership).toMatchObject({
        kind: 'leading',
        writer: { epoch: 1 },
        at: { epoch: 1, position: 0 },
      });
    });

    test('given an append that is durable, then followers get its batch and a cursor behind it', async () => {
      const { writer, at } = await leadAtEnd(log);
      const bytes = bytesOf('abc');

      expect(await writer.append({ firstPosition: 1, recordCount: 3, payload: bytes })).toBe('durable');
      // The bytes belong to the caller again.
      bytes.fill(0);

      const [batch, ...more] = await readRecords(log, at, 3);
      expect(more).toEqual([]);
      expect(batch).toMatchObject({
        firstPosition: 1,
        lastPosition: 3,
        epoch: writer.epoch,
        cursor: { position: 3, epoch: writer.epoch, batchNumber: batch?.batchNumber },
      });
      expect(batch && textOf(batch)).toBe('abc');
    });

    test('given many appends in flight, then they resolve in order, and batches form one chain', async () => {
      const { writer, at } = await leadAtEnd(log);
      const texts = Array.from({ length: 50 }, (_, index) => `batch ${index}`);
      const settled: number[] = [];

      const outcomes = await Promise.all(
        texts.map(async (text, index) => {
          const request = { firstPosition: index * 2 + 1, recordCount: 2, payload: bytesOf(text) };
          const outcome = await writer.append(request);
          settled.push(index);
          return outcome;
        }),
      );

      expect(new Set(outcomes)).toEqual(new Set(['durable']));
      expect(settled).toEqual(texts.map((_, index) => index));
      const batches = await readRecords(log, at, 100);
      expect(batches.map(textOf)).toEqual(texts);
      expect(batches.map(({ batchNumber }) => batchNumber)).toEqual(
        texts.map((_, index) => at.batchNumber + 1 + index),
      );
      expect(writer.stalledSince).toBeUndefined();
    });

    test('given a follower at the end, then it waits for what comes, and ends with its signal', async () => {
      const { writer, at } = await leadAtEnd(log);
      const stop = new AbortController();
      const seen: string[] = [];
      const following = (async () => {
        for await (const batch of log.follow(at, stop.signal)) {
          seen.push(textOf(batch));
          if (seen.length === 3) stop.abort();
        }
      })();

      await appendAll(writer, 1, ['one']);
      await appendAll(writer, 2, ['two', 'three']);
      await following;
      expect(seen).toEqual(['one', 'two', 'three']);

      const idle = new AbortController();
      const follower = log.follow((await leadAtEnd(log, at)).at, idle.signal)[Symbol.asyncIterator]();
      const waiting = follower.next();
      idle.abort();
      expect(await waiting).toMatchObject({ done: true });
    });

    test('given any cursor that a follower has had, then it goes on from there', async () => {
      const { writer, at } = await leadAtEnd(log);
      const texts = ['one', 'two', 'three', 'four'];
      await appendAll(writer, 1, texts);

      for (const { cursor } of await readRecords(log, at, 4)) {
        const rest = await readRecords(log, cursor, 4);
        expect(rest.map(textOf)).toEqual(texts.slice(cursor.position));
      }
    });

    test('given a position, then the cursor found stands before its batch', async () => {
      const { writer } = await leadAtEnd(log);
      for (let index = 0; index < 30; index++) {
        const payload = bytesOf(`batch ${index}`);
        await writer.append({ firstPosition: index * 3 + 1, recordCount: 3, payload });
      }

      for (const position of [1, 2, 3, 4, 45, 46, 88, 90]) {
        const cursor = await log.find(position);
        const [first] = await readRecords(log, cursor, 90);
        expect(first?.firstPosition).toBe(Math.floor((position - 1) / 3) * 3 + 1);
      }
      expect((await log.find(91)).position).toBe(90);
      expect((await log.find(1000)).position).toBe(90);
    });

    test('given another one that becomes the writer, then the one before is fenced', async () => {
      const first = await leadAtEnd(log);
      await appendAll(first.writer, 1, ['one', 'two']);
      const peer = await fixture.peer(log);

      const tooEarly = await peer.lead(first.at, { ...LEADER, nodeId: 2 }, TIMEOUT_MS);
      expect(tooEarly).toMatchObject({ kind: 'behind' });
      expect(await appendAll(first.writer, 3, ['three'])).toEqual(['durable']);

      const second = await leadAtEnd(peer, first.at);
      expect(second.writer.epoch).toBeGreaterThan(first.writer.epoch);
      expect(second.at.position).toBe(3);
      const late = appendAll(first.writer, 4, ['never', 'ever']);
      expect(await appendAll(second.writer, 4, ['four'])).toEqual(['durable']);
      expect(await late).toEqual(['fenced', 'fenced']);
      expect(await appendAll(first.writer, 6, ['after'])).toEqual(['fenced']);

      for (const reader of [log, peer]) {
        const batches = await readRecords(reader, first.at, 4);
        expect(batches.map(textOf)).toEqual(['one', 'two', 'three', 'four']);
        expect(batches.at(-1)?.epoch).toBe(second.writer.epoch);
      }
      if (peer !== log) await peer.close();
    });

    test('given several who lead in turn, then each epoch begins with a batch without records', async () => {
      let at = await log.find('start');
      for (let position = 1; position <= 5; position++) {
        const leadership = await leadAtEnd(log, at);
        await appendAll(leadership.writer, position, [`${position}`]);
        at = leadership.at;
      }

      const end = await log.find(6);
      const batches = await readUpTo(log, await log.find('start'), end.entry);
      let epoch = 0;
      for (const batch of batches) {
        expect(batch.epoch).toBeGreaterThanOrEqual(epoch);
        if (batch.epoch > epoch) expect(batch.lastPosition).toBe(batch.firstPosition - 1);
        epoch = batch.epoch;
      }
      expect(epoch).toBe(5);
    });

    test.each([
      ['a gap', 3, 1],
      ['a repetition', 1, 1],
      ['no record', 2, 0],
    ])(
      'given %s, when appending, then it is refused and the log goes on',
      async (_, firstPosition, recordCount) => {
        const { writer, at } = await leadAtEnd(log);
        await appendAll(writer, 1, ['one']);

        await expect(
          writer.append({ firstPosition, recordCount, payload: bytesOf('bad') }),
        ).rejects.toMatchObject({ code: 'OUT_OF_ORDER' });

        await appendAll(writer, 2, ['two']);
        expect((await readRecords(log, at, 2)).map(textOf)).toEqual(['one', 'two']);
      },
    );

    test('given a payload above the limit, when appending, then it is refused and the log goes on', async () => {
      const { writer, at } = await leadAtEnd(log);

      await expect(
        writer.append({ firstPosition: 1, recordCount: 1, payload: new Uint8Array(65 * 1024 * 1024) }),
      ).rejects.toMatchObject({ code: 'TOO_LARGE' });

      await appendAll(writer, 1, ['one']);
      expect((await readRecords(log, at, 1)).map(textOf)).toEqual(['one']);
    });

    test('given a release, then nothing at or above the position is lost, and what is gone is named', async () => {
      const { writer, at } = await leadAtEnd(log);
      const texts = Array.from({ length: 60 }, (_, index) => `${index + 1}`.padEnd(400, '.'));
      for (const [index, text] of texts.entries()) await appendAll(writer, index + 1, [text]);

      await log.compactBefore(31);

      const start = await log.find('start');
      expect(start.position).toBeLessThanOrEqual(30);
      expect((await readRecords(log, start, 60)).map(textOf)).toEqual(texts.slice(start.position));
      expect((await readRecords(log, await log.find(31), 60)).map(textOf)).toEqual(texts.slice(30));
      await appendAll(writer, 61, ['more']);
      expect((await readRecords(log, await log.find(61), 61)).map(textOf)).toEqual(['more']);
      if (start.position > 0) {
        await expect(readRecords(log, at, 60)).rejects.toMatchObject({ code: 'TRIMMED' });
        await expect(log.find(1)).rejects.toMatchObject({ code: 'TRIMMED' });
      }
    });

    test('given a cursor that is not of this log, then it is refused', async () => {
      const { writer, at } = await leadAtEnd(log);
      await appendAll(writer, 1, ['one', 'two']);
      const end = (await readRecords(log, at, 2)).at(-1)?.cursor ?? at;
      const beyond = { ...end, batchNumber: end.batchNumber + 5, entry: end.entry + 5, position: 7 };
      const other = { ...end, hash: new Uint8Array(16).fill(7) };

      for (const cursor of [beyond, other]) {
        await expect(readRecords(log, cursor, 9)).rejects.toMatchObject({ code: 'LOST' });
        await expect(log.lead(cursor, LEADER, TIMEOUT_MS)).rejects.toMatchObject({ code: 'LOST' });
      }
      expect(await appendAll(writer, 3, ['three'])).toEqual(['durable']);
    });

    test('given a closed log, then everything is refused, and what was in flight is completed', async () => {
      const { writer, at } = await leadAtEnd(log);
      const inFlight = appendAll(writer, 1, ['one', 'two']);
      const following = readRecords(log, at, 3);
      const refused = expect(following).rejects.toMatchObject({ code: 'CLOSED' });

      await log.close();

      expect(await inFlight).toEqual(['durable', 'durable']);
      await refused;
      await expect(appendAll(writer, 3, ['late'])).rejects.toMatchObject({ code: 'CLOSED' });
      await expect(log.find(1)).rejects.toMatchObject({ code: 'CLOSED' });
      await expect(readRecords(log, at, 1)).rejects.toMatchObject({ code: 'CLOSED' });
      await expect(log.lead(at, LEADER, TIMEOUT_MS)).rejects.toMatchObject({ code: 'CLOSED' });
    });

    test('given a log that was closed, when it is opened again, then it goes on under a higher epoch', async () => {
      if (!fixture.isLasting) return;
      const before = await leadAtEnd(log);
      await appendAll(before.writer, 1, ['one', 'two']);
      await log.close();

      log = await fixture.open();
      const after = await leadAtEnd(log, before.at);

      expect(after.at.position).toBe(2);
      expect(after.writer.epoch).toBeGreaterThan(before.writer.epoch);
      await appendAll(after.writer, 3, ['three']);
      expect((await readRecords(log, before.at, 3)).map(textOf)).toEqual(['one', 'two', 'three']);
    });
  });
}
