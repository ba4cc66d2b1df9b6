/** Records in files and folders, in any order. They are read once, and sorted by partition and position. */
import { readdir, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { keyFromText, partitionOfKey, type Members } from '@grevy/protocol';
import { messageOf } from '@grevy/protocol/message-of';
import type { Finding } from '../bundle/bundle-item.js';
import { jsonItemsOf } from './json-items.js';
import { recordsIn, totalHitsOf } from './record-envelopes.js';
import { listed } from './listed.js';
import {
  UnreadableSource,
  type RecordSelection,
  type RecordStore,
  type RecordText,
} from './record-source.js';
import { SortedSpill } from './sorted-spill.js';

/** The value types whose keys always belong to the partition that wrote the record. Records of other types may be distributed. */
const LOCAL_VALUE_TYPES = new Set([
  '"PROCESS_INSTANCE"',
  '"MESSAGE"',
  '"JOB_BATCH"',
  '"COMMAND_DISTRIBUTION"',
]);

/**
 * Identifies a list of records in the temporary sort file. A log dump from the tool zdb gets a negative ID instead of a partition
 * ID, because its partition is unknown until its records have been read.
 */
type List = number;

/**
 * Reads and sorts the records in the given files and folders.
 * @throws UnreadableSource if a file cannot be read
 */
export async function openRecordFiles(
  paths: readonly string[],
  onProgress: (text: string) => void,
): Promise<readonly RecordStore[]> {
  const sorter = new FileSorter(onProgress);
  try {
    for (const path of paths) await sorter.addPath(path, true);
    return sorter.stores();
  } catch (error) {
    sorter.close();
    throw error;
  }
}

class FileSorter {
  readonly #spill = new SortedSpill();
  readonly #lists = new Map<List, { partitionId: number | undefined; lastPosition: number }>();
  readonly #skipped: string[] = [];
  readonly #truncated: string[] = [];
  readonly #onProgress: (text: string) => void;
  #fileCount = 0;
  #recordCount = 0;
  /** The highest total number of hits that any of the saved search responses among the input files has reported. */
  #totalHits = 0;

  constructor(onProgress: (text: string) => void) {
    this.#onProgress = onProgress;
  }

  /**
   * Adds a file or a folder.
   * @param isNamed whether the user named this path. A file that was only found in a folder need not contain records.
   */
  async addPath(path: string, isNamed: boolean): Promise<void> {
    try {
      if (!(await stat(path)).isDirectory()) return await this.#addFile(path, isNamed);
      const names = (await readdir(path)).filter((name) => !name.startsWith('.')).sort();
      for (const name of names) await this.addPath(join(path, name), false);
    } catch (cause) {
      if (cause instanceof UnreadableSource) throw cause;
      throw new UnreadableSource(`${path} cannot be read: ${reasonOf(cause)}.`, { cause });
    }
  }

  stores(): readonly RecordStore[] {
    return [...this.#lists].map(([list, { partitionId = 1, lastPosition }], index) => ({
      partitions: [{ partitionId, lastPosition }],
      findings: index === 0 ? this.#findings() : [],
      read: (_, selection) => this.#read(list, selection),
      close: () => this.close(),
    }));
  }

  close(): void {
    this.#spill.close();
  }

  async #addFile(path: string, isNamed: boolean): Promise<void> {
    const unnumbered = -++this.#fileCount;
    let hasRecords = false;
    for await (const { text, place, isUnfinished } of jsonItemsOf(path)) {
      const records = recordsIn(text);
      if (records === undefined) {
        if (hasRecords && isUnfinished) this.#truncated.push(path);
        else if (hasRecords || isNamed) throw new SyntaxError(`${place} is no record. ${EXPECTED}`);
        else this.#skipped.push(path);
        return;
      }
      hasRecords = true;
      this.#totalHits = Math.max(this.#totalHits, totalHitsOf(text));
      for (const { json, members } of records) this.#addRecord(json, members, unnumbered, place);
    }
  }

  #addRecord(json: string, members: Members, unnumbered: List, place: string): void {
    const position = numberIn(members, 'position');
    const isOfZdb = members.has('recordValue');
    const list = isOfZdb ? unnumbered : numberIn(members, 'partitionId');
    if (!Number.isSafeInteger(position) || !(isOfZdb || (Number.isInteger(list) && list > 0))) {
      throw new SyntaxError(`the record in ${place} has no position or no partitionId`);
    }
    const known = this.#lists.getOrInsertComputed(list, () => ({ partitionId: undefined, lastPosition: 0 }));
    known.partitionId ??= isOfZdb ? partitionByKey(members) : list;
    known.lastPosition = Math.max(known.lastPosition, position);
    this.#spill.add(list, position, `${members.get('valueType')} ${json}`);
    if (++this.#recordCount % 10_000 === 0) {
      this.#onProgress(`Sorting the records: ${this.#recordCount} from ${this.#fileCount} files`);
    }
  }

  *#read(list: List, { afterPosition = -1, valueTypes }: RecordSelection): Generator<RecordText, void> {
    const wanted = valueTypes && new Set(valueTypes.map((valueType) => `"${valueType}"`));
    for (const { order: position, text } of this.#spill.read(list)) {
      const blank = text.indexOf(' ');
      if (position <= afterPosition || wanted?.has(text.slice(0, blank)) === false) continue;
      yield { position, json: text.slice(blank + 1) };
    }
  }

  #findings(): readonly Finding[] {
    const findings: Finding[] = [];
    if (this.#truncated.length > 0) {
      findings.push({
        kind: 'truncated-file',
        verdict: 'derived',
        reason: `The last line of ${listed(this.#truncated)} breaks off, and was skipped.`,
        remedy: 'Copy the file again when nothing writes to it.',
      });
    }
    if (this.#totalHits > this.#recordCount) {
      findings.push({
        kind: 'truncated-file',
        verdict: 'derived',
        reason: `A saved search has found ${this.#totalHits} records, but the files have only ${this.#recordCount}.`,
        remedy: 'Save all pages of the search, or name the URL of the search server.',
      });
    }
    if (this.#skipped.length > 0) {
      findings.push({
        kind: 'skipped-file',
        verdict: 'derived',
        reason: `These files do not begin with a record, and were skipped: ${listed(this.#skipped)}.`,
        remedy: 'Name only files of records, or move the others out of the folder.',
      });
    }
    return findings;
  }
}

const EXPECTED =
  'Expected exported records as lines of JSON, a dump of Elasticsearch or Kafka, or the output of "zdb log print"';

function numberIn(members: Members, name: string): number {
  return Number(members.get(name)?.replaceAll('"', ''));
}

function partitionByKey(members: Members): number | undefined {
  const isLocal =
    members.get('recordType') === '"EVENT"' && LOCAL_VALUE_TYPES.has(members.get('valueType') ?? '');
  const key = isLocal ? keyFromText(members.get('key') ?? '') : undefined;
  return key === undefined || partitionOfKey(key) < 1 ? undefined : partitionOfKey(key);
}

export function reasonOf(error: unknown): string {
  const code = error instanceof Error && 'code' in error ? error.code : undefined;
  if (code === 'ENOENT') return 'there is no such file or folder';
  if (code === 'Z_BUF_ERROR') return 'the compressed data breaks off. Copy the file again';
  if (code === 'ERR_ENCODING_INVALID_ENCODED_DATA') return 'it is neither text in UTF-8 or UTF-16, nor gzip';
  return messageOf(error);
}
