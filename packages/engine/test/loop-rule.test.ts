// A change of a list is judged by the rows that its loop has finished, is running and will still take (spec 13 §9.7).
import { FEATURE_LEVELS, requiredFeatureLevel } from '@grevy/protocol';
import { tableTest } from '@grevy/test-support/cases/quick-and-long';
import { describe, expect, it } from 'vitest';
import { called, editOf, inSubProcess, keptIn, LOOP, Scene, task, UNSET } from './support/edit-scene.js';

const SEQUENTIAL = `${LOOP} loop.sequential=true`;
const SORTED = SEQUENTIAL.replace('"=items"', '"=sort(items, function(a, b) a.rank < b.rank)"');
const [A, B, C, D] = ['A', 'B', 'C', 'D'].map((id, index) => ({ id, iban: `DE${id}`, rank: index + 1 }));
const FIXED = { ...B, iban: 'right' };

const failedAtB = (body: string, platform = '8.9.0') =>
  new Scene(body, { items: [A, B, C] }, platform).finish().fail();
const whole = (values: object, fields = {}) => ({ variables: JSON.stringify(values), ...fields });
const formatRows = (rows) => `${rows.problem} ${rows.names.join()}`;
const faultsIn = ({ reason }) => reason?.rows.map(formatRows);
const warningsIn = ({ kept }) => kept.flatMap(({ rows }) => (rows ? formatRows(rows) : []));

function remainingItems(scene): object[] {
  const items = [];
  for (; scene.inputs.length > 0; scene.finish()) items.push(scene.inputs[0].item);
  return items;
}

describe.each(['8.3.0', '8.9.0'])('a sequential loop of %s that has paid A and fails at B', (platform) => {
  const failed = () => failedAtB(task(SEQUENTIAL), platform);

  it('rejects another order in the same words, however it is written', () => {
    const faults = ['TWICE items[1]', 'SKIPPED items[3]'];
    expect(faultsIn(failed().correct({ items: [C, FIXED, A] }))).toEqual(faults);
    expect(faultsIn(failed().correct({}, whole({ items: [C, FIXED, A] })))).toEqual(faults);
    expect(faultsIn(failed().correct({ 'items[1]': C, 'items[3]': A }))).toEqual(faults);
    expect(faultsIn(failed().edit({ items: [C, B, A] }, { refreshesCopies: true }))).toEqual(faults);
  });

  it('names the rows of a forced change in its report', () => {
    const report = failed().correct({ items: [C, FIXED, A] }, { isForced: true });
    expect(warningsIn(report)).toEqual(['TWICE items[1]', 'SKIPPED items[3]']);
  });

  it('never skips a row when a finished one is removed', () => {
    const scene = failed();
    expect(faultsIn(scene.edit({ 'items[1]': UNSET }))).toEqual(
      platform === '8.3.0' ? ['SKIPPED items[3]'] : undefined,
    );
    expect(remainingItems(scene.retry({}))).toEqual([B, C]);
  });

  it('never pays a removed row', () => {
    const scene = failed();
    expect(faultsIn(scene.edit({ 'items[3]': UNSET }))).toEqual(
      platform === '8.9.0' ? ['REMOVED items[3]'] : undefined,
    );
    expect(faultsIn(scene.correct({ 'items[2]': UNSET }))).toContain('REMOVED items[2]');
  });

  it('takes a new row, or says that it will not, and never stores a longer list', () => {
    const scene = failed();
    const edited = { ...C, iban: 'new' };
    const report = scene.correct({ items: [A, FIXED, edited, D] });
    expect(warningsIn(report)).toEqual(platform === '8.9.0' ? ['NOT_TAKEN items[4]'] : []);
    expect(
      scene.written('INPUT_COLLECTION_EVALUATED').map(({ inputCollection }) => inputCollection.length),
    ).toEqual(platform === '8.9.0' ? [3, 3] : []);
    expect(remainingItems(scene.retry({}))).toEqual([FIXED, edited, ...(platform === '8.3.0' ? [D] : [])]);
  });

  it('lets a step that has only begun exchange its row with a later one', () => {
    expect(remainingItems(failed().retry({ items: [A, C, FIXED] }))).toEqual([C, FIXED]);
    const twoSteps = inSubProcess(SEQUENTIAL, `${task()}\n next: serviceTask type=next\n h: pay -> next`);
    expect(faultsIn(failedAtB(twoSteps, platform).correct({ items: [B, A, C] }))).toContain('TWICE items[1]');
  });
});

