/**
 * Keeps the acknowledged position and metadata of each exporter of a partition.
 *
 * Invariant: a stored position is never ahead of the acknowledged one. If it lags behind, a restart exports some records
 * again. The file is replaced atomically, so a crash leaves either the old content or the new one.
 */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { whenMissing } from '@grevy/log';
import { parseRecordFormat, type RecordFormat } from '@grevy/protocol';
import { tryParseJson } from '@grevy/protocol/try-parse-json';
import { writeFileAtomically } from '../data-directory/atomic-file.js';
import { failsChecksum, withChecksum } from '../data-directory/json-checksum.js';

export interface StoredPosition {
  /** The last acknowledged position; -1 before the first acknowledgement. */
  readonly position: number;
  readonly metadata: Uint8Array | undefined;
  /**
   * The position of the last record that a batch exporter received. It is below `position` if the exporter's filter has excluded
   * the records in between.
   */
  readonly deliveredPosition?: number;
  /**
   * An update of a long list may be logged as a change to an earlier record (ADR 244). This is the position of the oldest record
   * that the exporter needs to rebuild such lists when it resumes after `position`.
   */
  readonly basePosition?: number;
  /**
   * A job record may refer to variable values in earlier records (ADR 244). This is the position of the oldest record that the
   * exporter needs to rebuild those values when it resumes after `position`.
   */
  readonly jobsBasePosition?: number;
  /** The exporter was disabled because of its lag, so the log may lack the records after its position. */
  readonly isGivenUp?: true;
  /**
   * The exporter was missing from the settings for so long that the log no longer keeps records for it. Unlike with `isGivenUp`,
   * no setting has allowed that loss, so the exporter stops at the gap.
   */
  readonly isReleased?: true;
  /** Set if a user has given an exporter one of the IDs that the server uses for its own (missing-exporters.ts). */
  readonly isNamedByUser?: true;
  /**
   * The number of records that the export target has refused, and that an operator has neither retried nor discarded. The files
   * with those records are on one broker's disk only, so the count is stored here, where all replicas see it.
   */
  readonly unresolvedRecords?: number;
  /** The format in which records have been passed to the exporter. A stored entry may lack this field. */
  readonly recordFormat?: RecordFormat;
  /**
   * A position that the exporter acknowledged although the log had not reached it yet. It is stored so that it is still rejected
   * after a restart, when the log may have grown past it. Accepting it then would skip records.
   */
  readonly rejectedPosition?: number;
  /**
   * Set if a custom exporter's position was validated against the log before it was stored. An entry without this mark may hold
   * any value.
   */
  readonly isChecked?: true;
  /** Set if the stored value is not a valid position. `position` is then -1. */
  readonly wasInvalid?: true;
}

/**
 * Returns the position of the oldest record that the exporter must read again after a restart, although it has already exported
 * it. Later records refer to values in that record instead of repeating them.
 */
export function oldestBaseOf({ basePosition, jobsBasePosition }: StoredPosition): number | undefined {
  return basePosition === undefined ? jobsBasePosition : Math.min(basePosition, jobsBasePosition ?? Infinity);
}

export type StoredPositions = ReadonlyMap<string, StoredPosition>;

export interface PositionStore {
  load(): Promise<StoredPositions>;
  save(positions: StoredPositions): Promise<void>;
}

export class FilePositionStore implements PositionStore {
  readonly #path: string;

  /** Creates a store that keeps the exporters' positions in the JSON file at `path`. */
  constructor(path: string) {
    this.#path = path;
  }

  async load(): Promise<StoredPositions> {
    const text = await readFile(this.#path, 'utf8').catch(whenMissing('{}'));
    return positionsOf(text, this.#path);
  }

  save(positions: StoredPositions): Promise<void> {
    return writeFileAtomically(this.#path, positionsText(positions));
  }
}

/** The positions in a partition's directory. */
export function positionStoreIn(partitionDirectory: string): PositionStore {
  return new FilePositionStore(join(partitionDirectory, 'exporters.json'));
}

/** Positions as JSON, with the metadata in base64. */
export function positionsText(positions: StoredPositions): string {
  const content = Object.fromEntries(
    [...positions].map(([id, { metadata, ...entry }]) => [
      id,
      withChecksum({
        ...entry,
        ...(metadata === undefined ? {} : { metadata: Buffer.from(metadata).toString('base64') }),
      }),
    ]),
  );
  return `${JSON.stringify(content, undefined, 2)}\n`;
}

/**
 * Parses the JSON text of stored positions.
 * @throws {Error} if the text is damaged; the message names `place` as its source
 */
export function positionsOf(text: string, place: string): StoredPositions {
  return new Map(
    Object.entries(parseObject(text, place)).map(([id, entry]) => [id, parseEntry(entry, place)]),
  );
}

/** Keeps the positions in memory, for a partition whose log does not outlive the process either. */
export class MemoryPositionStore implements PositionStore {
  #positions: StoredPositions = new Map();

  load(): Promise<StoredPositions> {
    return Promise.resolve(this.#positions);
  }

  save(positions: StoredPositions): Promise<void> {
    this.#positions = positions;
    return Promise.resolve();
  }
}

function parseObject(text: string, path: string): object {
  const content = tryParseJson(text);
  if (typeof content === 'object' && content !== null && !Array.isArray(content)) return content;
  throw unreadable(path);
}

const OPTIONAL_NUMBERS: ReadonlySet<string> = new Set<keyof StoredPosition>([
  'basePosition',
  'jobsBasePosition',
  'unresolvedRecords',
  'rejectedPosition',
]);

const FLAGS: ReadonlySet<string> = new Set<keyof StoredPosition>([
  'isGivenUp',
  'isReleased',
  'isNamedByUser',
  'isChecked',
]);

function parseEntry(entry: unknown, path: string): StoredPosition {
  if (typeof entry !== 'object' || entry === null || failsChecksum(entry)) throw unreadable(path);
  const position: unknown = 'position' in entry ? entry.position : undefined;
  const metadata: unknown = 'metadata' in entry ? entry.metadata : undefined;
  const delivered: unknown = 'deliveredPosition' in entry ? entry.deliveredPosition : undefined;
  const isValid = isPosition(position) && (delivered === undefined || isPosition(delivered));
  // If an entry with an invalid position has no checksum, assume that the file is damaged. If it has a correct checksum, the file
  // is intact and the exporter supplied a bad position, so the entry is only marked as invalid.
  if (!isValid && !('checksum' in entry)) throw unreadable(path);
  if (metadata !== undefined && typeof metadata !== 'string') throw unreadable(path);
  const recordFormat = 'recordFormat' in entry ? parseRecordFormat(entry.recordFormat) : undefined;
  return {
    ...(isValid ? { position } : { position: -1, wasInvalid: true }),
    metadata: metadata === undefined ? undefined : Buffer.from(metadata, 'base64'),
    ...(isValid && delivered !== undefined ? { deliveredPosition: delivered } : {}),
    ...Object.fromEntries(
      Object.entries(entry).filter(([name, value]) =>
        FLAGS.has(name) ? value === true : OPTIONAL_NUMBERS.has(name) && isPosition(value),
      ),
    ),
    ...(recordFormat === undefined ? {} : { recordFormat }),
  };
}

function isPosition(value: unknown): value is number {
  return typeof value === 'number' && Number.isSafeInteger(value) && value >= -1;
}

function unreadable(path: string): Error {
  return new Error(
    `${path} is damaged: the positions of the exporters cannot be read. Restore it from a backup, ` +
      'or delete it to export everything that is still in the log again.',
  );
}
