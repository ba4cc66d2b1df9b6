// A correction with whole values tells copies from a worker's own variables, and never lets a retry use an old value (spec 13 §9.7).
import { tableTest } from '@grevy/test-support/cases/quick-and-long';
import { describe, expect, it } from 'vitest';
import { CASE, IBAN, inSubProcess, keptIn, LOOP, Scene, task } from './support/edit-scene.js';

const whole = (values: object, fields = {}) => ({ variables: JSON.stringify(values), ...fields });
const CUSTOMER = { customer: { name: 'Ann', iban: 'new' } };
const IN_PROCESS = { scopeId: 'p' };

describe('a worker’s variable that hides the corrected one', () => {
  it('may be a copy if the two were equal', () => {
    const scene = new Scene(task()).fail({ coupon: 'A' });
    expect(scene.correct({}, whole({ coupon: 'A' }, IN_PROCESS)).reason).toBeUndefined();
    const report = scene.correct({}, whole({ coupon: 'B' }, IN_PROCESS));
    expect([keptIn(report), scene.inputs[0].coupon, scene.case.coupon]).toEqual([
      ['COPY coupon pay'],
      'A',
      'B',
    ]);
  });

  it('keeps a value of its own that comes with the correction', () => {
    const scene = new Scene(task()).fail({ coupon: 'own' });
    const localVariables = [{ scopeKey: scene.keyOf('pay'), variables: '{"coupon":"inner"}' }];
    scene.retry({}, whole({ coupon: 'outer' }, { localVariables }));
    expect([scene.inputs[0].coupon, scene.case.coupon]).toEqual(['inner', 'outer']);
  });
});

it('rejects values for a scope that contains no selected incident', () => {
  const scene = new Scene(task()).fail();
  const localVariables = [{ scopeKey: 7, variables: '{"a":1}' }];
  expect(scene.correct({}, whole({ coupon: 'B' }, { localVariables })).reason).toEqual({
    kind: 'SCOPE_WITHOUT_INCIDENT',
    scopeKey: '7',
  });
});

describe('a repeated activation', () => {
  const failedType = (mappings: string, variables: object = CASE) =>
    new Scene(
      task(mappings).replace('type=pay', `type='=if customer.iban = "new" then "pay" else 1'`),
      variables,
    );

  tableTest([
    ['has copied', () => failedType('in.customer="=customer"')],
    ['has failed to copy', () => new Scene(task(`in.customer='=assert(customer, customer.iban = "new")'`))],
    ['has missed', () => failedType('in.customer="=customer"', {})],
  ])('reads the corrected variable that its mapping of the same name %s', (_, failed) => {
    const scene = failed().retry({}, whole(CUSTOMER));
    expect([scene.inputs[0].customer, scene.case.customer]).toEqual([CUSTOMER.customer, CUSTOMER.customer]);
  });

  it('computes an input again that only has the name of a corrected variable', () => {
    const scene = failedType('in.coupon="=1"').retry({}, whole({ ...CUSTOMER, coupon: 'B' }, IN_PROCESS));
    expect([scene.inputs[0].coupon, scene.case.coupon]).toEqual([1, 'B']);
  });

  it('takes a new name that is no field of the sources of its failed mapping', () => {
    const scene = new Scene(task('in.to="=assert(customer, coupon = 1)"'));
    expect(scene.retry({}, whole({ coupon: 1, note: 'x' })).case.note).toBe('x');
  });
});

describe('a list that was changed before an item failed', () => {
  const items = [{ price: 15 }];
  const repeated = (body: string) => {
    const scene = new Scene(body, { items: [{ price: 10 }] });
    scene.edit({ items });
    return [scene.fail().correct({}, whole({ items })).reason?.kind, scene.inputs[0].item.price];
  };

  tableTest([
    ['reaches the item of a job', task(LOOP), [undefined, 15]],
    [
      'does not replace an item that a start listener may have changed',
      task(`${LOOP} listeners=start:check`),
      ['OUTDATED_COPIES', 10],
    ],
    [
      'does not replace an item that an inner step may have changed',
      inSubProcess(LOOP),
      ['OUTDATED_COPIES', 10],
    ],
  ])('and is repeated %s', (_, body, outcome) => {
    expect(repeated(body)).toEqual(outcome);
  });
});

describe('a loop item', () => {
  it('loses its row if its list becomes another kind of value, and stays with force', () => {
    const scene = new Scene(task(LOOP), { items: [1] }).fail();
    expect(scene.correct({}, whole({ items: 1 })).reason.kind).toBe('KEPT_LOOP_ITEM');
    expect(scene.retry({}, whole({ items: 1 }, { isForced: true })).inputs).toMatchObject([{ item: 1 }]);
  });
});

describe('a field that the rows of a list lose', () => {
  const PRICES = task('in.prices="=for row in items return row.price + fee"');
  const reasonOf = (values: object) =>
    new Scene(PRICES, { ...CASE, fee: 1 }).fail().correct({}, whole(values)).reason;
  const DROPPED = { kind: 'DROPPED_FIELD', stepId: 'pay', name: 'prices', variable: 'items' };

  tableTest([
    ['is missed in a list of the same length', { items: [{ price: 10 }, {}] }, DROPPED],
    ['is missed in a longer list', { items: [{}, { price: 20 }, { price: 30 }] }, DROPPED],
    ['is missed although another source is corrected too', { items: [{}, {}], fee: 2 }, DROPPED],
    ['is not missed in a new row', { items: [...CASE.items, {}] }, undefined],
    ['is not missed in a shortened list', { items: [{ price: 20 }] }, undefined],
    ['is not missed if null is written', { items: [{ price: null }, { price: 20 }] }, undefined],
    ['is not missed if another source is set to null', { fee: null }, undefined],
  ])('%s', (_, values, reason) => {
    expect(reasonOf(values)).toEqual(reason);
  });
});

