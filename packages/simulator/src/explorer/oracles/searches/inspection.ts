/** Reads from the product as the administrator, and compares the responses with the expected items. */
import { isDeepStrictEqual } from 'node:util';
import { Violation } from '../../oracle.js';
import { ADMINISTRATOR, type Json, type Product, type RestRequest } from '../../product.js';
import { fieldOf } from './filter.js';
import type { History } from './history.js';
import { groupsOf, type Item, itemIn, itemsIn, textIn, withFields } from './item.js';

export interface Inspection {
  readonly product: Product;
  readonly history: History;
  /** The reference of the last upload with each document ID. The records do not have its metadata. */
  readonly uploads: ReadonlyMap<string, Item>;
  readonly random: () => number;
}

/** Checks one operation, with parameters that it draws. @throws Violation */
export type Check = (operation: string, inspection: Inspection) => Promise<void>;

export type Query = Omit<RestRequest, 'api'>;

export function pick<Value>(values: readonly Value[], { random }: Inspection): Value | undefined {
  return values[Math.floor(random() * values.length)];
}

export function violation(query: Query, rule: string, detail: Json): Violation {
  const { operation, ...parameters } = query;
  return new Violation(
    `searches: ${operation} ${rule}`,
    `${JSON.stringify(detail)} for the request ${JSON.stringify(parameters)}`,
  );
}

/** @throws Violation unless the response has this status */
export async function read(query: Query, { product }: Inspection, status = 200): Promise<Json> {
  const response = await product.call(ADMINISTRATOR, { api: 'rest', ...query });
  if (response.status === status) return response.body;
  throw violation(query, `responds with ${response.status} instead of ${status}`, response.body);
}

export async function readItems(query: Query, inspection: Inspection): Promise<readonly Item[]> {
  return itemsIn(itemIn(await read(query, inspection))['items']);
}

/** Every field of the response needs an expected value, so a new field of the API cannot stay unchecked. */
export function expectFields(query: Query, actual: Item, expected: Item): void {
  for (const [field, value] of Object.entries(actual)) {
    const right = fieldOf(expected, field);
    if (!isDeepStrictEqual(value, right)) {
      throw violation(query, `has a wrong ${field}`, { expected: right, actual: value, item: actual });
    }
  }
}

/**
 * Compares the items in any order.
 * @param id the fields that identify an item
 * @returns the expected items in the order of the actual ones
 */
export function expectItems(
  query: Query,
  actual: readonly Item[],
  expected: readonly Item[],
  id: readonly string[],
): readonly Item[] {
  const idOf = (item: Item) => id.map((field) => textIn(item[field])).join(' ');
  const unseen = new Map(groupsOf(expected, idOf).map((group) => [idOf(group[0]), [...group]]));
  const inOrder = actual.map((item) => {
    const right = unseen.get(idOf(item))?.shift();
    if (right === undefined) throw violation(query, 'has an item too many', item);
    expectFields(query, item, right);
    return right;
  });
  const [missing] = [...unseen.values()].flat();
  if (missing !== undefined) throw violation(query, 'lacks an item', missing);
  return inOrder;
}

/** Compares only these fields of the items. */
export function expectCounts(
  query: Query,
  actual: readonly Item[],
  expected: readonly Item[],
  id: readonly string[],
  counts: readonly string[],
): void {
  const counted = actual.map((item) => withFields(item, [...id, ...counts]));
  expectItems(query, counted, expected, id);
}
