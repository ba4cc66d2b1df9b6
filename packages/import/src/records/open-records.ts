/**
 * Combines files, folders and search servers into one record source. It merges their records, drops duplicates, and parses the
 * rest.
 */
import {
  membersOf,
  readForeignRecord,
  type AnyRecord,
  type ForeignRecord,
  type Members,
} from '@grevy/protocol';
import { messageOf } from '@grevy/protocol/message-of';
import type { Finding } from '../bundle/bundle-item.js';
import { openRecordFiles } from './record-files.js';
import {
  UnreadableSource,
  type RecordedPartition,
  type RecordSelection,
  type RecordSource,
  type RecordStore,
  type RecordText,
} from './record-source.js';
import { RecordSurvey } from './record-survey.js';
import { RoundingCheck } from './rounding-check.js';
import { DEFAULT_INDEX_PREFIX, openSearchIndices } from './search-indices.js';
import { SearchServer, type SearchAccess } from './search-server.js';

export interface RecordSourceOptions extends SearchAccess {
  readonly indexPrefix?: string | undefined;
  /** Receives progress messages while files are sorted or a request is retried. */
  readonly onProgress?: ((text: string) => void) | undefined;
}

/**
 * Opens the records at the given locations as one source.
 * @param locations paths of files and folders, and URLs of search servers, all with records of the same installation
 * @throws UnreadableSource if a location cannot be read
 */
export async function openRecordSource(
  locations: readonly string[],
  options: RecordSourceOptions = {},
): Promise<RecordSource> {
  const { indexPrefix = DEFAULT_INDEX_PREFIX, onProgress = () => undefined } = options;
  const isUrl = (location: string): boolean => /^https?:\/\//i.test(location);
  const paths = locations.filter((location) => !isUrl(location));
  const stores: RecordStore[] = [];
  for (const url of locations.filter(isUrl)) {
    // The message leaves the URL out, because it may have a password.
    if (!URL.canParse(url))
      throw new UnreadableSource('Expected a URL such as https://search.example.com:9200.');
    stores.push(await openSearchIndices(new SearchServer(new URL(url), options, onProgress), indexPrefix));
  }
  stores.push(...(await openRecordFiles(paths, onProgress)));
  if (stores.length === 0) throw new UnreadableSource(`There are no records in ${paths.join(', ')}.`);
  return new MergedSource(stores);
}

/** Two records at one position are the same record if these fields agree. Other fields may differ between exporter versions. */
const IDENTIFYING_FIELDS = ['valueType', 'intent', 'key', 'timestamp'];

export class MergedSource implements RecordSource {
  readonly partitions: readonly RecordedPartition[];
  readonly #stores: readonly RecordStore[];
  readonly #survey = new RecordSurvey();

  constructor(stores: readonly RecordStore[]) {
    this.#stores = stores;
    const lastPositions = new Map<number, number>();
    for (const { partitionId, lastPosition } of stores.flatMap(({ partitions }) => partitions)) {
      lastPositions.set(partitionId, Math.max(lastPositions.get(partitionId) ?? 0, lastPosition));
    }
    this.partitions = [...lastPositions]
      .sort(([one], [other]) => one - other)
      .map(([partitionId, lastPosition]) => ({ partitionId, lastPosition }));
  }

  async *read(partitionId: number, selection: RecordSelection = {}): AsyncGenerator<AnyRecord, void> {
    const { afterPosition = 0, valueTypes } = selection;
    const survey =
      valueTypes === undefined ? this.#survey.partition(afterPosition <= 0, selection.onSequence) : undefined;
    const rounding = new RoundingCheck();
    let previous: { readonly position: number; readonly members: Members } | undefined;
    for await (const { position, json } of this.#merged(partitionId, selection)) {
      const members = membersOf(json);
      if (previous?.position === position) {
        checkSameRecord(previous.members, members, partitionId);
        continue;
      }
      previous = { position, members };
      const { record, unknownNames } = parsed(members, partitionId);
      if (members.get('recordType') === '"EVENT"') this.#survey.addUnknown(unknownNames);
      survey?.add(members.get('valueType')?.slice(1, -1) ?? '', record, members.get('sequence'));
      if (record === undefined) continue;
      rounding.add(record);
      yield record;
    }
    rounding.end(partitionId);
  }

  lastGapMs(): number {
    return this.#survey.lastGapMs();
  }

  findings(): readonly Finding[] {
    return [
      ...this.#stores.flatMap(({ findings }) => findings),
      ...this.#survey.findings(this.partitions.map(({ partitionId }) => partitionId)),
    ];
  }

  close(): void {
    for (const store of this.#stores) store.close();
  }

  async *#merged(partitionId: number, selection: RecordSelection): AsyncGenerator<RecordText, void> {
    const cursors = [];
    for (const store of this.#stores) {
      if (!store.partitions.some((partition) => partition.partitionId === partitionId)) continue;
      const records = store.read(partitionId, selection);
      cursors.push({ records, next: await records.next() });
    }
    for (;;) {
      let least: { readonly cursor: (typeof cursors)[number]; readonly record: RecordText } | undefined;
      for (const cursor of cursors) {
        const { next } = cursor;
        if (next.done !== true && next.value.position < (least?.record.position ?? Infinity)) {
          least = { cursor, record: next.value };
        }
      }
      if (least === undefined) return;
      yield least.record;
      least.cursor.next = await least.cursor.records.next();
    }
  }
}

function parsed(members: Members, partitionId: number): ForeignRecord {
  try {
    return readForeignRecord(members, partitionId);
  } catch (cause) {
    throw new UnreadableSource(
      `The record at position ${members.get('position')} of partition ${partitionId} cannot be read: ${messageOf(cause)}.`,
      { cause },
    );
  }
}

function checkSameRecord(one: Members, other: Members, partitionId: number): void {
  const bare = (json: string | undefined): string | undefined => json?.replaceAll('"', '');
  if (IDENTIFYING_FIELDS.every((name) => bare(one.get(name)) === bare(other.get(name)))) return;
  throw new UnreadableSource(
    `Partition ${partitionId} has two different records at position ${one.get('position')}, so the source mixes two ` +
      'installations, or one that was set up anew. Name only the files or the index prefix of one of them.',
  );
}
