// A correction reaches the step that is retried, or changes nothing and names what is in the way (spec 13 §9.7).
import { fromJson } from '@grevy/feel';
import { InstanceScene } from '@grevy/test-support/engine/instance-scene';
import { describe, expect, it, vi } from 'vitest';
import { visibleVariables } from '../src/state/variable-scopes.js';
import { editOf } from './support/edit-scene.js';

const IBAN = 'in.iban="=payee.iban"';
const LOOP = 'loop.inputCollection="=payees" loop.inputElement=payee';
const ASSERTED = '"=assert(payee.iban, payee.iban != null)"';
const payees = (...ibans: (string | null)[]) => ({ payees: ibans.map((iban) => ({ iban })) });
const OLD = { payee: { iban: 'old' }, amount: 1, ...payees('a', 'b') };
const NEW = { payee: { iban: 'new' } };

const ibans = (...values: string[]) => ({
  edits: values.map((iban, index) => editOf(`payees[${index + 1}].iban`, JSON.stringify(iban))),
});
const task = (attributes = '') =>
  `start: startEvent\n pay: serviceTask type=pay ${attributes}\n f: start -> pay`;
const inSubProcess = (attributes: string, inner = task()) =>
  `begin: startEvent\n sub: subProcess ${attributes} {\n${inner}\n}\n g: begin -> sub`;
const called = (attributes: string, inner = task()) =>
  `begin: startEvent\n call: callActivity calls=child ${attributes}\n g: begin -> call\nprocess child\n${inner}`;

class Scene extends InstanceScene {
  constructor(body: string, variables: object = OLD, platform = '8.3.0', options = {}) {
    super([`process p platform=${platform}\n${body}`], { environment: { random: Math.random }, ...options });
    this.start('p', variables);
  }

  fail(variables = {}) {
    for (const { key } of this.rows('jobs'))
      this.send('JOB', 'FAIL', key, { retries: 0, variables: JSON.stringify(variables) });
    return this;
  }

  finish(variables = {}) {
    this.send('JOB', 'COMPLETE', this.rows('jobs')[0].key, { variables: JSON.stringify(variables) });
    return this;
  }

  correct(variables: object, fields = {}, { key } = this.rows('incidents')[0]) {
    return this.send('VARIABLE_DOCUMENT', 'CORRECT', key, {
      scopeKey: -1,
      variables: JSON.stringify(variables),
      ...fields,
    });
  }

  /** Each correction is sent twice, as by a client that has lost the response. */
  retry(variables: object, fields = {}) {
    for (const incident of this.rows('incidents')) {
      for (const _ of [1, 2]) expect(this.correct(variables, fields, incident).reason).toBeUndefined();
      if (incident.jobKey > 0) this.send('JOB', 'UPDATE_RETRIES', incident.jobKey, { retries: 1 });
      this.send('INCIDENT', 'RESOLVE', incident.key, {});
    }
    expect(this.rows('incidents')).toEqual([]);
    this.assertReplays();
    return this;
  }

  refusalOf(variables: object, fields = {}) {
    const from = this.records.length;
    const { reason } = this.correct(variables, fields);
    expect(this.records.slice(from).filter(({ recordType }) => recordType === 'EVENT')).toEqual([]);
    return reason;
  }

  reasonOf(variables: object, fields = {}) {
    return JSON.parse(this.refusalOf(variables, { ...fields, reportsResult: true }));
  }

  get inputs() {
    return this.rows('jobs').map((job) => JSON.parse(visibleVariables(this.state, job.elementInstanceKey)));
  }

  lastValueOf(name: string) {
    return this.records.findLast(({ value }) => value.name === name).value.value;
  }
}