it('does not store a longer list for a loop whose items are too large to be stored', { tags: 'long' }, () => {
  const items = [A, B, C].map((row) => ({ ...row, text: 'x'.repeat(10_000) }));
  const scene = new Scene(task(SEQUENTIAL), { items }, '8.9.0', { limits: { maxBatchBytes: 300_000 } })
    .finish()
    .fail();
  expect(scene.written('INPUT_COLLECTION_EVALUATED')).toMatchObject([{ isTooLarge: true }]);
  expect(remainingItems(scene.retry({ items: [...items, D] })).map(({ id }) => id)).toEqual(['B', 'C']);
});

it('keeps the order of a list that was sorted once, although a worker has changed the ranks', () => {
  const reranked = [A, B, C].map((row) => ({ ...row, rank: 4 - row.rank }));
  const scene = new Scene(task(SORTED), { items: [A, B, C] }).finish({ items: reranked }).fail();
  scene.retry({ 'items[2].iban': 'right', 'items[3].iban': 'new' });
  expect(remainingItems(scene).map(({ id, iban }) => `${id} ${iban}`)).toEqual(['B right', 'C new']);
});

it('rejects a row that takes the place of a stored one, unless the stored items are refreshed', () => {
  const scene = new Scene(task(SEQUENTIAL), { items: [A, B, C] });
  expect(faultsIn(scene.edit({ 'items[3]': D }))).toEqual(['REMOVED items[3]']);
  scene.edit({ 'items[3]': D }, { refreshesCopies: true });
  expect(remainingItems(scene)).toEqual([A, B, D]);
});

it('does not guess whether two rows have exchanged most of their fields or their places', () => {
  const swapped = [{ ...B, id: 'A' }, { ...A, id: 'B' }, C];
  expect(faultsIn(failedAtB(task(LOOP)).correct({ items: swapped }))).toEqual(['TWICE items[1],items[2]']);
  const edits = { 'items[1].iban': B.iban, 'items[1].rank': 2, 'items[2].iban': A.iban, 'items[2].rank': 1 };
  expect(remainingItems(failedAtB(task(LOOP)).retry(edits))).toEqual(swapped.slice(1));
});

it('judges a loop that finds its row by the loop counter', { tags: 'long' }, () => {
  const scene = failedAtB(task('loop.inputCollection="=items" in.to="=items[loopCounter].iban"'), '8.3.0');
  expect(faultsIn(scene.correct({ items: [B, A, C] }))).toEqual(['TWICE items[1]', 'SKIPPED items[2]']);
});

