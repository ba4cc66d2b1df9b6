/** Sends records as documents in requests for many (spec 04 §B5, §B6). */
import { HttpStatusError, type RefusedRecord } from '@grevy/exporter-api';
import type { Documents } from './documents.js';
import type { SearchClient } from './search-client.js';

const TOO_LARGE = 413;

/** Errors that come from what is in a document, so that the same one is refused again. */
const DOCUMENT_ERRORS: ReadonlySet<string> = new Set([
  'document_parsing_exception',
  'illegal_argument_exception',
  'mapper_parsing_exception',
  'max_bytes_length_exceeded_exception',
  'strict_dynamic_mapping_exception',
]);

/** What can be done about errors that are not the document's. */
const ADVICE: Readonly<Record<string, string>> = {
  cluster_block_exception: '. Give the disk of the server room, or lift the block of its indices',
  security_exception: '. Give the user of the exporter the right to write to these indices',
};

interface ItemAnswer {
  readonly index?: {
    readonly status: number;
    readonly error?: {
      readonly type: string;
      readonly reason: string;
      readonly caused_by?: { readonly reason?: string };
    };
  };
}

/**
 * Sends all. What is too large for one request goes in several.
 * @returns those that the server refuses for what is in them
 * @throws {Error} when documents are missing in the server for another reason
 */
export async function sendBulk(
  documents: Documents,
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
    const [half, rest] = documents.halves();
    return [
      ...(await sendBulk(half, client, contentType, signal)),
      ...(await sendBulk(rest, client, contentType, signal)),
    ];
  }
  return refusedRecords(documents, answer);
}

function refusedRecords(documents: Documents, answer: unknown): readonly RefusedRecord[] {
  const { errors, items: answers = [] } = answer as {
    readonly errors: boolean;
    readonly items?: readonly ItemAnswer[];
  };
  if (!errors) return [];
  const refused: RefusedRecord[] = [];
  const others = new Map<string, { count: number; readonly reason: string }>();
  answers.forEach(({ index }, place) => {
    const error = index?.error;
    const record = documents.records[place];
    if (error === undefined || record === undefined) return;
    const { type, reason, caused_by: cause } = error;
    if (DOCUMENT_ERRORS.has(type)) {
      const details = cause?.reason === undefined ? '' : ` (${cause.reason})`;
      refused.push({
        position: record.position,
        reason: `the index ${documents.indexOf(record)} refuses it: ${type}: ${reason}${details}`,
      });
      return;
    }
    const group = others.get(type) ?? { count: 0, reason };
    group.count += 1;
    others.set(type, group);
  });
  if (others.size === 0) return refused;
  const groups = [...others].map(
    ([type, { count, reason }]) =>
      `Failed to flush ${count} item(s) of bulk request [type: ${type}, reason: ${reason}]`,
  );
  const advice = [...others.keys()].map((type) => ADVICE[type] ?? '').join('');
  throw new Error(`Failed to flush bulk request: [${groups.join(', ')}]${advice}`);
}

function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}
