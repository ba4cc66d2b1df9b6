/** Sends records as documents through the bulk API (spec 04 §B5, §B6). */
import { type ExportedRecord, HttpStatusError, type RefusedRecord } from '@grevy/exporter-api';
import { messageOf } from '@grevy/protocol/message-of';
import { isDocumentFault, type ItemError } from './document-faults.js';
import type { Documents } from './documents.js';
import type { SearchClient } from './search-client.js';

const TOO_LARGE = 413;

/** Advice for the operator, by error type, for errors that a document's content does not cause. */
const ADVICE: Readonly<Record<string, string>> = {
  cluster_block_exception: '. Free disk space on the server, or remove the write block from its indices',
  security_exception: '. Grant the exporter’s user permission to write to these indices',
};

interface ItemAnswer {
  readonly index?: {
    readonly status: number;
    readonly error?: ItemError;
  };
}

/**
 * Sends all documents, and splits a request that is too large.
 * @param stored collects the records that the server has stored while others have failed or are still to be sent
 * @returns the records that the server rejects because of their content
 * @throws {Error} if documents were not stored for any other reason
 */
export async function sendBulk(
  documents: Documents,
  stored: WeakSet<ExportedRecord>,
  client: SearchClient,
  contentType: string,
  signal: AbortSignal,
): Promise<readonly RefusedRecord[]> {
  let answer: unknown;
  try {
    answer = await client.send(
      {
        method: 'POST',
        path: '/_bulk?filter_path=errors,items.*.status,items.*.error',
        contentType,
        body: documents.lines,
      },
      signal,
    );
  } catch (error) {
    const isTooLarge = error instanceof HttpStatusError && error.status === TOO_LARGE;
    if (!isTooLarge) throw new Error(`Failed to flush bulk: ${messageOf(error)}`, { cause: error });
    const [first] = documents.records;
    if (first === undefined) return [];
    if (documents.records.length === 1) return [{ position: first.position, reason: error.message }];
    const refused: RefusedRecord[] = [];
    for (const half of documents.halves()) {
      const ofHalf = await sendBulk(half, stored, client, contentType, signal);
      if (ofHalf.length === 0) for (const record of half.records) stored.add(record);
      refused.push(...ofHalf);
    }
    return refused;
  }
  return refusedRecords(documents, answer, stored);
}

function refusedRecords(
  documents: Documents,
  answer: unknown,
  stored: WeakSet<ExportedRecord>,
): readonly RefusedRecord[] {
  const { errors, items: answers = [] } = (answer ?? {}) as {
    readonly errors?: boolean;
    readonly items?: readonly ItemAnswer[];
  };
  if (errors === false) return [];
  if (errors !== true || !answers.some(({ index }) => index?.error !== undefined)) {
    throw new Error(
      "Failed to flush bulk: the response does not say whether the documents were stored. Check the argument 'url'",
    );
  }
  const refused: RefusedRecord[] = [];
  const others = new Map<string, { count: number; readonly reason: string }>();
  answers.forEach(({ index }, place) => {
    const error = index?.error;
    const record = documents.records[place];
    if (index === undefined || record === undefined) return;
    if (error === undefined) return void stored.add(record);
    const { type, caused_by: cause } = error;
    const reason = (error.reason ?? '') + (typeof cause?.reason === 'string' ? ` (${cause.reason})` : '');
    if (isDocumentFault(error)) {
      refused.push({
        position: record.position,
        reason: `the index ${documents.indexOf(record)} refuses it: ${type}: ${reason}`,
      });
      return;
    }
    const group = others.getOrInsertComputed(type, () => ({ count: 0, reason }));
    group.count += 1;
  });
  if (others.size === 0) return refused;
  const groups = [...others].map(
    ([type, { count, reason }]) =>
      `Failed to flush ${count} item(s) of bulk request [type: ${type}, reason: ${reason}]`,
  );
  const advice = [...others.keys()].map((type) => ADVICE[type] ?? '').join('');
  throw new Error(`Failed to flush bulk request: [${groups.join(', ')}]${advice}`);
}