describe('the output collection of a loop', () => {
  const OUTPUT = 'loop.outputCollection=out loop.outputElement="=item.id"';
  const failed = (loop = SEQUENTIAL, platform = '8.3.0') => failedAtB(task(`${loop} ${OUTPUT}`), platform);
  const movedIn = ({ kept }) =>
    kept.flatMap(({ name, rows, changedCount }) =>
      rows?.problem === 'MOVED' && changedCount > 0 ? `${name} ${rows.names.join()}` : [],
    );

  it.each([
    ['correct', { items: [A, FIXED, C, D] }, ['A', 'B', 'C', 'D']],
    ['edit', { items: [A, B, C, D] }, ['A', 'B', 'C', 'D']],
    ['correct', { 'items[3]': UNSET }, ['A', 'B']],
    ['correct', { items: [A, B, C, D], 'out[1]': 'X' }, ['X', 'B', 'C', 'D']],
  ])('gets the length of a list that is read at each step (%s, %#)', (command, edits, out) => {
    const scene = failed();
    const report = scene[command](edits);
    expect(report.changes).toContainEqual(
      expect.objectContaining({ kind: 'REFRESHED', name: 'out', changedCount: 1 }),
    );
    expect(movedIn(report)).toEqual([]);
    remainingItems(scene.retry({}));
    expect(JSON.parse(scene.written('CREATED').findLast(({ name }) => name === 'out').value)).toEqual(out);
  });

  it('keeps its length if the loop takes no new row', () => {
    for (const scene of [failed(SEQUENTIAL, '8.9.0'), failed(LOOP)]) {
      const report = scene.correct({ items: [A, B, C, D] });
      expect([report.changes.map(({ name }) => name).includes('out'), movedIn(report)]).toEqual([false, []]);
    }
  });

  it.each([
    [SEQUENTIAL, '8.9.0'],
    [LOOP, '8.9.0'],
    [LOOP, '8.3.0'],
  ])('is named if its positions will not match the list (%s, %s)', (loop, platform) => {
    const moved = (edits: object) => movedIn(failed(loop, platform).correct(edits));
    expect(moved({ items: [B, A, C] })).toEqual(['out items[1],items[2]']);
    expect(moved({ items: [D, A, B, C] })).toEqual(['out items[1],items[2],items[3]']);
    expect(moved({ items: [A, FIXED, C] })).toEqual([]);
  });

  it('is not named if the loop follows the new order', () => {
    for (const platform of ['8.3.0', '8.9.0'])
      expect(movedIn(failed(SEQUENTIAL, platform).correct({ items: [A, C, B] }))).toEqual([]);
  });
});

describe('an edit of a loop item', () => {
  tableTest([
    ['a task', task(LOOP)],
    ['a sorted list', task(SORTED.replace('sequential=true', 'sequential=false'))],
    ['a called process', called(`${LOOP} propagateAllChildVariables=false`)],
    ['a loop in a called process', called('', task(LOOP))],
    ['a copy of the list', inSubProcess('in.rows="=items"', task(LOOP.replace('=items', '=rows')))],
  ])('changes the row of each failed item of %s', (_, body) => {
    const scene = failedAtB(body);
    for (const _ of [1, 2]) expect(keptIn(scene.correct({ 'item.country': 'GB' }))).toEqual([]);
    const edited = [B, C].map((row) => ({ ...row, country: 'GB' }));
    expect([scene.case.items, scene.inputs.map(({ item }) => item)]).toEqual([[A, ...edited], edited]);
  });

  it('changes its row without an incident too', () => {
    const scene = new Scene(task(SEQUENTIAL), { items: [B] });
    scene.edit({}, whole({ item: FIXED }, { scopeKey: scene.keyOf('pay') }));
    expect(scene.inputs).toMatchObject([{ item: FIXED, items: [FIXED] }]);
  });

  it('names its list as an old source only if the row has another value, or may be masked', () => {
    const scene = new Scene(task(LOOP), { items: [B], pin: 'x42' }).fail();
    scene.edit({ 'items[1].iban': 'right', 'items[1].id': 'x42' });
    const sources = (edits: object, maskedVariables: string[] = []) =>
      keptIn(scene.correct(edits, { maskedVariables })).filter((each) => each.startsWith('SOURCE'));
    expect(sources({ 'item.iban': 'right' }, ['pin'])).toEqual([]);
    expect(sources({ 'item.iban': 'other' })).toEqual(['SOURCE items p']);
    expect(sources({ 'item.iban': 'right' }, ['items'])).toEqual(['SOURCE items p']);
    expect(sources({ 'item.id': 'x42' }, ['pin'])).toEqual(['SOURCE items p']);
  });

  it('stays in an item that differs from its row, or whose key it names', () => {
    const changed = new Scene(task(LOOP), { items: [B] }).fail({ item: { ...B, page: 2 } });
    expect(keptIn(changed.correct({ 'item.iban': 'right' }))).toEqual(['SOURCE items p']);
    const named = new Scene(task(LOOP), { items: [B] }).fail();
    named.correct({}, { edits: [editOf('item.iban', '"right"', { scopeKey: named.keyOf('pay') })] });
    expect([changed.case.items, named.case.items]).toEqual([[B], [B]]);
  });
});

