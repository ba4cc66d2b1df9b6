/** Checks a search: its items, their order, the total, and pages by offset and by cursor. */
import { isDeepStrictEqual } from 'node:util';
import { bodySchemaOf, propertyOf, resolved } from '../../request-schema.js';
import { type Entity, itemsOf, type SearchRules } from './entity.js';
import { FilterDrawing } from './filter-drawing.js';
import { matching } from './filter.js';
import {
  type Check,
  expectFields,
  expectItems,
  type Inspection,
  pick,
  type Query,
  read,
  violation,
} from './inspection.js';
import { type Item, itemIn, itemsIn, textIn } from './item.js';
import { compareItems, type Sort } from './order.js';

export const LARGEST_PAGE = 10_000;
/** The share of searches for which paging is also checked. */
const PAGED_SHARE = 0.25;

export interface Search {
  readonly operation: string;
  readonly path?: Readonly<Record<string, string>>;
  /** The conditions that the request must include. All `items` already meet them. */
  readonly requiredFilter?: Item;
  readonly items: readonly Item[];
  readonly rules: SearchRules;
  /** Whether the search supports paging only by offset. */
  readonly hasNoCursors?: true;
}

/** Returns a check that searches an entity without a filter, and then with `filters` random filters. */
export function searchOf(entity: Entity, filters = 1): Check {
  return async (operation, inspection) => {
    const search = { operation, items: itemsOf(entity, inspection.history), rules: entity };
    await checkQuery(search, {}, [], inspection);
    const count = search.items.length > 0 ? filters : 0;
    for (let drawn = 0; drawn < count; drawn += 1) await checkSearch(search, inspection);
  };
}

/** Returns a check that gets one random entity by the identifying fields in the operation's path. */
export function getOf(entity: Entity, only: Item = {}): Check {
  return async (operation, inspection) => {
    const item = pick(matching(itemsOf(entity, inspection.history), only, entity), inspection);
    if (item === undefined) return;
    const query = { operation, path: pathOf(operation, item) };
    const whole = { ...item, ...itemIn(item['whole']) };
    expectFields(query, itemIn(await read(query, inspection)), whole);
  };
}

/** The parameters of the operation's path, from the item's fields of the same names. */
export function pathOf(operation: string, item: Item): Readonly<Record<string, string>> {
  const names = Array.from(operation.matchAll(/\{(\w+)\}/g), ([, name = '']) => name);
  return Object.fromEntries(names.map((name) => [name, textIn(item[name])]));
}

export function drawFilter(operation: string, items: readonly Item[], random: () => number): Item {
  return new FilterDrawing(items, random).filter(propertyOf(bodySchemaOf(operation), 'filter'));
}

/** Checks the search with a drawn filter and a drawn order. */
export async function checkSearch(search: Search, inspection: Inspection): Promise<void> {
  const { random } = inspection;
  const filter = random() < 0.85 ? drawFilter(search.operation, search.items, random) : {};
  const criterion = resolved(propertyOf(bodySchemaOf(search.operation), 'sort').items);
  const sortable = propertyOf(criterion, 'field').enum ?? [];
  const fields = new Set(Array.from({ length: Math.floor(random() * 3) }, () => pick(sortable, inspection)));
  const sort = [...fields].flatMap((field): Sort =>
    field === undefined ? [] : [{ field, order: random() < 0.5 ? 'ASC' : 'DESC' }],
  );
  await checkQuery(search, filter, sort, inspection);
}

export async function checkQuery(
  search: Search,
  filter: Item,
  sort: Sort,
  inspection: Inspection,
): Promise<void> {
  const { operation, path = {}, items, rules } = search;
  const wholeFilter = { ...search.requiredFilter, ...filter };
  const queryOf = (page: Item): Query => ({
    operation,
    path,
    body: {
      ...(Object.keys(wholeFilter).length > 0 && { filter: wholeFilter }),
      ...(sort.length > 0 && { sort }),
      page,
    },
  });
  const expected = matching(items, filter, rules);
  const query = queryOf({ limit: LARGEST_PAGE });
  const all = (await readPage(query, inspection)).items;
  const inOrder = expectItems(query, all, expected, rules.id);
  inOrder.forEach((item, index) => {
    const before = inOrder[index - 1];
    if (before !== undefined && compareItems(before, item, sort, rules) > 0) {
      throw violation(query, 'has a wrong order', all.slice(index - 1, index + 1));
    }
  });
  if (all.length < 2 || inspection.random() >= PAGED_SHARE) return;

  const expectPage = async (page: Item, start: number, end: number) => {
    const found = await readPage(queryOf(page), inspection);
    const right = all.slice(Math.max(0, start), end);
    if (!isDeepStrictEqual(found.items, right)) {
      throw violation(queryOf(page), 'has a wrong page', { expected: right, actual: found.items });
    }
    if (found.page['totalItems'] !== all.length) {
      throw violation(queryOf(page), 'has a wrong total', { expected: all.length, ...found.page });
    }
    return found.page;
  };
  const from = Math.floor(inspection.random() * all.length);
  const limit = 1 + Math.floor(inspection.random() * 3);
  const { startCursor = null, endCursor = null } = await expectPage({ from, limit }, from, from + limit);
  if (search.hasNoCursors) return;
  await expectPage({ after: endCursor, limit }, from + limit, from + 2 * limit);
  await expectPage({ before: startCursor, limit }, from - limit, from);
}

async function readPage(
  query: Query,
  inspection: Inspection,
): Promise<{ readonly items: readonly Item[]; readonly page: Item }> {
  const response = itemIn(await read(query, inspection));
  const [items, page] = [itemsIn(response['items']), itemIn(response['page'])];
  const isWhole = itemIn(itemIn(query.body)['page'])['limit'] === LARGEST_PAGE;
  if (page['hasMoreTotalItems'] !== false || (isWhole && page['totalItems'] !== items.length)) {
    throw violation(query, 'has a wrong total', { expected: items.length, ...page });
  }
  return { items, page };
}
