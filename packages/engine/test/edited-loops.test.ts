// An edit of a list reaches the item that was taken from the edited row, and no loop skips or repeats a row (spec 13 §9.7).
import { tableTest } from '@grevy/test-support/cases/quick-and-long';
import { describe, expect, it } from 'vitest';
import { inSubProcess, keptIn, LOOP, Scene, task, UNSET } from './support/edit-scene.js';

const over = (collection: string) => `loop.inputCollection='=${collection}' loop.inputElement=item`;
const DUE = over('items[due]');
/** This mapping fails for a row without a price. */
const CHECKED = 'in.price="=assert(item.price, item.price != null)"';
const SEQUENTIAL = 'loop.sequential=true';
const KEPT_ITEM = { kind: 'KEPT_LOOP_ITEM', stepId: 'pay', name: 'item' };
const row = (id: string, fields = {}) => ({ id, due: true, price: 1, ...fields });
const itemsIn = (scene) => scene.inputs.map(({ item }) => item);

describe('the items of failed jobs', () => {
  tableTest([
    ['a field of all rows', 'v.n', [{ n: 1 }, { n: 2 }], { 'v[2].n': 5 }, [1, 5]],
    ['a list within an object', 'v.rows', { rows: [1, 2] }, { 'v.rows[2]': 5 }, [1, 5]],
    ['equal rows', 'v', [1, 1], { 'v[2]': 5 }, [1, 5]],
    ['a sorted list', 'sort(v, function(a, b) a < b)', [2, 1], { 'v[1]': 5 }, [1, 5]],
    ['a filter with the word "for"', `v[item != 0 or kind = "for"]`, [1, 1.5], { 'v[1]': 2 }, [2, 1.5]],
    ['a filter with the word "return"', `v[item != 0 or kind = "return"]`, [1, 1.5], { 'v[1]': 2 }, [2, 1.5]],
    ['two lists', 'concatenate(v.a, v.b)', { a: [1], b: [2] }, { 'v.b[1]': 5 }, [1, 5]],
    ['a list that the model has', '[v.a, v.b]', { a: 1, b: 2 }, { 'v.b': 5 }, [1, 5]],
    ['computed values', 'for n in v return n * 10', [1, 2], { 'v[2]': 5 }, [10, 50]],
    ['computed values that equal other rows', 'for n in v return n * 2', [10, 20], { 'v[2]': 25 }, [20, 50]],
    [
      'computed values that equal their rows',
      'for s in v return upper case(s)',
      ['A', 'b'],
      { 'v[1]': 'x' },
      ['X', 'B'],
    ],
    ['values that are computed without "for"', '[count(v), sum(v)]', [2, 5], { 'v[1]': 7 }, [2, 12]],
    ['a list of positions', 'index of(v, 2)', [2, 1, 2], { 'v[2]': 7 }, [1, 3]],
    ['a flattened list', 'flatten(v)', [[1, 2], 3], { 'v[2]': [8] }, [1, 2, 8]],
    ['a list with computed rows', 'concatenate(v, [count(v)])', [2, 7], { 'v[2]': 9 }, [2, 9, 2]],
    ['a filter of computed rows', '[count(v), sum(v)][item > 0]', [2, 5], { 'v[1]': 7 }, [2, 12]],
    ['a slice of computed rows', 'sublist([count(v), sum(v)], 1)', [2, 5], { 'v[1]': 7 }, [2, 12]],
    ['a branch with computed rows', 'if true then [count(v), sum(v)] else v', [2, 5], { 'v[1]': 7 }, [2, 12]],
    ['another such branch', 'if false then v else [count(v), sum(v)]', [2, 5], { 'v[1]': 7 }, [2, 12]],
    [
      'a field of filtered rows',
      'v.rows[list contains(v.ids, n)].n',
      { rows: [{ n: 1 }], ids: [1] },
      { 'v.rows[1].n': 5, 'v.ids[1]': 5 },
      [5],
    ],
    ['several plain rows', 'v', [1, 2], { 'v[1]': 5, 'v[2]': 6 }, [5, 6]],
    ['a factor of all rows', 'for n in v.all return n * v.k', { all: [1, 2], k: 1 }, { 'v.k': 5 }, [5, 10]],
    ['a context that reads its own field', '{all: v, rows: all}.rows', [1, 2], { 'v[2]': 5 }, [1, 5]],
  ])('follow an edit of %s', (_, collection, v, edits, items) => {
    expect(itemsIn(new Scene(task(over(collection)), { v }).fail().retry(edits))).toEqual(items);
  });

  tableTest([
    ['sort(v, function(a, b) a < b)'],
    ['reverse(sort(v, function(a, b) a > b))[item > 0]'],
    ['if v = null then [] else sublist(sort(v, function(a, b) a < b), 1)'],
    ['get or else(sort(distinct values(v), function(a, b) a < b), [])'],
  ])('follow a row that moves within %s', (collection) => {
    const scene = new Scene(task(over(collection)), { v: [3, 1, 2] }).fail();
    expect(itemsIn(scene.retry({ 'v[2]': 9 }))).toEqual([9, 2, 3]);
  });

  it('keep their rows only with force if one leaves the filter', { tags: 'long' }, () => {
    const scene = new Scene(task(DUE), { items: [row('a'), row('b')] }).fail();
    const edits = { 'items[1].due': false };
    expect(scene.correct(edits).reason).toMatchObject(KEPT_ITEM);
    expect(itemsIn(scene.retry(edits, { isForced: true }))).toEqual([row('a'), row('b')]);
  });

  it('follow a replaced list whose filter selects the same positions', { tags: 'long' }, () => {
    const scene = new Scene(task(over('v[item > 0]')), { v: [0, 1, 2] }).fail();
    expect(itemsIn(scene.retry({ v: [0, 5, 2] }))).toEqual([5, 2]);
  });

  it('follow the row at their position, and keep a field that the worker has added', { tags: 'long' }, () => {
    const scene = new Scene(task(LOOP), { items: [row('a')] }).fail({ item: row('a', { page: 2 }) });
    expect(itemsIn(scene.retry({ 'items[1].price': 5 }))).toEqual([row('a', { price: 5, page: 2 })]);
  });

  tableTest([
    ['two rows of a filtered list are equal', 'v[item > 0]', [1, 1], { 'v[1]': 5 }, [5, 1]],
    ['two lists have an equal row', 'concatenate(v.a, v.b)', { a: [1], b: [1] }, { 'v.a[1]': 5 }, [5, 1]],
    ['an appended value equals a row', 'append(v.rows, v.x)', { rows: [2], x: 2 }, { 'v.x': 5 }, [2, 5]],
  ])('take the value at their position if %s', (_, collection, v, edits, items) => {
    const scene = new Scene(task(over(collection)), { v }).fail();
    expect(itemsIn(scene.retry(edits))).toEqual(items);
  });

  tableTest([
    ['their list gets a new first row', 'v', [1, 2], { v: [5, 1, 2] }, 'LENGTH'],
    ['plain rows exchange their values', 'v', [1, 2], { 'v[1]': 2, 'v[2]': 1 }, 'ORDER'],
    ['a sorted list is replaced', 'sort(v, function(a, b) a < b)', [2, 1], { v: [1, 5] }, 'ORDER'],
    [
      'their filter selects another row',
      'v.rows[item = v.id]',
      { rows: [1, 2], id: 1 },
      { 'v.id': 2 },
      'SELECTION',
    ],
    ['another list is chosen', 'get or else(v.a, v.b)', { a: null, b: [1] }, { 'v.a': [5] }, 'SELECTION'],
    ['a slice moves', 'sublist(v.rows, v.at, 2)', { rows: [1, 2, 3], at: 1 }, { 'v.at': 2 }, 'SELECTION'],
    ['a range moves', 'for n in v..(v + 1) return n', 1, { v: 2 }, 'SELECTION'],
    [
      'the entries of a list in the model are exchanged',
      '[v.a, v.b]',
      { a: 1, b: 2 },
      { v: { a: 2, b: 1 } },
      'SELECTION',
    ],
    [
      'computed rows are sorted anew',
      'for n in sort(v, function(a, b) a < b) return n * 10',
      [1, 2],
      { 'v[1]': 5 },
      'SELECTION',
    ],
  ])('reject the change if %s', (_, collection, v, edits, problem) => {
    const scene = new Scene(task(over(collection)), { v }).fail();
    expect(scene.correct(edits).reason).toMatchObject({ ...KEPT_ITEM, problem });
  });

  tableTest([
    ['v', { v: 1 }],
    ['v', { v: UNSET }],
    ['for n in v return n * 10', { v: UNSET }],
  ])('stay if %s is no list after the forced edit %o', (collection, edits) => {
    const scene = new Scene(task(over(collection)), { v: [1] }).fail();
    const items = itemsIn(scene);
    expect(scene.correct(edits).reason).toMatchObject(KEPT_ITEM);
    expect(keptIn(scene.correct(edits, { isForced: true }))).toEqual(['LOOP v pay', 'COPY item pay']);
    expect(itemsIn(scene)).toEqual(items);
  });

  it('get their inputs refreshed inside the sub-processes that they share', () => {
    const inner = task(`${over('item.lines')} in.code="=coupon"`.replace('=item ', '=line '));
    const items = [{ lines: [1, 2] }, { lines: [3] }];
    const scene = new Scene(inSubProcess(LOOP, inner), { items, coupon: 'A' }).fail();
    scene.retry({ coupon: 'B', 'items[2].lines[1]': 5 });
    expect(scene.inputs.map(({ line, code }) => `${line} ${code}`)).toEqual(['1 B', '2 B', '5 B']);
  });
});