describe('an edit of a finished row', () => {
  const MASKS = { maskedVariables: ['iban'] };
  const failed = () => failedAtB(task(`${SEQUENTIAL} in.count="=count(items)" in.to="=item.iban"`));

  it('says that the failed item gets the same inputs, unless something else changes', () => {
    expect(warningsIn(failed().correct({ 'items[1].iban': 'right' }))).toEqual(['SAME_INPUTS items[1]']);
    expect(warningsIn(failed().correct({ 'items[1].rank': 0 }, MASKS))).toEqual(['SAME_INPUTS items[1]']);
    expect(warningsIn(failed().correct({ 'items[1].iban': 'x', note: 'x' }, MASKS))).toEqual([
      'FINISHED items[1]',
    ]);
    expect(warningsIn(failed().correct({ 'items[1].iban': 'x', 'items[2].iban': 'y' }, MASKS))).toEqual([
      'FINISHED items[1]',
    ]);
  });

  it.each([['wrong'], [A.iban]])('needs force to overwrite a masked value with %s', (iban) => {
    const reason = {
      kind: 'MASKED_ROW',
      stepId: 'pay',
      rows: { problem: 'FINISHED', names: ['items[1]'], count: 1 },
    };
    const items = [{ ...A, iban }, ...[B, C].map((row) => ({ ...row, iban: '(hidden)' }))];
    expect(failed().correct({ 'items[1].iban': iban }, MASKS).reason).toEqual(reason);
    expect(failed().correct({}, whole({ items }, { ...MASKS, keepsMaskedValues: true })).reason).toEqual(
      reason,
    );
    expect(failed().correct({ 'items[1].iban': iban }, { ...MASKS, isForced: true }).reason).toBeUndefined();
  });
});

describe('an expectation', () => {
  const expecting = (path: string, json: string) =>
    editOf(path, json, { expected: json, comparesOnly: true });

  it('is neither written nor reported, and refreshes nothing', () => {
    const scene = new Scene(task('in.sum="=total"'), '{"total":10.0}').fail({ sum: 3 });
    const stored = scene.state.localVariable(scene.key, 'total').value;
    const report = scene.edit(
      {},
      { edits: [editOf('note', '"b"'), expecting('total', '10')], refreshesCopies: true },
    );
    expect([report.changes.map(({ name }) => name), report.kept]).toEqual([['note'], []]);
    expect(scene.state.localVariable(scene.key, 'total').value).toBe(stored);
    const command = scene.records.findLast(({ intent }) => intent === 'UPDATE');
    expect(requiredFeatureLevel(command)).toBe(FEATURE_LEVELS.GREVY_1_7);
  });

  it('may lie within a removed row, which it then protects from a repetition', () => {
    const scene = new Scene(task(), { items: [A, B, C] }).fail();
    const request = { edits: [editOf('items[2]', ''), expecting('items[2].id', '"B"')] };
    expect(scene.correct({}, request).reason).toBeUndefined();
    expect(scene.correct({}, request).reason).toEqual({ kind: 'UNEXPECTED_VALUE', path: 'items[2].id' });
    expect(scene.case.items).toEqual([A, C]);
  });
});