describe('a failed job', () => {
  it.each([
    ['the source of a mapping', task(IBAN), NEW, { iban: 'new' }],
    ['the target of a mapping', task(IBAN), { iban: 'new' }, { iban: 'new' }],
    ['both', task(IBAN), { ...NEW, iban: 'own' }, { iban: 'own' }],
    ['a chain', task(`${IBAN} in.to.iban="=iban"`), NEW, { to: { iban: 'new' } }],
    ['the middle of a chain', task(`${IBAN} in.to="=iban"`), { iban: 'new' }, { to: 'new' }],
    [
      'a chain with a date',
      task('in.day="=date(2030,1,1)" in.year="=day.year + amount"'),
      { amount: 2 },
      { year: 2032 },
    ],
    ['a variable that is mapped to itself', task('in.amount="=amount"'), { amount: 5 }, { amount: 5 }],
    ['a missing source', task('in.to="=other.iban"'), { other: NEW.payee }, { to: 'new' }],
    ['the source of a sub-process', inSubProcess(IBAN, task('in.to="=iban"')), NEW, { to: 'new' }],
    ['the input of a start listener', task(`${IBAN} listeners=start:check`), NEW, { iban: 'new' }],
    ['a variable of a called process', called('in.n="=payee.name"', task(IBAN)), NEW, { iban: 'new' }],
    [
      'the input of a called process',
      called(IBAN, task('in.to="=iban"')),
      { ...NEW, iban: 'new' },
      { to: 'new' },
    ],
    ['what a caller has computed', called(`${IBAN} propagateAllParentVariables=false`), NEW, { iban: 'new' }],
    [
      'the neighbour of a secret',
      task('in.to.key="=camunda.secrets.KEY" in.to.iban="=payee.iban"'),
      NEW,
      { to: { key: 'camunda.secrets.KEY', iban: 'new' } },
    ],
  ])('gets a correction of %s', (_name, body, correction, inputs) => {
    expect(new Scene(body).fail().retry(correction).inputs).toMatchObject([inputs]);
  });

  it.each([
    ['a random value', task('in.id="=payee.iban + uuid()"'), NEW, "'id' of 'pay'"],
    ['a string with a secret', task('in.url="=payee.iban + camunda.secrets.KEY"'), NEW, "'url' of 'pay'"],
    ['a mapping that would fail', task(`in.iban=${ASSERTED}`), { payee: {} }, "'iban' of 'pay'"],
    ['the variable of a path', task(IBAN), { 'payee.iban': 'new' }, "the whole value of 'payee'"],
    ['the row that a shortened list has lost', task(LOOP), payees('b'), 'must keep its length'],
    [
      'the source of its type',
      task().replace('type=pay', 'type="=payee.iban"'),
      NEW,
      "computed from 'payee'",
    ],
  ])('names %s, and changes nothing', (_name, body, correction, named) => {
    expect(new Scene(body).fail().refusalOf(correction)).toContain(named);
  });

  it('keeps a generated ID, also in a refreshed copy', () => {
    const scene = new Scene(task('in.id="=uuid()" in.order="=[id, payee.iban]"')).fail();
    const [{ id }] = scene.inputs;
    expect(scene.retry(NEW).inputs).toMatchObject([{ id, order: [id, 'new'] }]);
  });

  it('never loses the progress that its worker has stored in a copy', () => {
    const scene = new Scene(task(`${IBAN} in.left="=payee.parts"`)).fail({ left: 1 });
    expect(scene.refusalOf({ payee: { parts: 5 } })).toContain("'left' of 'pay'");
    expect(scene.correct(NEW).reason).toBeUndefined();
    expect(scene.retry({ ...NEW, left: 1 }).inputs).toMatchObject([{ iban: 'new', left: 1 }]);
  });

  it('takes values for its own scopes, which stay local', () => {
    const scene = new Scene(task(`${IBAN} in.to="=iban"`)).fail();
    const [job] = scene.rows('jobs');
    const at = (scopeKey) =>
      scene.correct({}, { localVariables: [{ scopeKey, variables: '{"iban":"new"}' }] });
    expect(at(scene.start('p')).rejectionType).toBe('INVALID_ARGUMENT');
    at(job.elementInstanceKey);
    expect(scene.inputs[0].to).toBe('new');
    expect(scene.state.localVariable(job.processInstanceKey, 'iban')).toBeUndefined();
  });

  it('is not corrected in a banned instance', () => {
    const scene = new Scene(task()).fail();
    scene.ban(scene.rows('jobs')[0].processInstanceKey);
    expect(scene.refusalOf(NEW)).toContain('banned');
  });
});