describe.each(['8.3.0', '8.9.0'])('a failed input mapping in a loop of %s', (platform) => {
  const ROWS = [row('a'), row('b', { price: null }), row('c', { due: false })];
  const failed = (loop: string, items = ROWS) => new Scene(task(`${loop} ${CHECKED}`), { items }, platform);
  const PRICED = { 'items[2].price': 5 };

  tableTest([[LOOP], [DUE], [over('for each in items return {id: each.id, price: each.price}')]])(
    'is repeated with its edited row: %s',
    (loop) => {
      expect(failed(loop).retry(PRICED).inputs.at(-1)).toMatchObject({ item: { id: 'b' }, price: 5 });
    },
  );

  tableTest([
    ['an earlier row is removed', LOOP, { ...PRICED, 'items[1]': UNSET }],
    ['its own row is removed', LOOP, { 'items[2]': UNSET }],
    ['an earlier row leaves the filter', DUE, { ...PRICED, 'items[1].due': false }],
    ['its own row leaves the filter', DUE, { 'items[2].due': false }],
    [
      'a computed list gets shorter',
      over('for each in items return {price: each.price}'),
      { 'items[1]': UNSET },
    ],
  ])('is not repeated with another row if %s', (_, loop, edits) => {
    expect(failed(loop).correct(edits).reason).toMatchObject(KEPT_ITEM);
  });

  it('shows the item that its retry gets', { tags: 'long' }, () => {
    const { variables } = failed(DUE).correct(PRICED);
    expect(JSON.parse(variables.find(({ name }) => name === 'item').after)).toEqual(row('b', { price: 5 }));
  });
});

