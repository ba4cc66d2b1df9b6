// A read model on its file: what it does when the file is damaged, when writing fails, and after its end.
// @module-tag long
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { FULL_ACCESS } from '@grevy/protocol';
import { SYSTEM_RUNTIME } from '@grevy/runtime';
import { directoryWith } from '@grevy/test-support/mocks/temporary-files';
import { expect, it, onTestFinished, vi } from 'vitest';
import { Projection } from '../src/projection/projection.js';
import { READ_MODEL_FILE, startReadModel } from '../src/start-read-model.js';
import { markDamaged } from '../src/storage/damage.js';
import { ReadModelUnavailableError, withDatabase } from '../src/storage/open-database.js';
import { connect } from '../src/storage/sqlite.js';
import { Case, JOB } from './support/case.js';

const CLOSED = new ReadModelUnavailableError('The read model is closed.');
const noPause = async () => {};

async function started(directory = directoryWith(), options = {}) {
  const all = await startReadModel({ directory, runtime: SYSTEM_RUNTIME, ...options });
  onTestFinished(() => all.close());
  const query = {
    filter: { kind: 'all', filters: [] },
    sort: [],
    page: { kind: 'offset', from: 0, limit: 1 },
  };
  return { ...all, jobs: () => all.readModel.search('jobs', query, FULL_ACCESS) };
}

/** @returns the position of the last record */
function writeInstance(file: string): number {
  const { records } = new Case([JOB], { city: 'Precious' }).engine;
  withDatabase(file, (database) => {
    const projection = new Projection(database, 1);
    for (const record of records) projection.apply(record);
    projection.write();
    database.exec('PRAGMA wal_checkpoint(TRUNCATE)');
  });
  return records.length;
}

/** Changes a value in its row, but not in its index. SQLite reads such a file without an error. */
function damageIndex(file: string): void {
  const bytes = readFileSync(file);
  bytes.write('Q', bytes.indexOf('Precious'));
  writeFileSync(file, bytes);
}

it('continues a scrub at the position that an earlier one has stored', async () => {
  const { scrub } = await started();
  const positionsFrom = async (position?: string) => {
    const [positions, pace] = [[], vi.fn(noPause)];
    const advance = async (read) => void positions.push(await read());
    expect(await scrub(pace, { position, advance })).toBe(true);
    expect(pace.mock.calls).toMatchObject(positions.map(() => [{ requests: 1 }]));
    return positions;
  };
  const positions = await positionsFrom();

  expect(positions.length).toBeGreaterThan(10);
  expect(await positionsFrom(positions.at(-5))).toHaveLength(4);
});

it('does not call a scrub complete that its end has interrupted, and rejects all work afterwards', async () => {
  const { scrub, close, erase, openImage, jobs, isDamaged } = await started();
  await expect(scrub(() => Promise.reject(new Error('Stop')))).rejects.toThrow('Stop');
  expect([await scrub(close), isDamaged()]).toEqual([false, false]);
  for (const work of [() => erase(noPause), openImage, jobs]) await expect(work()).rejects.toEqual(CLOSED);
});

it('erases what deleted rows have left in the file', async () => {
  const { file, erase } = await started();
  withDatabase(file, (database) =>
    database.exec(`PRAGMA secure_delete = OFF; INSERT INTO largeValues VALUES (1, replace(hex(zeroblob(9000)), '00', 'Precious'));
      PRAGMA wal_checkpoint(TRUNCATE); DELETE FROM largeValues; PRAGMA wal_checkpoint(TRUNCATE)`),
  );
  expect(readFileSync(file).includes('Precious')).toBe(true);
  await erase(noPause);
  expect(readFileSync(file).includes('Precious')).toBe(false);
});

it('remembers the damage that a scrub has found, and gives no image of that file', async () => {
  const { file, scrub, failure, isDamaged, openImage } = await started();
  writeInstance(file);
  damageIndex(file);

  await expect(scrub(noPause)).rejects.toThrow(ReadModelUnavailableError);
  expect([isDamaged(), failure()]).toEqual([true, expect.stringContaining(`${file} is damaged`)]);
  await expect(openImage()).rejects.toThrow(failure());
});

it.each([
  ['was marked as damaged', markDamaged],
  ['has an index that differs from its table', damageIndex],
  ['is no database', (file) => writeFileSync(file, 'x'.repeat(8_192))],
])('starts with an empty file, and keeps the one that %s', async (_, damage) => {
  const directory = directoryWith();
  writeInstance(join(directory, READ_MODEL_FILE));
  damage(join(directory, READ_MODEL_FILE));
  const { damagedFile, isDamaged, progressOf } = await started(directory);

  expect([existsSync(damagedFile), isDamaged(), progressOf(1).position]).toEqual([true, false, 0]);
});

it('leaves the file of a newer version where it is', async () => {
  const directory = directoryWith();
  withDatabase(join(directory, READ_MODEL_FILE), (database) => database.exec('PRAGMA user_version = 999'));
  await expect(started(directory)).rejects.toThrow(/999/);
  expect(existsSync(join(directory, READ_MODEL_FILE))).toBe(true);
});

it('gets the log from its beginning if records after its position have been compacted', async () => {
  const directory = directoryWith();
  const position = writeInstance(join(directory, READ_MODEL_FILE));
  const idWith = async (firstPosition: number) => {
    const positions = { exportedPosition: async () => position, firstPosition: async () => firstPosition };
    const { exporter, close } = await started(directory, positions);
    await close();
    return exporter.id;
  };
  const id = await idWith(1);

  expect(await idWith(position + 1)).toBe(id);
  expect(await idWith(position + 2)).not.toBe(id);
});

it('starts with an older file that it has no space to convert, and says why', async () => {
  const directory = directoryWith();
  const older = connect(join(directory, READ_MODEL_FILE), false);
  older.exec('PRAGMA journal_mode = WAL; CREATE TABLE older (id); DROP TABLE older');
  older.close();
  const requireSpace = () => Promise.reject(new Error('The disk is full.'));
  expect((await started(directory, { requireSpace })).shrinkFailure).toBe('The disk is full.');
});

it('rejects queries while its exporter fails, but still tells its progress', async () => {
  const { file, watchWriting, jobs, refreshProgress, progressOf, failure } = await started();
  const position = writeInstance(file);
  watchWriting(() => 'The disk is full.');

  await expect(jobs()).rejects.toEqual(new ReadModelUnavailableError('The disk is full.'));
  await refreshProgress();
  expect([progressOf(1).position, failure()]).toEqual([position, 'The disk is full.']);
  watchWriting(() => undefined);
  expect((await jobs()).totalItems).toBe(1);
});

it('marks its file when a query finds it unreadable', async () => {
  const { file, jobs, isDamaged, failure } = await started();
  writeInstance(file);
  const { rootpage } = withDatabase(file, (database) =>
    database.prepare("SELECT rootpage FROM sqlite_master WHERE name = 'jobs'").get(),
  );
  writeFileSync(file, readFileSync(file).fill(0xff, (rootpage - 1) * 4_096, rootpage * 4_096));

  await expect(jobs()).rejects.toThrow(ReadModelUnavailableError);
  expect([isDamaged(), failure()]).toEqual([true, expect.stringContaining('malformed')]);
});
