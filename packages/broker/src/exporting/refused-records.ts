/**
 * Stores the records that a target refuses permanently, so that exporting can continue without losing them. This is the
 * exporter's side, which only appends; `refused-backlog.ts` takes them out again.
 *
 * Invariant: `add` resolves only when the records are durable. After a crash, the file may have a record twice.
 */
import { open, stat } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import {
  type ExportedRecord,
  type ExporterLogger,
  repairUnfinishedLine,
  truncatable,
} from '@grevy/exporter-api';
import { createDirectory, syncDirectory } from '@grevy/log';
import { errorMessageOf } from '@grevy/protocol/error-reason';
import { REFUSED_LINE_START, refusedLine } from './refused-line.js';

export interface RefusedEntry {
  readonly record: ExportedRecord;
  readonly reason: string;
}

export interface RefusedRecords {
  /** A description of where the refused records are stored, for use in messages. */
  readonly place: string;
  add(entries: readonly RefusedEntry[], now: number): Promise<void>;
}

/** The name of the subdirectory for refused records in a partition's directory. */
export const REFUSED_RECORDS_DIRECTORY = 'refused-records';

export function refusedRecordsPath(partitionDirectory: string, exporterId: string): string {
  return join(partitionDirectory, REFUSED_RECORDS_DIRECTORY, `${encodeURIComponent(exporterId)}.jsonl`);
}

/** One line of JSON for each record, in a file for each exporter. */
export function refusedRecordsFile(partitionDirectory: string, exporterId: string): RefusedRecords {
  const path = refusedRecordsPath(partitionDirectory, exporterId);
  return {
    place: path,
    add: (entries, now) =>
      storeRefusedLines(
        path,
        entries.map(({ record, reason }) => refusedLine(record, reason, now)),
      ),
  };
}

/** Appends lines to a file of refused records, and resolves when they are durable. */
export async function storeRefusedLines(path: string, lines: readonly string[]): Promise<void> {
  const text = lines.map((line) => `${line}\n`).join('');
  await createDirectory(dirname(path));
  let isStored = false;
  while (!isStored) isStored = await appendLines(path, text);
  await syncDirectory(dirname(path));
}

/**
 * Appends lines to the file and syncs it.
 * @returns false if a retry has renamed the file meanwhile, and may have read it without these lines
 */
async function appendLines(path: string, lines: string): Promise<boolean> {
  const file = await open(path, 'a+', 0o600);
  try {
    await repairUnfinishedLine(truncatable(file, path), REFUSED_LINE_START);
    await file.appendFile(lines);
    await file.datasync();
    const named = await stat(path, { bigint: true }).catch(() => undefined);
    return named?.ino === (await file.stat({ bigint: true })).ino;
  } finally {
    await file.close();
  }
}

/** Writes refused records to the logger, for a partition that has no directory. */
export function refusedRecordsLog(logger: ExporterLogger): RefusedRecords {
  return {
    place: 'the log',
    add(entries, now) {
      for (const { record, reason } of entries)
        logger.error(errorMessageOf('REFUSED_RECORD', refusedLine(record, reason, now)));
      return Promise.resolve();
    },
  };
}