describe('a new name', () => {
  const BODY = 'in.body.iban="=payee.iban"';

  it.each([
    ['the source of a mapping', task(BODY), 'payee'],
    ['a source with another target', task('in.to="=upper case(payees[1].iban)"'), 'payees'],
    ['a target', task('in.body.iban="=string(amount)"'), 'body'],
    ['an object that is passed whole', task('in.body="={to: payee}"'), 'body'],
    ['a loop item', task('loop.inputCollection="=payees" loop.inputElement=row'), 'row'],
    ['an input of a sub-process', inSubProcess('in.to="=payee.iban"', task('in.n="=to"')), 'payee'],
    ['an input of a caller', called('in.to="=payee.iban"', task('in.n="=to"')), 'payee'],
    ['a failed mapping', task('in.to="=assert(payee, amount > 1)"'), 'payee'],
  ])('is rejected if it is a field of %s', (_name, body, variable) => {
    const scene = new Scene(body).fail();
    for (const fields of [{}, { scopeId: 'pay' }])
      expect(scene.reasonOf({ iban: 'new' }, fields)).toMatchObject({ kind: 'FIELD_OF_INPUT', variable });
  });

  it('needs a scope if it is a field of any variable of a job without mappings', () => {
    const scene = new Scene(task()).fail();
    expect(scene.reasonOf({ iban: 'new' })).toMatchObject({ kind: 'FIELD_OF_INPUT', scopeId: 'p' });
    expect(scene.retry({ iban: 'new' }, { scopeId: 'p' }).inputs).toMatchObject([{ iban: 'new' }]);
  });

  it.each([
    ['a mapping misses it', task(`${BODY} in.other="=iban"`)],
    ['only another variable has the field', task('in.n="=amount"')],
    ['it is only part of a string', task(`in.n='="payee.iban" + payee.name'`)],
    ['another expression misses it', inSubProcess(BODY, task().replace('type=pay', 'type="=iban"'))],
  ])('is accepted if %s', (_name, body) => {
    expect(new Scene(body).fail().retry({ iban: 'new' }).inputs).toMatchObject([{ iban: 'new' }]);
  });
});

it('reports the changed variables, and the fields that they have lost', () => {
  const order = {
    id: 1,
    payee: { name: 'Ann', iban: 'old' },
    lines: [
      { n: 1, vat: 1 },
      { n: 2, vat: 2 },
    ],
  };
  const scene = new Scene(task(`${LOOP} in.to="=order.payee.iban"`), { ...OLD, order }).fail();
  const correction = { order: { payee: NEW.payee, lines: [{ n: 1 }, { n: 2 }] }, amount: 1, note: '' };
  const changes = () =>
    JSON.parse(scene.correct(correction).record.value.report).changes.filter(
      ({ changedCount }) => changedCount > 0,
    );
  expect(changes()).toMatchObject([
    {
      kind: 'REPLACED',
      name: 'order',
      elementId: 'p',
      lostFields: [['id'], ['payee', 'name'], ['lines', 'vat']].map((path) => ({ path })),
    },
    { kind: 'CREATED', name: 'note' },
    { kind: 'REFRESHED', name: 'to', elementId: 'pay', count: 2 },
  ]);
  expect(changes()).toEqual([]);
  expect(scene.written('UPDATED').filter(({ report }) => report)).toEqual([]);
});

