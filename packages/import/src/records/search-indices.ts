/**
 * Reads records from the indices of Elasticsearch or OpenSearch. Each page requests the records after a position. That needs no
 * scroll and no point in time, so it works on every version, keeps nothing open on the server, and can be retried.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { elementsOf, MAX_PARTITIONS, membersOf } from '@grevy/protocol';
import { SEARCH_PAGE_SIZE } from '../limits.js';
import {
  UnreadableSource,
  type RecordSelection,
  type RecordStore,
  type RecordText,
} from './record-source.js';
import { ResponseTooLarge, type SearchServer } from './search-server.js';

export const DEFAULT_INDEX_PREFIX = 'zeebe-record';

/**
 * If the newest record is younger than this, the exporter counts as still running. It may then be in the middle of a bulk
 * request, of which only some records are visible yet.
 */
const LIVE_AGE_MS = 60_000;
/** The time to wait for a live exporter. It is longer than a bulk request and the default refresh interval. */
const SETTLING_MS = 3_000;

interface PartitionBucket {
  readonly key: number;
  readonly position: { readonly value: number };
  readonly timestamp: { readonly value: number };
}

/**
 * Finds the partitions in the indices with this prefix, and returns a store for their records.
 * @throws UnreadableSource if the server cannot be read or has no records
 */
export async function openSearchIndices(server: SearchServer, prefix: string): Promise<RecordStore> {
  const indices = `${prefix}_*`;
  const aggs = { position: { max: { field: 'position' } }, timestamp: { max: { field: 'timestamp' } } };
  const response = await server.search(indices, {
    size: 0,
    aggs: { partitions: { terms: { field: 'partitionId', size: MAX_PARTITIONS }, aggs } },
  });
  const found = JSON.parse(response.get('aggregations') ?? '{}') as {
    readonly partitions?: { readonly buckets: readonly PartitionBucket[] };
  };
  const buckets = found.partitions?.buckets ?? [];
  if (buckets.length === 0) {
    throw new UnreadableSource(
      `${server.name} has no records in indices named ${indices}. If the exporter has another prefix, name it with --index-prefix.`,
    );
  }
  if (buckets.some(({ timestamp }) => Math.abs(Date.now() - timestamp.value) < LIVE_AGE_MS))
    await sleep(SETTLING_MS);
  const partitions = buckets.map(({ key, position }) => ({ partitionId: key, lastPosition: position.value }));
  return {
    partitions,
    findings: [],
    read(partitionId, selection) {
      const lastPosition = partitions.find((each) => each.partitionId === partitionId)?.lastPosition ?? -1;
      return pagedRecords(server, indices, { partitionId, lastPosition, ...selection });
    },
    close: () => server.close(),
  };
}

async function* pagedRecords(
  server: SearchServer,
  indices: string,
  selection: RecordSelection & { readonly partitionId: number; readonly lastPosition: number },
): AsyncGenerator<RecordText, void> {
  const { partitionId, lastPosition, valueTypes } = selection;
  let { afterPosition = -1 } = selection;
  let size = SEARCH_PAGE_SIZE;
  for (;;) {
    const filter = [
      { term: { partitionId } },
      { range: { position: { gt: afterPosition, lte: lastPosition } } },
      ...(valueTypes === undefined ? [] : [{ terms: { valueType: valueTypes } }]),
    ];
    const sort = [{ position: { order: 'asc', unmapped_type: 'long' } }];
    const response = await server
      .search(indices, { size, query: { bool: { filter } }, sort, track_total_hits: false })
      .catch((error: unknown) => {
        if (error instanceof ResponseTooLarge && size > 1) return undefined;
        throw error;
      });
    if (response === undefined) {
      size = Math.ceil(size / 2);
      continue;
    }
    const hits = elementsOf(membersOf(response.get('hits') ?? '{}').get('hits') ?? '[]');
    for (const hit of hits) {
      const members = membersOf(hit);
      const json = members.get('_source');
      afterPosition = Number(members.get('sort')?.slice(1, -1));
      if (json === undefined || Number.isNaN(afterPosition)) {
        throw new UnreadableSource(
          `The index ${members.get('_index')} of ${server.name} does not keep its documents.`,
        );
      }
      yield { position: afterPosition, json };
    }
    // A server may return fewer hits than were requested although it has more.
    if (hits.length === 0 || afterPosition >= lastPosition) return;
    size = Math.min(Math.ceil(size * 1.25), SEARCH_PAGE_SIZE);
  }
}
