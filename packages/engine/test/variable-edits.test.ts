// Edits by path change exactly what they name and its copies, and the report lists what keeps an old value (spec 13 §9.7).
import { FEATURE_LEVELS, requiredFeatureLevel } from '@grevy/protocol';
import { discountDecision } from '@grevy/test-support/models/discount-decision';
import { describe, expect, it } from 'vitest';
import { visibleVariables } from '../src/state/variable-scopes.js';
import {
  called,
  CASE,
  fieldsIn,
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

describe('an edit', () => {
  it('keeps the text of all that it does not name', () => {
    const scene = new Scene(
      task(),
      '{"order":{"id":12345678901234567890,"net":1.50,"a b":[1,2,3],"x":1}}',
    ).fail();
    const [before] = scene.written('CREATED').filter(({ name }) => name === 'order');
    scene.correct({ 'order.`a b`[1]': UNSET, 'order.`a b`[3]': 4, 'order.x': UNSET, 'order.new': null });
    expect(scene.state.localVariable(scene.key, 'order').value).toBe(
      before.value.replace('[1,2,3],"x":1', '[2,4],"new":null'),
    );
  });

  it.each([
    ['payee.iban', { part: 'payee', problem: 'MISSING' }],
    ['customer.address.city', { part: 'customer.address', problem: 'MISSING' }],
    ['coupon.code', { part: 'coupon', problem: 'NOT_AN_OBJECT' }],
    ['items.price', { part: 'items', problem: 'NOT_AN_OBJECT' }],
    ['customer[1]', { part: 'customer', problem: 'NOT_A_LIST' }],
    ['items[3]', { part: 'items[3]', problem: 'BEYOND_LIST' }],
  ])('of %s is rejected', (path, reason) => {
    expect(new Scene(task()).fail().correct({ ...NEW, [path]: 1 }).reason).toEqual({
      kind: 'INVALID_PATH',
      path,
      ...reason,
    });
  });

  it('must not overlap another one, or a whole value', () => {
    const scene = new Scene(task()).fail();
    expect(scene.correct({ ...NEW, customer: {} }).reason.kind).toBe('OVERLAPPING_EDITS');
    expect(scene.correct(NEW, { variables: '{"customer":{}}' }).reason.kind).toBe('OVERLAPPING_EDITS');
    expect(scene.retry(NEW, { variables: '{"coupon":"B"}' }).case).toMatchObject({
      coupon: 'B',
      customer: { iban: 'new' },
    });
  });

  it('can require the value that its author saw', () => {
    const scene = new Scene(task()).fail();
    const remove = () =>
      scene.correct(
        {},
        { edits: [{ path: 'items[1]', value: '', scopeKey: -1, expected: '{"price":10.0}' }] },
      );
    expect(remove().reason).toBeUndefined();
    expect(remove().reason).toEqual({ kind: 'UNEXPECTED_VALUE', path: 'items[1]' });
  });

  it('removes a variable, also from a called process, and uncovers an outer one', () => {
    const scene = new Scene(called('', task('in.code="=coupon"'))).fail().retry({ coupon: UNSET });
    expect(scene.inputs).toEqual([{ customer: CASE.customer, items: CASE.items, code: null }]);
    expect(scene.case).not.toHaveProperty('coupon');
    const hidden = new Scene(task()).fail({ coupon: 'of the worker' });
    expect(hidden.retry({ coupon: UNSET }, { scopeId: 'pay' }).inputs).toMatchObject([{ coupon: 'A' }]);
  });

  it.each([
    ['a worker', () => new Scene(task()).fail({ coupon: 'of the worker' })],
    ['a constant input', () => new Scene(task('in.coupon="=1"')).fail()],
    ['a sub-process', () => new Scene(inSubProcess('in.coupon="=1"', task())).fail()],
  ])('does not guess which variable to remove if %s hides one', (_, failed) => {
    const scene = failed();
    expect(scene.correct({ coupon: UNSET }).reason).toMatchObject({ kind: 'AMBIGUOUS_NAME' });
    expect(scene.written('DELETED')).toEqual([]);
  });

  it('needs feature level 11', () => {
    const scene = new Scene(task()).fail().retry({ coupon: UNSET });
    const levels = scene.records
      .filter(({ intent }) => /^(CORRECT|DELETED)$/.test(intent))
      .map(requiredFeatureLevel);
    expect(levels).toEqual([FEATURE_LEVELS.GREVY_1_6, FEATURE_LEVELS.GREVY_1_6]);
  });
});

describe('a correction by path', () => {
  it.each([
    ['a mapping', task(IBAN)],
    ['a mapping to the same name', inSubProcess('in.customer="=customer"', task(IBAN))],
    ['a call', called('', task(IBAN))],
    [
      'the mapping of a call',
      called('propagateAllParentVariables=false in.to="=customer"', task('in.account="=to.iban"')),
    ],
    ['a failed mapping', task(`${IBAN} in.ok='=assert(true, account = "new")'`)],
    [
      'a failed job type',
      task(`in.customer="=customer" ${IBAN}`).replace(
        'type=pay',
        `type='=if account = "new" then "pay" else 1'`,
      ),
    ],
  ])('corrects the case and the step behind %s', (_name, body) => {
    const scene = new Scene(body).fail();
    expect(fieldsIn(scene.correct({})).map((field) => field.replace(/\.iban$/, ''))).toContain('p customer');
    expect(scene.retry(NEW).inputs).toMatchObject([{ account: 'new' }]);
    expect(scene.case.customer).toEqual({ name: 'Ann', iban: 'new' });
  });

  it('keeps generated IDs and the progress of the worker in a copy', () => {
    const scene = new Scene(task('in.body="={id: uuid(), to: customer}" in.left="=count(customer.name)"'));
    const [{ body }] = scene.inputs;
    scene.fail({ body: { ...body, page: 3 }, left: 1 });
    expect(keptIn(scene.correct({ coupon: 'B' }))).toEqual(['COPY left pay']);
    scene.retry(NEW);
    expect(scene.inputs).toMatchObject([{ body: { id: body.id, page: 3, to: { iban: 'new' } }, left: 1 }]);
  });

  it('can edit one part of a copy, while another follows its source', () => {
    const scene = new Scene(task('in.body.iban="=customer.iban" in.body.page="=1"')).fail();
    expect(scene.retry({ ...NEW, 'body.page': 2 }).inputs).toMatchObject([
      { body: { iban: 'new', page: 2 } },
    ]);
  });

  it('asks about a copy that has changed in the edited place', () => {
    const failed = () => new Scene(task(IBAN)).fail({ account: 'of the worker' });
    expect(failed().correct(NEW).reason).toMatchObject({
      kind: 'OUTDATED_COPIES',
      copies: [{ name: 'account', isRefreshable: true }],
    });
    expect(failed().retry(NEW, { refresh: ['account'] }).inputs).toMatchObject([{ account: 'new' }]);
    expect(keptIn(failed().correct(NEW, { isForced: true }))).toEqual(['COPY account pay']);
  });

  it.each([
    ['in.body="={to: customer.iban, name: customer.name}"', 'body'],
    [`${IBAN} in.name="=customer.name"`, 'account'],
  ])('names a copy with %s that an earlier edit of another field has left behind', (mappings, copy) => {
    const scene = new Scene(task(mappings)).fail();
    expect(keptIn(scene.correct({ 'customer.name': 'Bo' }))).toEqual([]);
    scene.edit(NEW);
    expect(keptIn(scene.correct({ 'customer.name': 'Cy' }))).toEqual([`COPY ${copy} pay`]);
    expect(keptIn(scene.correct({ 'customer.name': 'Di' }, { refresh: [copy] }))).toEqual([]);
    expect(JSON.stringify(scene.inputs[0][copy])).toContain('"new"');
  });

  it('names a loop item that an earlier edit has left behind', () => {
    const scene = new Scene(task(LOOP)).fail();
    scene.edit({ 'items[2].price': 30 });
    expect(keptIn(scene.correct({ 'items[2].note': 'x' }))).toEqual(['COPY item pay']);
  });

  it('notices a copy whose source was set before', () => {
    const scene = new Scene(task(IBAN)).fail();
    scene.edit(NEW);
    expect(scene.correct(NEW).reason.kind).toBe('OUTDATED_COPIES');
  });

  it('says that the case keeps its value if only a copy is edited', () => {
    expect(keptIn(new Scene(task(IBAN)).fail().correct({ account: 'new' }))).toEqual(['SOURCE customer p']);
  });

  it('needs a scope for a name that a mapping computes', () => {
    const scene = new Scene(task('in.coupon="=lower case(coupon)"')).fail();
    expect(scene.correct({ coupon: 'B' }).reason.kind).toBe('AMBIGUOUS_NAME');
    expect(scene.retry({ coupon: 'B' }, { scopeId: 'p' }).inputs).toMatchObject([{ coupon: 'b' }]);
  });

  it('stays in a called process that has changed the value', () => {
    const inner = `${task()}\n next: serviceTask type=next ${IBAN}\n h: pay -> next`;
    const scene = new Scene(called('', inner)).finish({ customer: { name: 'Ann', iban: 'own' } }).fail();
    expect(fieldsIn(scene.correct({}))).toEqual(['child customer.iban']);
    scene.retry({ ...NEW, 'customer.name': 'Eve' });
    expect([scene.inputs[0].customer, scene.case.customer]).toEqual([
      { name: 'Eve', iban: 'new' },
      { name: 'Eve', iban: 'old' },
    ]);
  });

  it('edits the result of a step whose output mapping has failed', () => {
    const scene = new Scene(
      `${task('out.to="=assert(reply.iban, reply.iban != null)"')}\n next: serviceTask type=next\n h: pay -> next`,
    );
    scene.finish({ reply: { id: 1 } });
    expect(fieldsIn(scene.correct({}))).toEqual(['pay reply.iban']);
    expect(scene.correct({ reply: UNSET }).reason.kind).toBe('RESTORED_RESULT');
    expect(scene.retry({ 'reply.iban': 'new' }).case.to).toBe('new');
  });

  it('offers the variables of a failed condition', () => {
    const scene = new Scene(
      'start: startEvent\n or: exclusiveGateway\n end: endEvent\n f: start -> or\n g: or -> end if "=order.total > 1"',
      { order: {} },
    );
    expect(fieldsIn(scene.correct({}))).toEqual(['p order.total']);
    scene.retry({ 'order.total': 2 }).assertNothingIsLeft();
  });
});

describe.each(['8.3.0', '8.9.0'])('the rows of a loop of %s', (platform) => {
  const prices = (scene) => scene.inputs.map(({ price }) => price);

  it('can take each other’s values', () => {
    const failed = () => new Scene(task(PRICE), CASE, platform).fail();
    expect(prices(failed().retry({ 'items[1].price': 20, 'items[2].price': 30 }))).toEqual([20, 30]);
    const whole = { variables: '{"items":[{"price":20},{"price":30}]}' };
    expect(failed().correct({}, whole).reason).toMatchObject({ problem: 'ORDER' });
  });

  it('keep their own item if a whole list without an earlier row is forced', () => {
    const items = [...CASE.items, { price: 30 }];
    const scene = new Scene(task(PRICE), { items }, platform).finish().fail();
    expect(
      prices(scene.retry({}, { variables: JSON.stringify({ items: items.slice(1) }), isForced: true })),
    ).toEqual([20, 30]);
  });

  it('are found behind a filter and a call', () => {
    const loop = 'loop.inputCollection="=items[price > 10]" loop.inputElement=item';
    const scene = new Scene(called(loop, task('in.price="=item.price"')), CASE, platform).fail();
    expect(fieldsIn(scene.correct({}))).toEqual(['p items[2].price']);
    expect(scene.correct({ 'items[1].price': 15 }).reason).toMatchObject({ problem: 'SELECTION' });
    expect(prices(scene.retry({ 'items[1].price': 5, 'items[2].price': 30 }))).toEqual([30]);
  });

  it('are followed after another one was removed by force', () => {
    const scene = new Scene(task(PRICE), CASE, platform).finish().fail();
    expect(scene.correct({ 'items[2]': UNSET }).reason.kind).toBe('KEPT_LOOP_ITEM');
    scene.correct({ 'items[1]': UNSET }, { isForced: true });
    expect(fieldsIn(scene.correct({}, { isForced: true }))).toEqual(['p items[1].price']);
    expect(prices(scene.retry({ 'items[1].price': 40 }))).toEqual([40]);
  });

  it('reach the later items of a sequential loop', () => {
    const items = [...CASE.items, { price: 30 }];
    const failed = () =>
      new Scene(task(`${PRICE} loop.sequential=true`), { items }, platform).finish().fail();
    expect(prices(failed().retry({ 'items[3].price': 5 }).finish())).toEqual([5]);
  });
});

describe('whole values', () => {
  it('get past a stray variable and a dropped field with force', () => {
    const scene = new Scene(task(IBAN)).fail();
    for (const variables of ['{"Coupon":"B"}', '{"iban":"new"}', '{"customer":{}}']) {
      expect(scene.correct({}, { variables }).reason).toBeDefined();
      expect(scene.correct({}, { variables, isForced: true }).reason).toBeUndefined();
    }
    expect(scene.inputs).toMatchObject([{ Coupon: 'B', iban: 'new', account: null }]);
  });

  it('lose no field with a removed row', () => {
    const lines = [{ sku: 'a', discount: 5 }, { sku: 'b' }];
    const scene = new Scene(task('in.discounts="=for line in lines return line.discount"'), { lines }).fail();
    expect(scene.correct({}, { variables: JSON.stringify({ lines: lines.slice(1) }) }).changes).toMatchObject(
      [{ name: 'lines', lostFields: [] }, { name: 'discounts' }],
    );
  });

  it('report the copies of running steps, and refresh them on request', () => {
    const failed = () => {
      const scene = new Scene(task(`${LOOP} ${IBAN}`));
      scene.send('JOB', 'FAIL', scene.rows('jobs')[0].key, { retries: 0 });
      return scene;
    };
    const variables = '{"customer":{"iban":"new"}}';
    expect(keptIn(failed().correct({}, { variables }))).toEqual(['COPY account pay']);
    expect(failed().retry({}, { variables, refreshesCopies: true }).inputs).toMatchObject([
      { account: 'new' },
      { account: 'new' },
    ]);
  });
});

describe('edits without an incident', () => {
  it('name each copy, and refresh them on request', () => {
    const body = called('', task(IBAN));
    const scene = new Scene(body);
    expect(keptIn(scene.edit(NEW))).toEqual(['CALLED_PROCESS customer child', 'COPY account pay']);
    expect(scene.inputs).toMatchObject([{ account: 'old' }]);
    const refreshed = new Scene(body);
    expect(
      keptIn(refreshed.edit({}, { variables: '{"customer":{"iban":"new"}}', refreshesCopies: true })),
    ).toEqual([]);
    expect(refreshed.inputs).toMatchObject([{ account: 'new', customer: { iban: 'new' } }]);
  });

  it('name subscriptions, properties, activated jobs and earlier results', () => {
    const scene = new Scene(
      `start: startEvent
      label: scriptTask script="=upper case(customer.iban)" result=label
      pay: serviceTask type="=customer.iban"
      paid: boundaryEvent attachedTo=pay onMessage=paid correlationKey="=customer.iban"
      named: boundaryEvent attachedTo=pay onMessage=named correlationKey="=customer.name"
      f: start -> label
      g: label -> pay`,
    );
    scene.send('JOB_BATCH', 'ACTIVATE', -1, {
      type: 'old',
      worker: 'w',
      timeout: 1_000,
      maxJobsToActivate: 1,
    });
    expect(keptIn(scene.edit(NEW, { refreshesCopies: true }))).toEqual([
      'RESULT label label',
      'SUBSCRIPTION correlation key paid',
      'PROPERTY job type pay',
      'JOB customer pay',
    ]);
  });

  it.each(['', 'out.rate="=rate"'])(
    'name the result of a decision only if it may read the variable: %s',
    (output) => {
      const scene = new Scene(
        `${task()}\n decide: businessRuleTask decision=d result=rate ${output}\n wait: serviceTask type=wait
      g: pay -> decide\n h: decide -> wait`,
        { ...CASE, total: 5 },
      );
      scene.deploy([{ resourceName: 'd.dmn', resource: Buffer.from(discountDecision('d')) }]);
      scene.finish();
      expect(keptIn(scene.edit(NEW))).toEqual([]);
      expect(keptIn(scene.edit({ total: 500 }))).toEqual(['RESULT rate decide']);
    },
  );

  it('skip what has a value, even null', () => {
    const scene = new Scene(task(), { ...CASE, gross: null });
    const report = scene.edit(
      { ...NEW, 'customer.bic': 'X' },
      { variables: '{"gross":0,"net":0}', ifMissing: true },
    );
    expect(report.skipped).toEqual(['customer.iban', 'gross']);
    expect(scene.case).toMatchObject({ customer: { iban: 'old', bic: 'X' }, gross: null, net: 0 });
  });

  it('trigger a conditional event', () => {
    const scene = new Scene(
      `start: startEvent\n wait: intermediateCatchEvent condition='=customer.iban = "new"'\n f: start -> wait`,
    );
    scene.edit(NEW);
    scene.assertNothingIsLeft();
  });

  it('of a user task wait for its listeners, and then get their report', () => {
    const scene = new Scene(
      `start: startEvent\n t: userTask native=true taskListeners=updating:check ${IBAN}\n f: start -> t`,
    );
    const scopeKey = scene.rows('elementInstances').at(-1).key;
    expect(scene.edit(NEW, { scopeKey, refreshesCopies: true }).reason.kind).toBe('TASK_LISTENERS');
    const preview = scene.edit(NEW, { scopeKey });
    expect(scene.case.customer.iban).toBe('old');
    expect(scene.finish().case.customer.iban).toBe('new');
    const { record } = scene.responses.findLast(
      (response) => response.record?.valueType === 'VARIABLE_DOCUMENT',
    );
    expect(JSON.parse(record.value.report)).toEqual(preview);
  });

  it('of a user task without listeners are an update of the task', () => {
    const scene = new Scene(`start: startEvent\n t: userTask native=true ${IBAN}\n f: start -> t`);
    const scopeKey = scene.rows('elementInstances').at(-1).key;
    scene.edit({ ...NEW, coupon: UNSET }, { scopeKey, refreshesCopies: true });
    expect(JSON.parse(visibleVariables(scene.state, scopeKey))).toEqual({
      account: 'new',
      customer: { name: 'Ann', iban: 'new' },
      items: CASE.items,
    });
    expect(
      scene.records.filter(({ valueType, intent }) => valueType === 'USER_TASK' && intent === 'UPDATED'),
    ).toHaveLength(1);
  });

  it('change nothing if the refreshed copies exceed a batch', () => {
    const scene = new Scene(task(`${LOOP} ${IBAN}`), CASE, '8.9.0', { limits: { maxBatchBytes: 100_000 } });
    expect(scene.edit({ 'customer.iban': 'x'.repeat(20_000) }, { refreshesCopies: true }).reason).toEqual({
      kind: 'TOO_LARGE',
    });
  });
});

it('corrects thousands of failed items with one edit each', { tags: 'long' }, () => {
  const items = Array.from({ length: 2_000 }, (_, price) => ({ price }));
  const scene = new Scene(task(PRICE), { items }).fail();
  scene.correct(
    Object.fromEntries(items.slice(0, 1_000).map((_, index) => [`items[${2 * index + 2}].price`, -1])),
  );
  expect(scene.written('UPDATED').filter(({ name }) => name === 'price')).toHaveLength(1_000);
});

it.each([
  ['backs off', { retries: 2, retryBackoff: 60_000 }],
  ['has no retries left', { retries: 0 }],
  ['is with a worker, who may fail it', undefined],
])('rejects an edit that the next attempt would not get while the job %s', (_, failure) => {
  const scene = new Scene(task('in.reference="=customer.iban + uuid()"'));
  scene.send('JOB_BATCH', 'ACTIVATE', -1, {
    type: 'pay',
    worker: 'w',
    timeout: 60_000,
    maxJobsToActivate: 1,
  });
  if (failure !== undefined) scene.send('JOB', 'FAIL', scene.rows('jobs')[0].key, failure);
  expect(scene.edit(NEW, { refreshesCopies: true }).reason).toMatchObject({
    kind: 'OUTDATED_COPIES',
    copies: [{ name: 'reference' }],
  });
});