describe('namesakes', () => {
  it.each([
    ['1', 1],
    ['amount * 100', 500],
  ])('need a scope if a mapping computes one as %s', (source, afterOuterCorrection) => {
    const failed = () => new Scene(task(`in.outer="=amount" in.amount="=${source}"`)).fail();
    expect(failed().reasonOf({ amount: 5 })).toMatchObject({
      kind: 'AMBIGUOUS_NAME',
      scopes: [{ elementId: 'p' }, { elementId: 'pay' }],
    });
    expect(failed().refusalOf({ amount: 5 }, { scopeId: 'start' })).toContain('does not contain');
    expect(failed().retry({ amount: 5 }, { scopeId: 'pay' }).inputs).toMatchObject([{ outer: 1, amount: 5 }]);
    expect(failed().retry({ amount: 5 }, { scopeId: 'p' }).inputs).toMatchObject([
      { outer: 5, amount: afterOuterCorrection },
    ]);
  });

  it('do not overwrite a copy that has diverged', () => {
    expect(new Scene(task('in.amount="=amount"')).fail({ amount: 2 }).refusalOf({ amount: 5 })).toContain(
      "'amount' of 'pay'",
    );
  });

  it('are not overwritten for an activation that would compute its own', () => {
    const scene = new Scene(task(`in.amount=${ASSERTED}`), { amount: 1 });
    expect(scene.refusalOf({ amount: 5 })).toContain('ambiguous');
    expect(scene.refusalOf({ amount: 5 }, { scopeId: 'pay' })).toContain('Correct its source');
  });
});

describe('several incidents', () => {
  const others = (scene) => ({
    otherIncidentKeys: scene
      .rows('incidents')
      .slice(1)
      .map(({ key }) => key),
  });

  it('can be corrected one by one', () => {
    const scene = new Scene(task(`${LOOP} in.sum="=amount + loopCounter"`)).fail();
    expect(scene.retry({ amount: 10 }).inputs).toMatchObject([{ sum: 11 }, { sum: 12 }]);
  });

  it.each([task(`${LOOP} ${IBAN}`), called(`${LOOP} ${IBAN}`)])(
    'keep their different values (%#)',
    (body) => {
      const scene = new Scene(body).fail();
      expect(scene.refusalOf({ iban: 'new' }, others(scene))).toContain('Select one incident');
    },
  );

  it('must belong to one call hierarchy, in which none is banned', () => {
    const scene = new Scene(task());
    const second = scene.start('p');
    expect(scene.fail().refusalOf(NEW, others(scene))).toContain('one process instance');
    scene.ban(second);
    expect(scene.refusalOf(NEW, others(scene))).toContain('banned');
  });

  const LINES = 'loop.inputCollection="=order.lines" loop.inputElement=line';
  const orderOf = (currency, length) => ({
    order: { currency, lines: Array.from({ length }, (_, id) => ({ id, text: 'x'.repeat(100) })) },
  });

  it.each([
    ['8.3.0', task(`${LINES} in.currency="=order.currency"`)],
    [
      '8.9.0',
      inSubProcess(LINES, task('in.currency="=order.currency" in.id="=order.lines[loopCounter].id"')),
    ],
  ])('parse their order as often as a single one (%s)', (platform, body) => {
    const countParses = (length) => {
      const scene = new Scene(body, orderOf('EUR', length), platform).fail();
      const parse = vi.spyOn(Object.getPrototypeOf(fromJson('{}').reader), 'root');
      expect(scene.correct(orderOf('USD', length), others(scene)).reason).toBeUndefined();
      const count = parse.mock.contexts.filter(({ text }) => text.includes('"lines"')).length;
      parse.mockRestore();
      expect(scene.inputs.filter(({ currency }) => currency === 'USD')).toHaveLength(length);
      return count;
    };
    expect(countParses(30)).toBe(countParses(1));
  });

  it('are rejected for a spent budget, and not for outdated copies', () => {
    const sum = 'in.total="=sum(for i in 1..amount return 1)"';
    const scene = new Scene(task(`${LOOP} ${sum}`), OLD, '8.9.0', {
      limits: { expressionTimeoutMs: 1 },
    }).fail();
    expect(scene.reasonOf({ amount: 1e6 }, others(scene))).toEqual({ kind: 'BUDGET_SPENT' });
  });

  it('change nothing if the budget does not suffice for the later items of their loop', () => {
    const loop = 'loop.inputCollection="=[sum(for i in 1..amount return 1), 2]" loop.sequential=true';
    const scene = new Scene(task(loop), OLD, '8.9.0', { limits: { expressionTimeoutMs: 1 } }).fail();
    expect(scene.reasonOf({ amount: 1e6 })).toEqual({ kind: 'BUDGET_SPENT' });
    expect(scene.inputs).toMatchObject([{ amount: 1 }]);
  });

  it('can be thousands', { tags: 'long' }, () => {
    const list = (prefix) => Array.from({ length: 2_000 }, (_, index) => prefix + index);
    const scene = new Scene(task(`${LOOP} ${IBAN}`), payees(...list('old')), '8.9.0').fail();
    expect(scene.correct({}, { ...ibans(...list('new')), ...others(scene) }).reason).toBeUndefined();
    expect(scene.lastValueOf('iban')).toBe('"new1999"');
  });
});

