// Which variable an edit refers to, and how its copies follow it without losing what is their own (spec 13 §9.7).
import { keyToText } from '@grevy/protocol';
import { JsonTree } from '@grevy/protocol/json-tree';
import { tableTest } from '@grevy/test-support/cases/quick-and-long';
import { describe, expect, it } from 'vitest';
import { CONFLICT, mergedCopy } from '../src/corrections/plan/merged-copy.js';
import {
  called,
  CASE,
  editOf,
  IBAN,
  inSubProcess,
  keptIn,
  LOOP,
  NEW,
  PRICE,
  Scene,
  task,
  UNSET,
} from './support/edit-scene.js';

describe('a copy, and its source before and after a change,', () => {
  const merged = (values: unknown[], paths = [[]], isRepeated = false) => {
    const [current, before, after] = values.map((value) =>
      value === undefined ? undefined : new JsonTree(JSON.stringify(value)),
    );
    const text = mergedCopy(
      { current, before, after },
      paths.map((path) => ({ path })),
      isRepeated,
    );
    return typeof text === 'string' ? JSON.parse(text) : text;
  };

  it.each([
    ['an unchanged copy follows', [1, 1, 2], 2],
    ['a copy that has the new value stays', [2, 1, 2], 2],
    ['a changed copy stays if its source does', [3, 1, 1], 3],
    ['two changes in one place conflict', [3, 1, 2], CONFLICT],
    ['a removed copy conflicts with a change', [undefined, 1, 2], CONFLICT],
    ['an unchanged copy is removed with its source', [1, 1, undefined], undefined],
    [
      'fields are merged one by one',
      [
        { a: 1, b: 9, own: 1, gone: 1 },
        { a: 1, b: 1, gone: 1 },
        { a: 2, b: 1, added: 1 },
      ],
      { a: 2, b: 9, own: 1, added: 1 },
    ],
    [
      'the items of lists of one length are merged',
      [
        [1, 9],
        [1, 1],
        [2, 1],
      ],
      [2, 9],
    ],
    [
      'lists of different lengths conflict',
      [
        [1, 9],
        [1, 1],
        [1, 1, 1],
      ],
      CONFLICT,
    ],
    ['a list conflicts with an object', [[9], [1], { a: 1 }], CONFLICT],
    ['a field is removed with its source', [{ a: 1, own: 1 }, { a: 1 }, {}], { own: 1 }],
    ['an object conflicts with a list', [{ a: 9 }, { a: 1 }, [1]], CONFLICT],
    ['a conflict in a field is one of the whole', [{ a: 9 }, { a: 1 }, { a: 2 }], CONFLICT],
  ])('%s', (_, values, result) => {
    expect(merged(values)).toEqual(result);
  });

  it('are merged only in the parts that the request reaches', () => {
    const values = [
      { id: 1, to: { a: 1, id: 1 } },
      { id: 2, to: { a: 1, id: 2 } },
      { id: 3, to: { a: 2, id: 3 } },
    ];
    expect(merged(values, [['to', 'a']])).toEqual({ id: 1, to: { a: 2, id: 1 } });
    expect(merged([1, 1, { a: 2 }], [['a']])).toEqual({ a: 2 });
  });

  it('are merged down to the depth that a path can have', () => {
    const nested = (depth: number, value: object) => (depth === 1 ? value : { in: nested(depth - 1, value) });
    const versions = (depth: number) =>
      [{ a: 1, own: 1 }, { a: 1 }, { a: 2 }].map((each) => nested(depth, each));
    expect(merged(versions(64))).toEqual(nested(64, { a: 2, own: 1 }));
    expect(merged(versions(65))).toBe(CONFLICT);
  });

  it('conflict if the source had the given value already, except in a field that only the copy has', () => {
    expect(merged([3, 1, 1], [[]], true)).toBe(CONFLICT);
    expect(merged([{ a: 1, own: 1 }, { a: 1 }, { a: 1 }], [[]], true)).toEqual({ a: 1, own: 1 });
  });
});

