// Refused records wait in files until an operator has them exported again.
import { appendFile, mkdtemp, readdir, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { ExportedRecord } from '@grevy/exporter-api';
import { exampleRecord } from '@grevy/exporter-api/testing';
import { describe, expect, onTestFinished, test } from 'vitest';
import { emulateWindowsTruncation } from '@grevy/test-support/mocks/windows-files';
import { RefusedBacklog } from '../../src/exporting/refused-backlog.js';
import { recordOfRefusedLine, refusedLine } from '../../src/exporting/refused-line.js';
import { refusedRecordsFile } from '../../src/exporting/refused-records.js';
import { inBatches, SimulatedExporting } from './simulated-exporting.js';

const timer = (position: number) => new ExportedRecord(exampleRecord('TIMER', { position }));
const lineOf = (position: number) => refusedLine(timer(position), 'no', 0);
const positionsOf = (lines: readonly string[]) => lines.map((line) => recordOfRefusedLine(line).position);

describe('the files', () => {
  async function files() {
    const directory = await mkdtemp(join(tmpdir(), 'grevy-refused-'));
    onTestFinished(() => rm(directory, { recursive: true }));
    const refuse = (...positions: number[]) =>
      refusedRecordsFile(directory, 'a').add(
        positions.map((position) => ({ record: timer(position), reason: 'no' })),
        0,
      );
    return {
      refuse,
      backlog: new RefusedBacklog(directory, 'a'),
      restarted: new RefusedBacklog(directory, 'a'),
    };
  }

  test('given records that are refused during a retry, then they stay when it ends', async () => {
    const { refuse, backlog } = await files();
    await refuse(1, 2);
    const { claimId } = await backlog.claim();
    await refuse(3);
    const { lines, offset } = await backlog.read(claimId, 0);
    expect([positionsOf(lines), await backlog.count()]).toEqual([[1, 2], 3]);
    await backlog.release(claimId, offset);
    expect(await backlog.count()).toBe(1);
  });

  test('given a retry that ends halfway, then the rest is there after a restart', async () => {
    const { refuse, backlog, restarted } = await files();
    await refuse(1, 2, 3);
    await backlog.release((await backlog.claim()).claimId, lineOf(1).length + 1);
    const { claimId, isRest } = await restarted.claim();
    expect([isRest, positionsOf((await restarted.read(claimId, 0)).lines)]).toEqual([true, [2, 3]]);
  });

  test('given two retries at once, then the first can no longer remove anything', async () => {
    const { refuse, backlog } = await files();
    await refuse(1);
    const { claimId } = await backlog.claim();
    await backlog.claim();
    await expect(backlog.release(claimId, 10_000)).rejects.toThrow('Another command');
    expect(await backlog.count()).toBe(1);
  });

  test('given a line that a crash left unfinished, then it is cut before the next is written', async () => {
    emulateWindowsTruncation();
    const { refuse, backlog } = await files();
    await refuse(1);
    await appendFile(backlog.path, lineOf(2).slice(0, 50));
    await refuse(2);
    expect(await readFile(backlog.path, 'utf8')).toBe(`${lineOf(1)}\n${lineOf(2)}\n`);
  });

  test('given a line that an earlier version appended to an unfinished one, then its record is read', () => {
    expect(positionsOf([lineOf(2).slice(0, 50) + lineOf(2)])).toEqual([2]);
  });

  test('given discarded records, then they no longer count, and their file is kept', async () => {
    const { refuse, backlog } = await files();
    await refuse(1);
    await backlog.discard(7);
    expect([await backlog.count(), await readdir(dirname(backlog.path))]).toEqual([
      0,
      ['a.jsonl.discarded-7'],
    ]);
  });
});

describe('a retry', () => {
  test('given a target that takes some, then the others are set aside again, and only the metadata moves', async () => {
    const exporting = new SimulatedExporting();
    const exporter = inBatches((batch, metadata) => ({
      metadata: Buffer.from(`${metadata}[${batch.join()}]`),
      refused: metadata === '' ? [] : [{ position: 2, reason: 'still not' }],
    }));
    await exporting.start([{ id: 'a', exporter }]);
    await exporting.append(3);
    await exporting.pass(10);

    await exporting.retryRefused('a', [lineOf(1), lineOf(2)]);

    expect(exporting.refused).toMatchObject([{ record: { position: 2 }, reason: 'still not' }]);
    const stored = (await exporting.positions.load()).get('a');
    expect([stored?.position, Buffer.from(stored?.metadata ?? []).toString()]).toEqual([3, '[1,2,3][1,2]']);
  });

  test('given refused records, then the stored position counts them until the target has taken them', async () => {
    const exporting = new SimulatedExporting();
    let refusedPositions = [1, 2];
    const exporter = inBatches(() => ({
      refused: refusedPositions.map((position) => ({ position, reason: 'no' })),
    }));
    const unresolved = async () => (await exporting.positions.load()).get('a')?.unresolvedRecords;
    await exporting.start([{ id: 'a', exporter, refusal: { tries: 1, then: 'file' } }]);
    await exporting.append(2);
    await exporting.pass(60_000);
    expect(await unresolved()).toBe(2);

    refusedPositions = [2];
    await exporting.retryRefused('a', [lineOf(1), lineOf(2)]);
    expect(await unresolved()).toBe(1);

    refusedPositions = [];
    await exporting.retryRefused('a', [lineOf(2), lineOf(2)]);
    expect(await unresolved()).toBeUndefined();
  });

  test('given a target that is down, then it fails at once, also while other records wait', async () => {
    const exporting = new SimulatedExporting();
    await exporting.start([{ id: 'a', exporter: inBatches(() => Promise.reject(new Error('down'))) }]);
    await expect(exporting.retryRefused('a', [lineOf(1)])).rejects.toThrow(/^down$/);
    await exporting.append(1);
    await exporting.pass(10);
    await expect(exporting.retryRefused('a', [lineOf(1)])).rejects.toThrow('The exporter is blocked: down');
    expect(exporting.refused).toEqual([]);
  });

  test('given paused exporting, then it says so', async () => {
    const exporting = new SimulatedExporting();
    await exporting.start([{ id: 'a', exporter: inBatches(() => undefined) }], { phase: 'PAUSED' });
    await expect(exporting.retryRefused('a', [lineOf(1)])).rejects.toThrow('Exporting is paused');
  });
});
