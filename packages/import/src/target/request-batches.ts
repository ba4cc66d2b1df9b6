/**
 * Packs entries into requests of a size that a server accepts. A bundle is always split in the same way, which resuming an import
 * requires.
 */
import { IMPORT_REQUEST_BYTES } from '@grevy/api';
import { entryToJson, type Key, keyToText } from '@grevy/protocol';
import type { Hierarchy } from '../bundle/bundle-item.js';
import { ITEMS_PER_REQUEST } from '../limits.js';

/**
 * An item of an import request: a deployed resource, a buffered message, or a part of a process instance with its called
 * instances.
 */
export interface RequestItem {
  readonly key: Key;
  readonly json: string;
}

/**
 * A sequence of import requests that must be sent in order. It has several requests only if a large call hierarchy was split into
 * parts.
 */
export type Batch = readonly (readonly RequestItem[])[];

/**
 * Packs the items of an import into requests. A call hierarchy that is split into several parts gets one request per part.
 * @param units each unit is either a single item, or all parts of one call hierarchy
 */
export async function* batchesOf(
  units: AsyncIterable<readonly RequestItem[]> | Iterable<readonly RequestItem[]>,
): AsyncGenerator<Batch> {
  let items: RequestItem[] = [];
  let bytes = 0;
  for await (const parts of units) {
    const [item, second] = parts;
    if (item === undefined || second !== undefined) {
      yield parts.map((part) => [part]);
      continue;
    }
    const size = Buffer.byteLength(item.json);
    if (items.length === ITEMS_PER_REQUEST || (items.length > 0 && bytes + size > IMPORT_REQUEST_BYTES)) {
      yield [items];
      [items, bytes] = [[], 0];
    }
    items.push(item);
    bytes += size;
  }
  if (items.length > 0) yield [items];
}

export function partsOf({ rootKey, entries }: Hierarchy): readonly RequestItem[] {
  let part: string[] = [];
  const parts = [part];
  let bytes = 0;
  for (const entry of entries) {
    const json = entryToJson(entry);
    const size = Buffer.byteLength(json);
    if (part.length > 0 && bytes + size > IMPORT_REQUEST_BYTES) {
      [part, bytes] = [[], 0];
      parts.push(part);
    }
    part.push(json);
    bytes += size;
  }
  return parts.map((texts, index) => ({
    key: rootKey,
    json: `{"rootKey":"${keyToText(rootKey)}","part":${index + 1},"partCount":${parts.length},"entries":[${texts.join(',')}]}`,
  }));
}