it('asks about a copy whose source was set earlier, and computes it again on request', () => {
  const scene = new Scene(
    inSubProcess(IBAN, task('in.iban="=iban" in.id="=[amount, uuid()]" in.page="=0"')),
  ).fail({ page: 3 });
  expect(scene.correct({}).reason).toBeUndefined();
  const [{ processInstanceKey: scopeKey }] = scene.rows('jobs');
  scene.send('VARIABLE_DOCUMENT', 'UPDATE', -1, { scopeKey, variables: JSON.stringify(NEW) });
  for (const variables of [{}, NEW])
    expect(scene.reasonOf(variables).copies).toContainEqual(
      expect.objectContaining({ name: 'iban', isRefreshable: true }),
    );
  expect(scene.records.at(-1).rejectionReason).toMatch(/^Nothing was changed[^-]*ask to refresh 'iban'$/);
  expect(scene.refusalOf({}, { refresh: ['amount'] })).toContain("'amount' cannot be refreshed");
  expect(scene.retry({}, { refresh: ['iban'] }).inputs).toMatchObject([{ iban: 'new', page: 3 }]);
});

describe.each(['8.3.0', '8.9.0'])('a loop of %s', (platform) => {
  it.each([IBAN, 'in.payee="=payee.iban" in.iban="=payee"'])(
    'gives each failed instance its own item: %s',
    (mappings) => {
      const scene = new Scene(task(`${LOOP} ${mappings}`), OLD, platform).fail();
      expect(scene.retry({}, ibans('x', 'y')).inputs).toMatchObject([{ iban: 'x' }, { iban: 'y' }]);
    },
  );

  it('takes a corrected item, and later items from a corrected list', () => {
    const scene = new Scene(inSubProcess(`${LOOP} loop.sequential=true`, task(IBAN)), OLD, platform);
    expect(scene.fail().retry({}, ibans('x', 'y')).inputs).toMatchObject([{ iban: 'x' }]);
    expect(scene.fail().retry(NEW, { scopeId: 'sub' }).inputs).toMatchObject([{ iban: 'new' }]);
    expect(scene.finish().inputs).toMatchObject([{ iban: 'y' }]);
  });

  it('repeats a failed input mapping with the corrected list', () => {
    const scene = new Scene(task(`${LOOP} in.iban=${ASSERTED}`), payees(null, null), platform);
    const [{ elementInstanceKey: scopeKey }] = scene.rows('incidents');
    expect(scene.refusalOf({}, { localVariables: [{ scopeKey, variables: JSON.stringify(NEW) }] })).toContain(
      "'payee' again. Correct its source instead: 'payees'",
    );
    expect(scene.retry({}, ibans('x', 'y')).inputs).toMatchObject([{ iban: 'x' }, { iban: 'y' }]);
  });
});

