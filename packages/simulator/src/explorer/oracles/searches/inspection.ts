/**
 * Helpers for the checks of searches. They call the API as the administrator, and compare the responses with the expected items.
 */
import { isDeepStrictEqual } from 'node:util';
import { Violation } from '../../oracle.js';
import { ADMINISTRATOR, type Json, type Product, type RestRequest } from '../../product.js';
import { fieldOf } from './filter.js';
import type { History } from './history.js';
import { groupsOf, type Item, itemIn, itemsIn, textIn, withFields } from './item.js';

export interface Inspection {
  readonly product: Product;
  readonly history: History;
  /**
   * The document reference of the last upload with each document ID. It is kept because the records lack the upload's metadata.
   */
  readonly uploads: ReadonlyMap<string, Item>;
  readonly random: () => number;
}

/** Calls one operation with random parameters, and throws a `Violation` if the response is wrong. */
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

/**
 * Sends a request as the administrator, and returns the response body.
 * @throws Violation if the response has a different status
 */
export async function read(query: Query, { product }: Inspection, status = 200): Promise<Json> {
  const response = await product.call(ADMINISTRATOR, { api: 'rest', ...query });
  if (response.status === status) return response.body;
  throw violation(query, `responds with ${response.status} instead of ${status}`, response.body);
}

export async function readItems(query: Query, inspection: Inspection): Promise<readonly Item[]> {
  return itemsIn(itemIn(await read(query, inspection))['items']);
}

/**
 * Compares every field of a response with its expected value. A field without one is a violation, so that a new API field cannot
 * stay unchecked.
 */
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

/** Compares the items in any order, but only by their `id` and `counts` fields. */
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