describe('a sequential loop that filters its list at each step', () => {
  const failedAtB = (items: object[]) =>
    new Scene(task(`${DUE} ${SEQUENTIAL}`), { items }, '8.3.0').finish().fail();
  const [LATER, A, B, C] = [row('later', { due: false }), row('a'), row('b'), row('c')];

  tableTest([
    ['skip a row', [A, B, C], { 'items[1].due': false }],
    ['repeat a row', [LATER, A, B, C], { 'items[1].due': true }],
    ['take a new row', [A, B, LATER], { 'items[3].due': true }],
    ['repeat its last row', [LATER, A, B], { 'items[1].due': true }],
  ])('rejects an edit that would make it %s', (_, items, edits) => {
    expect(failedAtB(items).correct(edits).reason).toMatchObject(KEPT_ITEM);
  });

  it('rejects an edit that would reorder computed items', { tags: 'long' }, () => {
    const loop = `${over('for each in items return {id: each.id}')} ${SEQUENTIAL}`;
    const scene = new Scene(task(loop), { items: [A, B, C] }, '8.3.0').finish().fail();
    expect(scene.correct({ items: [C, B, A] }).reason).toMatchObject(KEPT_ITEM);
  });

  it('accepts edits that give a later row the former value of its own', { tags: 'long' }, () => {
    const items = [1, 2].map((n) => ({ phone: `0${n}`, price: 10 * n }));
    const scene = new Scene(task(`${over('items[price > 0]')} ${SEQUENTIAL}`), { items }, '8.3.0').fail();
    scene.retry({ 'items[1].phone': '09', 'items[2].phone': '01' });
    expect([...itemsIn(scene), ...itemsIn(scene.finish())]).toEqual([
      { phone: '09', price: 10 },
      { phone: '01', price: 20 },
    ]);
  });

  it('rejects edits that swap a finished row with a later one', { tags: 'long' }, () => {
    const loop = `${over('sort(items, function(a, b) a.price < b.price)')} ${SEQUENTIAL}`;
    const items = [A, B, C].map((each, index) => ({ ...each, price: index + 1 }));
    const scene = new Scene(task(loop), { items }, '8.3.0').finish().fail();
    expect(scene.correct({ 'items[1].price': 9, 'items[3].price': 0 }).reason).toMatchObject(KEPT_ITEM);
  });
});