describe('a failed completion', () => {
  const OUTPUT = `out.account=${ASSERTED}`;

  it.each([task(OUTPUT), called(OUTPUT)])('takes a corrected result (%#)', (body) => {
    expect(new Scene(body).finish({ payee: {} }).refusalOf(NEW)).toContain('ambiguous');
    expect(new Scene(body, {}).finish({ payee: {} }).retry(NEW).lastValueOf('account')).toBe('"new"');
  });

  it('keeps a result that was set locally', () => {
    const scene = new Scene(task(OUTPUT)).finish({ payee: {} });
    const [{ key, elementInstanceKey: scopeKey }] = scene.rows('incidents');
    scene.send('VARIABLE_DOCUMENT', 'UPDATE', -1, {
      scopeKey,
      updateSemantics: 'LOCAL',
      variables: JSON.stringify(NEW),
    });
    scene.send('INCIDENT', 'RESOLVE', key, {});
    scene.assertNothingIsLeft();
  });

  it('takes a corrected result for the completion condition of its loop', () => {
    new Scene(task(`${LOOP} loop.completionCondition="=done"`))
      .finish({ done: 'yes' })
      .retry({ done: true })
      .assertNothingIsLeft();
  });

  it('names the output that an end listener would read', () => {
    const scene = new Scene(task(`${OUTPUT} listeners=end:check`), {}).finish(OLD).fail();
    expect(scene.refusalOf(NEW)).toContain("'account'");
    expect(scene.retry({ ...NEW, account: 'new' }).inputs).toMatchObject([{ ...NEW, account: 'new' }]);
  });

  it('names the submitted variable that a task listener would read', () => {
    const scene = new Scene(
      'start: startEvent\n t: userTask native=true taskListeners=completing:check\n f: start -> t',
    );
    const [[key]] = scene.state.userTasks.native.entries();
    scene.send('USER_TASK', 'COMPLETE', key, { variables: JSON.stringify(OLD) });
    expect(scene.fail().refusalOf(NEW)).toContain("'payee' as it was submitted");
  });
});

it.each(['8.3.0', '8.9.0'])(
  'does not give a failed item the value of a completed one that has moved (%s)',
  (platform) => {
    const scene = new Scene(task(`${LOOP} ${IBAN}`), payees('paid', 'wrong'), platform).finish().fail();
    expect(scene.refusalOf(payees('right', 'paid'))).toContain('replaces more than one row');
    expect(scene.retry(payees('paid', 'right')).inputs).toMatchObject([{ iban: 'right' }]);
  },
);

describe.each(['8.3.0', '8.9.0'])('the edited rows of a loop of %s', (platform) => {
  const ADA = { name: 'Ada', iban: 'wrong', sum: 10 };
  const BOB = { name: 'Bob', iban: 'DE22', sum: 20 };
  const FIXED = { ...ADA, iban: 'DE11' };
  const paid = (row) => ({ ...row, paid: true });
  /** The first item fails, and the others complete. */
  const failedFirst = (rows) => {
    const scene = new Scene(task(LOOP), { payees: rows }, platform);
    for (const { key } of scene.rows('jobs').slice(1)) scene.send('JOB', 'COMPLETE', key, {});
    return scene.fail();
  };

  it.each([
    ['a moved row has gained a field', [ADA, BOB], [paid(BOB), FIXED]],
    ['a moved row has a number as a string', [ADA, BOB], [{ ...BOB, sum: '20' }, FIXED]],
    ['a new row has displaced the failed one', [ADA, BOB], [{ name: 'Cy' }, FIXED]],
    ['a moved row is a plain value in another spelling', ['wrong', 'de22'], ['DE22', 'DE11']],
    ['all rows gain a field', [ADA, BOB], [paid(FIXED), paid(BOB)]],
  ])('are rejected if %s', (_name, before, after) => {
    expect(failedFirst(before).refusalOf({ payees: after })).toContain('replaces more than one row');
  });

  it.each([
    ['one row is fixed', [ADA, BOB], [FIXED, BOB]],
    ['another row has its fields in another order', [ADA, BOB], [FIXED, { sum: 20, ...BOB }]],
    ['a plain value becomes that of another row', ['EURO', 'EUR'], ['EUR', 'EUR']],
  ])('are accepted if %s', (_name, before, after) => {
    expect(failedFirst(before).retry({ payees: after }).inputs).toMatchObject([{ payee: after[0] }]);
  });

  it('are found if they were moved before the correction, but only by their exact values', () => {
    const moved = (payees) => {
      const scene = failedFirst([ADA, BOB]);
      const [{ processInstanceKey: scopeKey }] = scene.rows('jobs');
      scene.send('VARIABLE_DOCUMENT', 'UPDATE', -1, { scopeKey, variables: JSON.stringify({ payees }) });
      return scene;
    };
    expect(moved([BOB, ADA]).retry({ payees: [BOB, FIXED] }).inputs).toMatchObject([{ payee: FIXED }]);
    expect(moved([paid(ADA)]).reasonOf({ payees: [FIXED] })).toMatchObject({ problem: 'UNMATCHED' });
  });
});