describe('the variable of an edit', () => {
  const changedIn = ({ changes, reason }) =>
    reason?.kind ??
    changes.filter(({ kind }) => kind !== 'REFRESHED').map(({ elementId, count }) => `${count} ${elementId}`);
  const ISOLATED = 'propagateAllParentVariables=false';
  const BIC = { 'customer.bic': 'X' };

  it.each([
    ['is that of the caller', called(''), NEW, ['1 p']],
    ['is that of the caller for a new field', called(''), BIC, ['1 p']],
    [
      'is that of the caller behind a mapping to the same name',
      called(`${ISOLATED} in.customer="=customer"`),
      NEW,
      ['1 p'],
    ],
    [
      'is that of a call that computes it',
      called(`${ISOLATED} in.code="=lower case(coupon)"`),
      { code: 'b' },
      ['1 call'],
    ],
    ['is new in the called process if nothing reads it from outside', called(''), { extra: 1 }, ['1 child']],
    [
      'is new in the caller if a mapping has missed it',
      called('', task('in.x="=extra"')),
      { extra: 1 },
      ['1 p'],
    ],
    [
      'is new in the called process if the call passes nothing',
      called(ISOLATED, task('in.x="=extra"')),
      { extra: 1 },
      ['1 child'],
    ],
    [
      'is new in the caller if the call has missed it',
      called(`${ISOLATED} in.x="=extra"`),
      { extra: 1 },
      ['1 p'],
    ],
    [
      'is that of the process behind a mapping of the same field',
      task('in.customer.iban="=customer.iban"'),
      NEW,
      ['1 p'],
    ],
    [
      'is ambiguous behind a mapping of another field',
      task('in.customer.iban="=customer.name"'),
      NEW,
      'AMBIGUOUS_NAME',
    ],
    [
      'is ambiguous behind a mapping of another variable',
      task('in.coupon="=customer.name"'),
      { coupon: 'B' },
      'AMBIGUOUS_NAME',
    ],
    ['is that of each item if they are alike', task(`${LOOP} in.code="=coupon"`), { code: 'B' }, ['2 pay']],
    ['is ambiguous if the items differ', task(PRICE), { price: 1 }, 'AMBIGUOUS_NAME'],
  ])('%s', (_, body, edits, changed) => {
    expect(changedIn(new Scene(body).fail().correct(edits))).toEqual(changed);
  });

  tableTest([
    ['is new in the called process if the call withholds it', called(ISOLATED), { coupon: 'B' }, ['1 child']],
    [
      'is ambiguous behind a loop item of its name',
      task(LOOP.replace(/item$/, 'coupon')),
      { coupon: 'B' },
      'AMBIGUOUS_NAME',
    ],
    [
      'is ambiguous behind a mapping that replaces a loop item',
      task(`${LOOP} in.item="=item"`),
      { item: 1 },
      'AMBIGUOUS_NAME',
    ],
    [
      'is ambiguous behind a mapping that leaves its field out',
      task('in.customer.name="=customer.name"'),
      NEW,
      'AMBIGUOUS_NAME',
    ],
    [
      'is ambiguous if two elements have computed an equal one in different ways',
      `${task('in.code="=1"')}\n ship: serviceTask type=ship in.code="=2 - 1"\n g: start -> ship`,
      { code: 2 },
      'AMBIGUOUS_NAME',
    ],
  ])('%s', (_, body, edits, changed) => {
    expect(changedIn(new Scene(body, { ...CASE, item: 0 }).fail().correct(edits))).toEqual(changed);
  });

  tableTest([
    ['has created it', { extra: 1 }, { extra: 2 }],
    ['has removed the field', { customer: { name: 'Ann' } }, NEW],
    [
      'has created the object of a new field',
      { customer: { address: {} } },
      { 'customer.address.city': 'Rome' },
    ],
  ])('is that of a called process that %s', (_, result, edits) => {
    const scene = new Scene(called('', `${task()}\n next: serviceTask type=next\n h: pay -> next`));
    expect(changedIn(scene.finish(result).fail().correct(edits))).toEqual(['1 child']);
    expect(scene.case).toEqual(CASE);
  });

  it('is both the result of a step and the variable into which that was merged', () => {
    const scene = new Scene(task(`${LOOP} loop.completionCondition="=reply.isLast"`)).finish({ reply: {} });
    expect(changedIn(scene.correct({ 'reply.isLast': true }))).toEqual(['1 p', '1 pay']);
    scene.retry({}).assertNothingIsLeft();
  });

  it('is ambiguous if the result of a step hides a variable that no mapping has copied', () => {
    const scene = new Scene(task('out.to="=assert(1, coupon = 1)"')).finish({ coupon: 'A' });
    expect(changedIn(scene.correct({ coupon: 1 }))).toBe('AMBIGUOUS_NAME');
  });

  tableTest([
    ['has changed it', '', { customer: { iban: 'own' } }, 'AMBIGUOUS_NAME'],
    ['has returned it unchanged', '', {}, ['1 p', '1 call']],
    ['has computed an equal one', ISOLATED, { customer: CASE.customer }, 'AMBIGUOUS_NAME'],
  ])(
    'at a failed output mapping depends on whether the called process %s',
    (_, attributes, result, changed) => {
      const scene = new Scene(called(`${attributes} out.to='=assert(1, customer.iban = "new")'`)).finish(
        result,
      );
      expect(changedIn(scene.correct(NEW))).toEqual(changed);
    },
  );

  it('is in the scope with a given ID, which must be around the step', () => {
    const scene = new Scene(inSubProcess('', task(PRICE))).fail();
    expect(changedIn(scene.correct({ price: 1 }, { scopeId: 'pay' }))).toEqual(['2 pay']);
    expect(changedIn(scene.correct({ extra: 1 }, { scopeId: 'sub' }))).toEqual(['1 sub']);
    expect(changedIn(scene.correct({ extra: 1 }, { scopeId: 'start' }))).toBe('INCIDENT_OUTSIDE_SCOPE');
  });

  it('is in the scope with a given key, and every step needs an edit', () => {
    const scene = new Scene(task(PRICE)).fail();
    const keys = scene.rows('jobs').map(({ elementInstanceKey }) => elementInstanceKey);
    const inScopes = (...scopeKeys: number[]) =>
      changedIn(
        scene.correct(
          {},
          { edits: scopeKeys.map((scopeKey) => ({ path: 'price', value: '1', expected: '', scopeKey })) },
        ),
      );

    expect(inScopes(keys[0])).toBe('INCIDENT_OUTSIDE_SCOPE');
    expect(inScopes(...keys, 7)).toBe('SCOPE_WITHOUT_INCIDENT');
    expect(inScopes(...keys)).toEqual(['2 pay']);
  });
});