describe('the checks of a plan', () => {
  const failed = () => new Scene(task('in.body.iban="=customer.iban"')).fail();

  it('find a stray name and a dropped field in an edit, as in a whole value', () => {
    expect(failed().correct({ iban: 'new' }).reason).toMatchObject({
      kind: 'FIELD_OF_INPUT',
      path: 'customer.iban',
    });
    expect(failed().correct({ iban: 'new' }, { isForced: true }).reason).toBeUndefined();
    expect(failed().correct({ customer: { name: 'Ann' } }).reason.kind).toBe('DROPPED_FIELD');
    expect(failed().correct({ 'customer.iban': UNSET, 'customer.bic': 'X' }).reason).toBeUndefined();
  });

  tableTest([
    [{ order: { lines: [{ sku: 1 }] } }, [], 'order.lines[1].sku'],
    [{ order: { DE02: { sku: 1 } } }, [], undefined],
    [{ order: { secret: { ann: { sku: 1 } } } }, ['secret'], undefined],
  ])(
    'name the field of a stray name in %j only if its path cannot be masked',
    (variables, maskedVariables, path) => {
      const { reason } = new Scene(task(), variables).fail().correct({ sku: 2 }, { maskedVariables });
      expect([reason.kind, reason.path]).toEqual(['FIELD_OF_INPUT', path]);
    },
  );
});

it('warns only of the results that may have read the changed field', () => {
  const scripts = { price: 'count(items) * 9', first: 'items[1].rank', all: 'string join(items.iban)' };
  const steps = Object.entries(scripts).map(
    ([name, script]) => `${name}: scriptTask script="=${script}" result=${name}`,
  );
  const body = `start: startEvent\n ${steps.join('\n')}\n pay: serviceTask type=pay
    a: start -> price\n b: price -> first\n c: first -> all\n d: all -> pay`;
  const resultsOf = (edits: object) =>
    new Scene(body, { items: [A, B] })
      .edit(edits)
      .kept.flatMap(({ name, changedCount, isUncertain }) =>
        changedCount > 0 ? `${name}${isUncertain ? '?' : ''}` : [],
      );

  expect(resultsOf({ 'items[2].iban': 'right' })).toEqual(['first?', 'all']);
  expect(resultsOf({ items: [A, FIXED] })).toEqual(['first?', 'all']);
  expect(resultsOf({ 'items[2]': UNSET })).toEqual(['price', 'first', 'all']);
});

it('names the variable of a called process that its caller has changed since', () => {
  const scene = new Scene(called('', task('in.to="=customer.iban"'))).fail();
  expect(keptIn(scene.correct({}))).toEqual([]);
  scene.edit({ 'customer.iban': 'new' });
  expect(keptIn(scene.correct({}))).toEqual(['CALLED_PROCESS customer child']);
});

it('keeps the row of the last item when a list in another order is sent twice', () => {
  const scene = new Scene(task(SEQUENTIAL), { items: [A, B, C] }).finish().finish().fail();
  scene.correct({ items: [A, C, B] });
  expect(remainingItems(scene.retry({ items: [A, C, B] }))).toEqual([C]);
});

it('does not take a new row for an edited one because the two have one value in common', () => {
  const scene = new Scene(task(LOOP), {
    items: [
      { ...A, amount: 5 },
      { ...B, amount: 7 },
    ],
  });
  expect(faultsIn(scene.edit({ 'items[2]': { ...C, amount: 7 } }))).toEqual(['REMOVED items[2]']);
});

it('refreshes an item whose rank a worker has changed in the list, although another edit changes nothing', () => {
  const items = [A, { ...B, rank: 9 }, C];
  const scene = new Scene(inSubProcess(SEQUENTIAL), { items: [A, B, C] }).finish({ items }).fail();
  expect(scene.retry({ 'items[1]': A, 'items[2]': { ...FIXED, rank: 9 } }).inputs).toMatchObject([
    { item: FIXED },
  ]);
});
