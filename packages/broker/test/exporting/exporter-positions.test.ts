/** Which records count as exported, so that the log may be compacted behind them. */
import { VirtualRuntime } from '@grevy/runtime';
import { describe, expect, it, vi } from 'vitest';
import { ExporterProgress } from '../../src/exporting/exporter-progress.js';
import { judgeLag } from '../../src/exporting/lag-policy.js';
import { PositionKeeper } from '../../src/exporting/position-keeper.js';
import { syncingBeforeSave } from '../../src/exporting/syncing-position-store.js';

it.each([
  ['passed 11', 10],
  ['passed 11, acknowledge 11', 11],
  ['acknowledge 9', 10],
  ['acknowledge 10.5', 10],
  ['passedBy 11', 11],
  ['passed 11, passedBy 12', 10],
  ['passed 11, passedBy 12, acknowledge 11', 12],
  ['passed 11, passed 12, passedBy 13, acknowledge 11', 11],
  ['passed 11, acknowledge 11, passedBy 12', 12],
  ['passed 11, passedBy 12, delivered 11', 12],
  ['moveTo 5', 5],
  ['hold true, moveTo 15', 10],
  ['hold true, passed 11, acknowledge 11, hold true, replaceMetadata [1]', 10],
  ['hold true, passed 11, acknowledge 11, hold false', 11],
])('from position 10, "%s" counts as exported up to %i', (calls, position) => {
  const onEffective = vi.fn();
  const progress = new ExporterProgress(onEffective);
  progress.restore({ position: 10, metadata: undefined });

  for (const [method, argument] of calls.split(', ').map((call) => call.split(' ')))
    progress[method](JSON.parse(argument));

  expect([progress.effective.position, progress.stored.position]).toEqual([position, 10]);
  expect(onEffective.mock.calls.length > 0).toBe(position !== 10);
});

it('keeps the metadata and the last delivered position while records pass by', () => {
  const progress = new ExporterProgress(() => undefined);
  progress.passed(1);
  progress.delivered(1, Uint8Array.of(1));
  progress.replaceMetadata(Uint8Array.of(2));

  progress.passedBy(2);

  expect(progress.effective).toEqual({ position: 2, deliveredPosition: 1, metadata: Uint8Array.of(2) });
});

it("stores no position while an exporter's file cannot be synced, unless the file is gone", async () => {
  const store = { save: vi.fn() };

  await expect(syncingBeforeSave(store, ['no\0path']).save('first')).rejects.toThrow();
  await syncingBeforeSave(store, ['missing-wal']).save('second');

  expect(store.save.mock.calls).toEqual([['second']]);
});

describe('a stored position', () => {
  function givenPosition10() {
    const runtime = new VirtualRuntime();
    const store = { load: async () => new Map([['search', { position: 10 }]]), save: vi.fn() };
    const progress = new ExporterProgress(() => keeper.storeSoon());
    const loop = {
      id: 'search',
      progress,
      restore: (stored) => progress.restore(stored),
      positionToStore: () => progress.effective,
    };
    const idle = {
      id: 'idle',
      progress: new ExporterProgress(vi.fn()),
      restore: vi.fn(),
      positionToStore: vi.fn(),
    };
    const keeper = new PositionKeeper({ loops: [loop, idle], store, runtime, onAttempt: () => undefined });
    async function storedAfter(durationMs: number): Promise<number> {
      runtime.advance(durationMs);
      await new Promise(setImmediate);
      return progress.stored.position;
    }
    return { keeper, store, progress, storedAfter };
  }

  it('beyond the end of the log stops the start, and is not overwritten', async () => {
    const { keeper, store } = givenPosition10();

    await expect(keeper.restore(9)).rejects.toThrow('records are lost');
    await keeper.close();

    expect(store.save).not.toHaveBeenCalled();
  });

  it('advances only to the position that a successful write had', async () => {
    const { keeper, store, progress, storedAfter } = givenPosition10();
    await keeper.restore(10);
    keeper.start(100);
    store.save
      .mockRejectedValueOnce(new Error('full'))
      .mockImplementationOnce(() => progress.acknowledge(12));

    progress.acknowledge(11);

    expect([await storedAfter(100), keeper.failure]).toEqual([10, 'full']);
    expect([await storedAfter(100), keeper.failure]).toEqual([11, undefined]);
    await keeper.close();
    expect(progress.stored.position).toBe(12);
  });
});

it.each([
  [{ behind: 99 }, false, false],
  [{ behind: 100 }, true, true],
  [{ behind: 90, isStopped: true }, true, false],
  [{ behind: 89, isStopped: true }, false, false],
  [{ behind: 500, firstPosition: 902, fill: 0.74 }, false, false],
  [{ behind: 99, firstPosition: 902, fill: 0.75 }, true, true],
  [{ behind: 98, firstPosition: 902, fill: 0.75 }, false, false],
])(
  'with a limit of 100 records, the lag %j stops commands: %s, or the exporter: %s',
  (given, stops, givesUp) => {
    const { behind, isStopped = false, firstPosition = 1, fill = 0 } = given;
    const statuses = [
      { id: 'slow', storedPosition: 1000 - behind },
      { id: 'fast', storedPosition: 1000 },
    ];
    const judge = (then: string) =>
      judgeLag(
        [{ id: 'fast' }, { id: 'slow', lag: { maxRecords: 100, then } }],
        statuses,
        { firstPosition, committedPosition: 1000, fill },
        isStopped,
      );

    expect(judge('stop-commands')).toMatchObject({ stopsCommands: stops, givenUp: [] });
    expect(judge('give-up-exporter')).toMatchObject({
      stopsCommands: false,
      givenUp: givesUp ? ['slow'] : [],
    });
  },
);

it('does not count skipped positions as lag, but the records after them', () => {
  const unskippedSince = 2 ** 39;
  const givenUpAt = (committedPosition: number) =>
    judgeLag(
      [{ id: 'slow', lag: { maxRecords: 100, then: 'give-up-exporter' } }],
      [{ id: 'slow', storedPosition: 7 }],
      { firstPosition: 1, committedPosition, unskippedSince, fill: 0 },
      false,
    ).givenUp;

  expect([99, 100].map((records) => givenUpAt(unskippedSince + records))).toEqual([[], ['slow']]);
});

it('can spare an exporter that is slow but has not failed', () => {
  const lag = { maxRecords: 100, then: 'give-up-exporter', onlyAfterFailure: true };
  const statuses = [
    { id: 'slow', storedPosition: 7 },
    { id: 'failed', storedPosition: 7, failure: 'A bug' },
  ];
  const log = { firstPosition: 1, committedPosition: 1000, fill: 0 };

  expect(
    judgeLag(
      statuses.map(({ id }) => ({ id, lag })),
      statuses,
      log,
      false,
    ).givenUp,
  ).toEqual(['failed']);
});