describe('the copies of a running step', () => {
  const refreshed = (body: string, edits: object, variables: object = CASE) => {
    const scene = new Scene(body, variables);
    return {
      kept: keptIn(scene.edit(edits, { refreshesCopies: true, isForced: true })),
      inputs: scene.inputs,
    };
  };

  it.each([
    ['follow through an earlier input', `${IBAN} in.label='=account + "!"'`, NEW, { label: 'new!' }],
    [
      'read an earlier date as a date',
      'in.day="=date(due)" in.next="=day.year + years"',
      { years: 2 },
      { next: 2032 },
    ],
    [
      'read a changed date as a date',
      'in.day="=date(due)" in.next="=day.year + years"',
      { due: '2040-01-01' },
      { next: 2041 },
    ],
    ['get a variable that was missing', 'in.x="=extra"', { extra: 1 }, { x: 1 }],
    ['lose a removed variable', 'in.code="=coupon"', { coupon: UNSET }, { code: null }],
  ])('%s', (_, mappings, edits, own) => {
    expect(refreshed(task(mappings), edits, { ...CASE, due: '2030-01-01', years: 1 })).toMatchObject({
      kept: [],
      inputs: [own],
    });
  });

  it('keep their loop counters, and follow an item that a mapping replaces', () => {
    const { inputs } = refreshed(task(`${LOOP} in.item="=item.price + loopCounter"`), {
      'items[2].price': 30,
    });
    expect(inputs).toMatchObject([{ item: 11 }, { item: 32 }]);
  });

  it.each([
    ['follow the one row that differs', [{ price: 10 }, { price: 2 }], [10, 2], []],
    ['stay if a longer list is forced', [...CASE.items, { price: 1 }], [10, 20], ['LOOP items pay']],
    [
      'are named if the list has lost their row',
      [{ price: 10 }],
      [10, 20],
      ['LOOP items pay', 'COPY item pay', 'COPY price pay'],
    ],
  ])('%s', (_, items, prices, kept) => {
    expect(refreshed(task(PRICE), { items })).toMatchObject({
      inputs: prices.map((price) => ({ price })),
      kept,
    });
  });

  it('are named if a worker has stored an equal value that hides the variable', () => {
    const scene = new Scene(task()).fail({ coupon: 'A', customer: 'own' });
    expect(keptIn(scene.edit({ ...NEW, coupon: 'B' }, { refreshesCopies: true }))).toEqual([
      'COPY coupon pay',
    ]);
  });
});

describe('a copy that is edited together with its source', () => {
  const BODY = task('in.to="=customer" in.rows="=items"');

  it('takes the given value if that covers the changed part', () => {
    const scene = new Scene(BODY).fail().retry({ ...NEW, 'to.iban': 'own' });
    expect([scene.inputs[0].to, scene.case.customer.iban]).toEqual([{ name: 'Ann', iban: 'own' }, 'new']);
  });

  tableTest([
    ['the source loses a row, which shifts the positions', { 'items[1]': UNSET, 'rows[1].price': 1 }, 'rows'],
    ['the source loses the object of the edited field', { customer: 'Ann', 'to.name': 'Bo' }, 'to'],
  ])('is outdated if %s', (_, edits, name) => {
    const scene = new Scene(BODY).fail();
    expect(scene.correct(edits).reason).toEqual({
      kind: 'OUTDATED_COPIES',
      stepId: 'pay',
      copies: [{ name, elementId: 'pay', scopeKey: keyToText(scene.keyOf('pay')), isRefreshable: false }],
    });
  });

  it.each([
    [false, 'old', ['COPY to pay']],
    [true, 'new', []],
  ])('follows in its other parts only on request (%s)', (refreshesCopies, iban, kept) => {
    const scene = new Scene(BODY);
    const report = scene.edit({ ...NEW, 'to.name': 'Bo' }, { scopeKey: scene.keyOf('pay'), refreshesCopies });
    expect(keptIn(report).filter((each) => each.startsWith('COPY'))).toEqual(kept);
    expect(scene.inputs[0].to).toEqual({ name: 'Bo', iban });
  });
});

