// What an operation reads from the history's file depends on its result and on the period that it names, and not on the number of
// finished cases. So every operation of the benchmark's company runs cold on one history, and on one that is four times as long.
import { cpSync } from 'node:fs';
import { beforeAll, describe, expect, it } from 'vitest';
import { multiplyHistory } from '@grevy/test-support/long-history/multiply-history.mjs';
import { PAGE_BYTES, ReadMeter } from '@grevy/test-support/long-history/read-meter.mjs';
import { HISTORY_OPERATIONS, measureReads } from '../../bench/company/history-reads.mjs';
import { historyFileOf, seedCompany } from '../../bench/company/past.mjs';
import { startServices } from '../../bench/company/services.mjs';
import { selected } from '../../bench/harness/settings.mjs';
import { temporaryDirectory } from '../../bench/harness/temporary-directory.mjs';

const CASES_PER_DAY = 300;
const DAYS = 10;
/** The first step of a search has to be shorter than the short history. */
const DEPTH_SHARE = 0.1;
/** The trees are deeper, and the server's periodic queries may run during an operation. */
const TOLERANCE = { factor: 1.25, bytes: 250_000 };
/** A total is part of the result, so each further row that it counts may cost an entry of an index. */
const BYTES_PER_COUNTED_ROW = 64;

const meter = ReadMeter.build();
const operations = selected(Object.entries(HISTORY_OPERATIONS)).filter(([, each]) => !each.readsEverything);

/** Each page counts once. A query that has kept another one waiting starts again on the next thread, so rereading depends on timing. */
const bytesOf = ({ pages }) => pages * PAGE_BYTES;

const allowedBytes = (before, after) =>
  TOLERANCE.factor * bytesOf(before) +
  TOLERANCE.bytes +
  BYTES_PER_COUNTED_ROW * Math.max(0, after.total - before.total);

describe.runIf(meter !== undefined)('a history that is four times as long adds nothing to', () => {
  let short, long;

  beforeAll(async () => {
    const [seed, services] = [temporaryDirectory(), await startServices()];
    await seedCompany({ data: seed, services, openCases: 20, finishedCases: 10 });
    const historyOf = (days: number) => {
      const data = temporaryDirectory();
      cpSync(seed, data, { recursive: true });
      multiplyHistory(historyFileOf(data), { cases: days * CASES_PER_DAY, days });
      return async (operations) =>
        (await measureReads({ data, services, meter, operations, depthShare: DEPTH_SHARE })).costs;
    };
    const [measureShort, measureLong] = [historyOf(DAYS), historyOf(4 * DAYS)];
    short = await measureShort(operations);
    long = await measureLong(operations);
    // An hourly sweep may have run beside an operation. A new server has cached no result, so a true excess shows again.
    const suspects = operations.filter(
      ([name]) => bytesOf(long[name]) >= allowedBytes(short[name], long[name]),
    );
    if (suspects.length > 0) Object.assign(long, await measureLong(suspects));
  }, 1_500_000);

  for (const [name] of operations) {
    it(name, () => {
      expect(short[name].failure ?? long[name].failure).toBeUndefined();
      expect(bytesOf(long[name])).toBeLessThan(allowedBytes(short[name], long[name]));
    });
  }

  it('the reads that the meter has seen', () => {
    expect(Object.values(long).some(({ bytes }) => bytes > 0)).toBe(true);
  });
});
