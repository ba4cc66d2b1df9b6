/**
 * Extracts records from the envelopes that tools put around them: dumps of Elasticsearch and Kafka, and the log that zdb prints.
 */
import { elementsOf, type Members, membersOf, wholeJson } from '@grevy/protocol';

export interface FoundRecord {
  /** The record as canonical JSON. */
  readonly json: string;
  readonly members: Members;
}

/** Extracts the records from a text. Returns undefined if the text is neither a record nor a known envelope of records. */
export function recordsIn(text: string): readonly FoundRecord[] | undefined {
  // Kafka's console consumer can print the key, the offset and more before the value, each followed by a tab.
  const json = wholeJson(text, 'OBJECT') ?? wholeJson(text.slice(text.lastIndexOf('\t') + 1), 'OBJECT');
  return json === undefined ? undefined : unwrapped(json);
}

/** The number of hits in all pages, if the text is the response of a search; otherwise 0. */
export function totalHitsOf(text: string): number {
  const total = /"hits"\s*:\s*\{\s*"total"\s*:\s*(?:\{\s*"value"\s*:\s*)?(\d+)/.exec(text);
  // Check that `hits` is a top-level member. The regular expression alone could also match a search response that is stored in a
  // record's variable.
  return total === null || membersOf(wholeJson(text, 'OBJECT') ?? '{}').get('hits') === undefined
    ? 0
    : Number(total[1]);
}

function unwrapped(json: string): readonly FoundRecord[] | undefined {
  if (json.startsWith('"')) return recordsIn(String(JSON.parse(json)));
  if (json.startsWith('[')) {
    const found = elementsOf(json).map(unwrapped);
    return found.includes(undefined) ? undefined : found.flatMap((records) => records ?? []);
  }
  if (!json.startsWith('{')) return undefined;
  const members = membersOf(json);
  if (members.has('valueType') && members.has('position')) return [{ json, members }];
  const content = WRAPPED_IN.map((name) => members.get(name)).find((each) => each !== undefined);
  if (content !== undefined) return unwrapped(content);
  // Raft's own entries in a zdb log, and the action lines of a bulk request, contain no records.
  return members.has('index') && (members.has('term') || members.size === 1) ? [] : undefined;
}

/**
 * The members that wrap records: `_source` and `hits` in a search response, `entries` in a zdb log, and `payload` (kcat) or
 * `value` in a Kafka message.
 */
const WRAPPED_IN = ['_source', 'hits', 'entries', 'payload', 'value'];