describe('a sequential loop that has stored its items', () => {
  const failedAtSecond = (collection: string, v: object) =>
    new Scene(task(`${over(collection)} ${SEQUENTIAL}`), { v }).finish().fail();
  const SORTED = 'sort(v, function(a, b) a < b)';

  it('keeps its order if an edit moves its row', { tags: 'long' }, () => {
    const scene = failedAtSecond(SORTED, [1, 2, 3]).retry({ 'v[2]': 9 });
    expect(itemsIn(scene)).toEqual([9]);
  });

  it('goes on with edited rows that keep their order', { tags: 'long' }, () => {
    const scene = failedAtSecond(SORTED, [30, 10, 20]).retry({ 'v[3]': 21, 'v[1]': 31 });
    expect([itemsIn(scene), itemsIn(scene.finish())]).toEqual([[21], [31]]);
  });
});

describe('a loop whose mapping replaces the item', () => {
  const failed = (collection: string) =>
    new Scene(task(`${over(collection)} in.item="=item * 10"`), { v: [1, 2] }).fail();

  tableTest([['v'], ['v[item > 0]']])('maps the edited row of %s', (collection) => {
    const scene = failed(collection);
    expect(itemsIn(scene.retry({ 'v[2]': 5 }))).toEqual([10, 50]);
  });
});

it.each([
  ['with', true],
  ['without', false],
])('accepts edits of all fields of a running row %s a refresh', (_, refreshesCopies) => {
  const items = [
    { phone: '030', price: 10 },
    { phone: '040', price: 20 },
  ];
  const edits = { 'items[1].phone': '050', 'items[1].price': 30 };

  expect(new Scene(task(LOOP), { items }).edit(edits, { refreshesCopies }).reason).toBeUndefined();
});
