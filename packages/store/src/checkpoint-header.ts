/**
 * The header of a checkpoint: its log position, and a summary of each table. A table's digest is the sum of its entries'
 * checksums. It detects a lost or stale entry, which the entry's own checksum cannot. Index tables have a separate list. If a
 * stored header lacks that list, the indexes are out of date.
 */

import { CheckpointCorruptionError, CheckpointFormatError } from './checkpoint-error.js';
import { HEADER_KEY, isIndexTable } from './entry-key.js';
import { isIntact, openValue, sealValue } from './entry-value.js';
import type { Environment } from './environment.js';

/** The checkpoint format's version, which increases with every change. Older formats stay readable. */
export const FORMAT_VERSION = 1;

/** Digests are computed modulo this value, so that their sums stay exact. */
const DIGEST_RANGE = 2 ** 48;

export interface TableSummary {
  readonly count: number;
  readonly digest: number;
}

export interface CheckpointHeader {
  readonly formatVersion: number;
  readonly position: number;
  readonly metadata: Uint8Array;
  readonly tables: ReadonlyMap<string, TableSummary>;
}

export const EMPTY_HEADER: CheckpointHeader = {
  formatVersion: FORMAT_VERSION,
  position: 0,
  metadata: new Uint8Array(0),
  tables: new Map(),
};

/** A table summary that is updated as entries are added and removed. */
export class RunningSummary implements TableSummary {
  count: number;
  digest: number;

  constructor(start: TableSummary = { count: 0, digest: 0 }) {
    this.count = start.count;
    this.digest = start.digest;
  }

  add(checksum: number): void {
    this.count++;
    this.digest = (this.digest + checksum) % DIGEST_RANGE;
  }

  remove(checksum: number): void {
    this.count--;
    this.digest = (this.digest - checksum + DIGEST_RANGE) % DIGEST_RANGE;
  }

  equals(other: TableSummary): boolean {
    return this.count === other.count && this.digest === other.digest;
  }
}

export function encodeHeader({ formatVersion, position, metadata, tables }: CheckpointHeader): Buffer {
  const summaries = [...tables].map(([table, { count, digest }]) => [table, count, digest] as const);
  const json = JSON.stringify({
    formatVersion,
    position,
    metadata: Buffer.from(metadata).toString('base64'),
    tables: summaries.filter(([table]) => !isIndexTable(table)),
    indexTables: summaries.filter(([table]) => isIndexTable(table)),
  });
  return sealValue(HEADER_KEY, Buffer.from(json));
}

/**
 * Reads the header of the newest checkpoint, or returns an empty header if there is no checkpoint.
 * @throws CheckpointCorruptionError when it is damaged.
 * @throws CheckpointFormatError when a newer version wrote it.
 */
export function readHeader(environment: Environment, directory: string): CheckpointHeader {
  const sealed = environment.getBinary(HEADER_KEY);
  if (sealed === undefined) return EMPTY_HEADER;
  const content: unknown = isIntact(HEADER_KEY, sealed)
    ? JSON.parse(openValue(sealed).toString())
    : undefined;
  if (!isRecord(content) || typeof content['formatVersion'] !== 'number') {
    throw new CheckpointCorruptionError(directory, 'the header does not match its checksum');
  }
  const { formatVersion, position, metadata, tables, indexTables = [] } = content;
  if (formatVersion > FORMAT_VERSION)
    throw new CheckpointFormatError(directory, formatVersion, FORMAT_VERSION);
  if (
    typeof position !== 'number' ||
    typeof metadata !== 'string' ||
    !Array.isArray(tables) ||
    !Array.isArray(indexTables)
  ) {
    throw new CheckpointCorruptionError(directory, 'the header is incomplete');
  }
  return {
    formatVersion,
    position,
    metadata: new Uint8Array(Buffer.from(metadata, 'base64')),
    tables: new Map([...tables.map(tableSummary), ...indexTables.map(tableSummary)]),
  };
}

function tableSummary(entry: unknown): [string, TableSummary] {
  const [table, count, digest] = Array.isArray(entry) ? (entry as unknown[]) : [];
  return [String(table), { count: Number(count), digest: Number(digest) }];
}

function isRecord(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null;
}