it('misses a field that is dropped deep inside its variable', { tags: 'long' }, () => {
  const scene = new Scene(task('in.to="={iban: order.payee.iban, n: 1}"'), {
    order: { payee: { iban: 'old' } },
  }).fail();
  expect(scene.correct({}, whole({ order: { payee: {} } })).reason).toEqual({
    kind: 'DROPPED_FIELD',
    stepId: 'pay',
    name: 'to',
    variable: 'order',
  });
});

describe('a step whose output mappings have succeeded', () => {
  const failedCondition = (output: string, result: object) =>
    new Scene(task(`${LOOP} ${output} loop.completionCondition="=isLast"`)).finish(result);

  tableTest([
    ['out.isLast="=reply"', { reply: 1 }, { kind: 'RECOMPUTED_COPY', sources: ['reply'] }],
    ['out.isLast="=isLast"', { isLast: 1 }, { kind: 'RESTORED_RESULT' }],
  ])('rejects a value that %s would overwrite', (output, result, reason) => {
    expect(
      failedCondition(output, result).correct({}, whole({ isLast: true }, { scopeId: 'pay' })).reason,
    ).toEqual({ ...reason, stepId: 'pay', name: 'isLast' });
  });

  it('applies them to the stored result again, and not to their own targets', () => {
    const scene = failedCondition('out.n="=n + 1"', { n: 1 }).retry({}, whole({ isLast: true }));
    const written = scene.records.filter(({ value }) => value.name === 'n').map(({ value }) => value.value);
    expect(written).toEqual(['1', '2', '1', '2']);
  });

  it('takes a correction for its end listener that leaves the outputs as they are', () => {
    const scene = new Scene(task('out.to="=customer.name" out.code="=coupon" listeners=end:check'))
      .finish()
      .fail();
    expect(scene.retry({}, whole(CUSTOMER)).inputs).toMatchObject([{ ...CUSTOMER, to: 'Ann' }]);
  });
});

it('corrects the source of a job’s type if the type stays the same', () => {
  const scene = new Scene(task(IBAN).replace('type=pay', 'type="=customer.name"')).fail();
  expect(scene.retry({}, whole(CUSTOMER)).inputs).toMatchObject([{ account: 'new' }]);
});

it('corrects other variables than those that were submitted to a task listener', () => {
  const scene = new Scene(
    'start: startEvent\n t: userTask native=true taskListeners=completing:check\n f: start -> t',
  );
  const [[key]] = scene.state.userTasks.native.entries();
  scene.send('USER_TASK', 'COMPLETE', key, { variables: '{"coupon":"B"}' });
  expect(scene.fail().correct({}, whole(CUSTOMER)).reason).toBeUndefined();
  expect(scene.correct({}, whole({ coupon: 'B' })).reason).toBeUndefined();
  expect(scene.correct({}, whole({ coupon: 'C' })).reason).toEqual({
    kind: 'SUBMITTED_VARIABLE',
    stepId: 't',
    name: 'coupon',
  });
});

tableTest([
  ['a whole value', (text: string) => whole({ coupon: text })],
  [
    'an edit',
    (text: string) => ({ edits: [{ path: 'coupon', value: `"${text}"`, expected: '', scopeKey: -1 }] }),
  ],
])('refreshes unselected failed steps up to a quarter of a batch after %s', (_, request) => {
  const variables = { coupon: 'A', items: [1, 2, 3, 4] };
  const scene = new Scene(task(`${LOOP} in.code="=coupon"`), variables, '8.9.0', {
    limits: { maxBatchBytes: 100_000 },
  }).fail();
  // Each write is estimated at 8,300 bytes, so the variable and two of its copies fit.
  const { kept } = scene.correct({}, { ...request('x'.repeat(4_000)), otherIncidentKeys: [] });
  expect(scene.inputs.map(({ code }) => code.length)).toEqual([4_000, 4_000, 1, 1]);
  expect(kept).toMatchObject([{ kind: 'COPY', name: 'code', count: 2, isRefreshable: true }]);
});

it('creates the variable that the mapping of a failed job has missed', { tags: 'long' }, () => {
  const scene = new Scene(task('in.coupon="=coupon"'), {}).fail().retry({}, whole({ coupon: 'B' }));
  expect([scene.inputs, scene.case]).toEqual([[{ coupon: 'B' }], { coupon: 'B' }]);
});

tableTest([
  ['a list', '[customer.iban]', ['new']],
  ['an object', '{to: customer.iban}', { to: 'new' }],
])('rejects a dropped field that would leave null in %s', (_, source, account) => {
  const scene = new Scene(task(`in.account="=${source}"`)).fail();
  expect(scene.correct({}, whole({ customer: { name: 'Ann' } })).reason).toEqual({
    kind: 'DROPPED_FIELD',
    stepId: 'pay',
    name: 'account',
    variable: 'customer',
  });
  expect(scene.retry({}, whole({ customer: { iban: 'new' } })).inputs[0].account).toEqual(account);
});