describe('a copy that cannot follow its source', () => {
  const outdatedIn = ({ reason }) => reason.copies.map(({ name, isRefreshable }) => [name, isRefreshable]);

  tableTest([
    ['a secret would stand in another string', 'in.url="=customer.iban + camunda.secrets.KEY"'],
    ['its mapping would fail', `in.url='=assert(customer.iban, customer.iban = "old")'`],
  ])('cannot be refreshed if %s', (_, mapping) => {
    const scene = new Scene(task(mapping)).fail();
    const [{ url }] = scene.inputs;
    expect(outdatedIn(scene.correct(NEW))).toEqual([['url', false]]);
    expect(outdatedIn(scene.correct(NEW, { refresh: ['url'] }))).toEqual([['url', false]]);
    expect(scene.retry(NEW, { isForced: true }).inputs).toMatchObject([{ url }]);
  });

  it('makes the copies outdated that read it, although these follow their other sources', () => {
    const scene = new Scene(task(`${IBAN} in.label="=[account, coupon]"`));
    scene.fail({ account: 'own', label: ['own', 'A'] });
    const edits = { ...NEW, coupon: 'B' };
    expect(outdatedIn(scene.correct(edits))).toEqual([
      ['account', true],
      ['label', true],
    ]);
    expect(keptIn(scene.correct(edits, { isForced: true }))).toEqual(['COPY account pay', 'COPY label pay']);
    expect(scene.inputs).toMatchObject([{ account: 'own', label: ['own', 'B'] }]);
  });
});

describe('a repeated activation', () => {
  const CHECKED_TYPE = `type='=if customer.iban = "new" then "pay" else 1'`;
  const failedType = (mappings: string) => new Scene(task(mappings).replace('type=pay', CHECKED_TYPE));

  it('reads the edited source of a mapping to the same name that has failed', () => {
    const scene = new Scene(task(`in.customer='=assert(customer, customer.iban = "new")'`));
    expect(scene.retry(NEW).inputs).toMatchObject([{ customer: { name: 'Ann', iban: 'new' } }]);
  });

  it('reads an edited local variable, and the case keeps its own', () => {
    const scene = failedType(`in.customer="=customer" ${IBAN}`).retry(NEW, { scopeId: 'pay' });
    expect([scene.inputs[0].account, scene.case]).toEqual(['new', CASE]);
  });

  it('takes a value for one of its inputs only if the mapping will compute the same', () => {
    const scene = failedType(IBAN);
    expect(scene.correct({ ...NEW, account: 'own' }).reason).toEqual({
      kind: 'RECOMPUTED_COPY',
      stepId: 'pay',
      name: 'account',
      sources: ['customer'],
    });
    expect(scene.retry({ ...NEW, account: 'new' }).inputs).toMatchObject([{ account: 'new' }]);
  });
});

it('keeps a result that has the name of an input, although the source of that input changes', () => {
  const scene = new Scene(task(`${IBAN} out.paid='=assert(account, customer.iban = "new")'`));
  scene.finish({ account: 'of the worker' }).retry(NEW);
  expect(scene.written('CREATED').findLast(({ name }) => name === 'paid').value).toBe('"of the worker"');
});

it.each([task(), 'start: startEvent\n pay: userTask native=true\n f: start -> pay'])(
  'gives two new variables of one name each their own value (%#)',
  (body) => {
    const scene = new Scene(body);
    const scopeKey = scene.keyOf('pay');
    scene.edit({}, { scopeKey, edits: [editOf('note', '"outer"'), editOf('note', '"inner"', { scopeKey })] });
    expect([scene.case.note, scene.state.localVariable(scopeKey, 'note').value]).toEqual([
      'outer',
      '"inner"',
    ]);
  },
);

it('rejects a whole list that would make a sequential loop around the step repeat an item', () => {
  const scene = new Scene(inSubProcess(`${LOOP} loop.sequential=true`), CASE, '8.3.0').finish().fail();
  const reordered = { variables: JSON.stringify({ items: [{ price: 30 }, ...CASE.items] }) };

  expect(scene.correct({}, reordered).reason).toMatchObject({ kind: 'KEPT_LOOP_ITEM', name: 'item' });
});