describe('a dropped field', () => {
  const EVE = { payee: { name: 'Eve' } };

  it.each([
    ['a target', task(IBAN), EVE],
    ['a field of a target', task('in.body.iban="=payee.iban" in.body.name="=payee.name"'), EVE],
    ['a computed value', task('in.to="=[upper case(payee.iban)]"'), EVE],
    ['an input that is passed on', inSubProcess(IBAN, task('in.iban="=iban"')), EVE],
    ['an input from a loop item', task(`${LOOP} ${IBAN}`), { payees: [{ name: 'Eve' }, { iban: 'b' }] }],
  ])('is rejected if %s would become null', (_name, body, correction) => {
    expect(new Scene(body).fail().reasonOf(correction)).toMatchObject({
      kind: 'DROPPED_FIELD',
      variable: Object.keys(correction)[0],
    });
  });

  it.each([
    ['null is written', task(IBAN), { payee: { iban: null } }, { iban: null }],
    ['the target is given', task(IBAN), { ...EVE, iban: null }, { iban: null }],
    ['the object is passed whole', task('in.to="=payee"'), EVE, { to: EVE.payee }],
    ['the input was null before', task('in.bic="=payee.bic"'), EVE, { bic: null }],
  ])('is accepted if %s', (_name, body, correction, inputs) => {
    expect(new Scene(body).fail().retry(correction).inputs).toMatchObject([inputs]);
  });
});

describe('a new name that differs from a variable only by case', () => {
  it.each([task(), task(IBAN), inSubProcess(IBAN)])('is rejected (%#)', (body) => {
    expect(new Scene(body).fail().refusalOf({ Payee: NEW.payee })).toContain(
      "'Payee' would be new, but 'pay' sees 'payee'",
    );
  });

  it.each([task('in.to="=Payee"'), task().replace('type=pay', 'type="=Payee"')])(
    'is accepted if an expression misses it (%#)',
    (body) => {
      expect(new Scene(body).fail().retry({ Payee: 'new' }).inputs).toMatchObject([{ Payee: 'new' }]);
    },
  );
});

it('changes nothing more when it is repeated, although a worker’s variable hides a diverged copy', () => {
  const scene = new Scene(inSubProcess('in.x="=x"'), { x: 'copied' }).fail({ x: 'of the worker' });
  const scopeKey = scene.rows('incidents')[0].processInstanceKey;
  scene.send('VARIABLE_DOCUMENT', 'UPDATE', -1, { scopeKey, variables: '{"x":"edited"}' });
  scene.correct({ x: 'corrected' }, { scopeId: 'p' });
  const from = scene.records.length;

  scene.correct({ x: 'corrected' }, { scopeId: 'p' });

  expect(scene.records.slice(from).filter(({ valueType }) => valueType === 'VARIABLE')).toEqual([]);
});
