/**
 * Simulates the gaps of a real import source: records without some value types or without their beginning, and missing pages of
 * records or searches.
 */
import { MergedSource, type RecordSource, ServerConnection } from '@grevy/import';
import { type AnyRecord, keyToText, LATEST_RECORD_FORMAT, makeKey, recordToJsonIn } from '@grevy/protocol';

const DEFAULT_OF_8_8 = /^(DEPLOYMENT|PROCESS|PROCESS_INSTANCE|VARIABLE|USER_TASK|INCIDENT|JOB)$/;
const MAX_PAGE_RECORDS = 40;
const PAGE_ITEMS = 10;

export interface RecordDamage {
  readonly name: string;
  /** Whether the exporter filters out a record. Such a record gets no sequence number, so it leaves no gap. */
  readonly isLeftOut?: (record: AnyRecord) => boolean;
  readonly isDeleted?: (record: AnyRecord) => boolean;
  readonly isNumbered: boolean;
}

export function drawDamage(records: readonly AnyRecord[], random: () => number): RecordDamage {
  const [choice, isNumbered, at] = [random(), random() < 0.5, Math.floor(random() ** 2 * records.length)];
  if (choice < 0.1)
    return {
      name: 'the defaults of 8.8',
      isNumbered,
      isLeftOut: ({ valueType }) => !DEFAULT_OF_8_8.test(valueType),
    };
  if (choice < 0.55) {
    const types = [...new Set(records.map(({ valueType }) => valueType))].filter(() => random() < 0.15);
    return {
      name: `no ${types.join(', ')}`,
      isNumbered,
      isLeftOut: ({ valueType }) => types.includes(valueType),
    };
  }
  const { partitionId, position = 0, timestamp = 0 } = records[at] ?? {};
  if (choice < 0.7) {
    const isDeleted = (record: AnyRecord): boolean =>
      record.partitionId === partitionId ? record.position < position : record.timestamp < timestamp;
    return { name: `nothing before position ${position} of partition ${partitionId}`, isNumbered, isDeleted };
  }
  // Delete a range of records, but only those whose value type occurs again later. The import detects a gap by the sequence
  // numbers of each value type, so it could not notice that a type's last records are missing.
  const end = position + Math.ceil(random() * MAX_PAGE_RECORDS);
  const laterTypes = new Set(
    records
      .filter((each) => each.partitionId === partitionId && each.position >= end)
      .map(({ valueType }) => valueType),
  );
  return {
    name: `no page from position ${position} to ${end} of partition ${partitionId}`,
    isNumbered: true,
    isDeleted: (each) =>
      each.partitionId === partitionId &&
      each.position >= position &&
      each.position < end &&
      laterTypes.has(each.valueType),
  };
}

/** Builds an import source from events in the newest record format, optionally with damage. */
export function sourceOf(records: readonly AnyRecord[], damage?: RecordDamage): RecordSource {
  const counts = new Map<string, number>();
  const texts = records.flatMap((record) => {
    if (damage?.isLeftOut?.(record) === true) return [];
    const { partitionId, position, valueType } = record;
    const count = (counts.get(`${partitionId} ${valueType}`) ?? 0) + 1;
    counts.set(`${partitionId} ${valueType}`, count);
    if (damage?.isDeleted?.(record) === true) return [];
    const sequence =
      damage?.isNumbered === false ? '' : `"sequence":${keyToText(makeKey(partitionId, count))},`;
    return [
      { partitionId, position, json: `{${sequence}${recordToJsonIn(LATEST_RECORD_FORMAT, record).slice(1)}` },
    ];
  });
  return new MergedSource([
    {
      partitions: texts.map(({ partitionId, position }) => ({ partitionId, lastPosition: position })),
      findings: [],
      read: (id) => texts.filter(({ partitionId }) => partitionId === id).values(),
      close: () => undefined,
    },
  ]);
}

/** Wraps a connection so that searches return short pages, and occasionally skip a page. */
export function withLostPages({ transport }: ServerConnection, random: () => number): ServerConnection {
  const lossRate = random() * 0.2;
  return new ServerConnection({
    ...transport,
    async send(request) {
      if (typeof request.body !== 'string') return transport.send(request);
      const search = JSON.parse(request.body) as { readonly page: object };
      const send = (page: object) =>
        transport.send({
          ...request,
          body: JSON.stringify({ ...search, page: { ...page, limit: PAGE_ITEMS } }),
        });
      const response = await send(search.page);
      const { page } = JSON.parse(new TextDecoder().decode(response.body)) as {
        readonly page?: { readonly endCursor: string | null };
      };
      return page?.endCursor && random() < lossRate ? send({ after: page.endCursor }) : response;
    },
  });
}
