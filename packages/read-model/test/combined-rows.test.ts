// Rows of which every partition has a part are added up first, and then sorted and paged.
import { expect, it } from 'vitest';
import { added, mergedStatistics, pageOfCombined } from '../src/merging/combined-rows.js';

const rowsOf = (counts) => Object.entries(counts).map(([id, count]) => ({ id, count }));
const ROWS = rowsOf({ c: 9, a: 10, d: 9, b: 9, e: 2 });
const pageOf = (page, order = 'ASC') => pageOfCombined(ROWS, 'id', [{ field: 'count', order }], page);
const idsOf = ({ items }) => items.map(({ id }) => id).join('');

it.each([
  ['ASC', 'ebcda'],
  ['DESC', 'adcbe'],
])('sorts %s by number, and equal rows by their key', (order, ids) => {
  expect(idsOf(pageOf({ kind: 'offset', from: 0, limit: 9 }, order))).toBe(ids);
});

it('sorts a text before a longer one that begins with it', () => {
  const rows = rowsOf({ 'order 2': 1, order: 1 });
  expect(pageOfCombined(rows, 'id', [], { kind: 'offset', from: 0, limit: 1 }).items).toEqual([rows[1]]);
});

it('pages forwards and backwards', () => {
  const middle = pageOf({ kind: 'offset', from: 1, limit: 2 });
  const last = pageOf({ kind: 'after', cursor: middle.endCursor, limit: 2 });
  expect([middle, last].map(idsOf)).toEqual(['bc', 'da']);
  expect(pageOf({ kind: 'before', cursor: last.startCursor, limit: 2 })).toEqual(middle);
  expect(idsOf(pageOf({ kind: 'before', cursor: middle.startCursor, limit: 2 }))).toBe('e');
  expect(pageOf({ kind: 'after', cursor: last.endCursor, limit: 2 })).toMatchObject({
    items: [],
    endCursor: null,
  });
  expect(() => pageOfCombined([], 'id', [], { kind: 'after', cursor: last.endCursor, limit: 2 })).toThrow(
    'cursor',
  );
});

it('puts a row first that is the largest in total, but on no single partition', () => {
  const pages = [{ items: rowsOf({ a: 5, b: 4 }) }, { items: rowsOf({ c: 6, b: 3 }) }];
  const request = { sort: [{ field: 'count', order: 'DESC' }], from: 0, limit: 2 };
  expect(mergedStatistics(pages, ['id'], request, added('count'))).toEqual({
    items: rowsOf({ b: 7, c: 6 }),
    totalItems: 3,
    hasMoreTotalItems: false,
    startCursor: null,
    endCursor: null,
  });
});
