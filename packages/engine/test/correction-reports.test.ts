// The report on an edit says what keeps an old value, and what a failed step reads (spec 13 §9.7).
import { formatVariablePath } from '@grevy/protocol/variable-path';
import { tableTest } from '@grevy/test-support/cases/quick-and-long';
import { discountDecision } from '@grevy/test-support/models/discount-decision';
import { describe, expect, it } from 'vitest';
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

const at = (element: string) => `start: startEvent\n e: ${element}\n f: start -> e`;
const WAIT = 'wait: serviceTask type=wait';
const WAITING_CHILD = `process child\n begin: startEvent\n ${WAIT}\n g: begin -> wait`;
const CATCH = 'intermediateCatchEvent';
const DATES = ['2030-01-01T00:00:00Z', '2031-01-01T00:00:00Z'];

describe('a running element', () => {
  it.each([
    ['PROPERTY job type', 'endEvent messageThrow=m type="=v"', 'a', 'b'],
    ['PROPERTY priority', 'serviceTask type=t jobPriority="=v"', 1, 2],
    ['PROPERTY priority', 'userTask native=true priority="=v"', 1, 2],
    ['PROPERTY assignee', 'userTask assignee="=v"', 'a', 'b'],
    ['PROPERTY candidate groups', 'userTask native=true candidateGroups="=v"', ['a'], ['b']],
    ['PROPERTY candidate users', 'userTask native=true candidateUsers="=v"', ['a'], ['b']],
    ['PROPERTY due date', 'userTask native=true dueDate="=v"', ...DATES],
    ['PROPERTY follow-up date', 'userTask native=true followUpDate="=v"', ...DATES],
    ['PROPERTY form', 'userTask native=true externalReference="=v"', 'a', 'b'],
    ['PROPERTY called process', 'callActivity calls="=v" propagateAllParentVariables=false', 'child', 'b'],
    ['SUBSCRIPTION message name', 'receiveTask message="=v" correlationKey="=1"', 'a', 'b'],
    ['SUBSCRIPTION correlation key', `${CATCH} onMessage=m correlationKey="=v"`, 1, 2],
    ['SUBSCRIPTION signal name', `${CATCH} signal="=v"`, 'a', 'b'],
    ['SUBSCRIPTION timer', `${CATCH} timeDuration="=v"`, 'P1D', 'P2D'],
  ])('keeps its %s in %s', (kept, element, before, after) => {
    const scene = new Scene(`${at(element)}\n${WAITING_CHILD}`, { v: before, other: 1 });

    expect(scene.edit({ other: 2 }).kept).toEqual([]);
    expect(keptIn(scene.edit({ v: before }))).toEqual([]);
    expect(keptIn(scene.edit({ v: after }))).toEqual([`${kept} e`]);
  });

  it('keeps the elements that an ad-hoc sub-process has activated', () => {
    const scene = new Scene(`${at('adHocSubProcess activeElements="=v" {')}`.replace('{', `{\n ${WAIT}\n}`), {
      v: ['wait'],
    });
    expect(keptIn(scene.edit({ v: [] }))).toEqual(['PROPERTY active elements e']);
  });

  it('keeps a property whose source cannot be refreshed', () => {
    const scene = new Scene(at(`serviceTask type="=account" ${IBAN}`));
    scene.edit({ account: 'own' }, { scopeKey: scene.keyOf('e') });
    expect(keptIn(scene.edit(NEW, { refreshesCopies: true, isForced: true }))).toEqual([
      'COPY account e',
      'PROPERTY job type e',
    ]);
  });

  it('keeps the local variable that its worker has got, even if copies are not refreshed', () => {
    const scene = new Scene(task('in.page="=1"'));
    scene.send('JOB_BATCH', 'ACTIVATE', -1, {
      type: 'pay',
      worker: 'w',
      timeout: 1_000,
      maxJobsToActivate: 1,
    });
    expect(keptIn(scene.edit({ page: 2 }, { scopeKey: scene.keyOf('pay') }))).toEqual(['JOB page pay']);
  });

  it('keeps no correlation key once the variable has the subscribed value again', () => {
    const scene = new Scene(at('receiveTask message=m correlationKey="=v"'), { v: 'a' });
    scene.edit({ v: 'b' });
    expect(keptIn(scene.edit({ v: 'a' }))).toEqual([]);
  });

  it('keeps nothing that it has not evaluated yet', () => {
    const scene = new Scene(at('receiveTask message=m correlationKey="=v" listeners=start:l'), { v: 'a' });
    expect(scene.edit({ v: 'b' }).kept).toEqual([]);
    expect(
      new Scene(at('serviceTask type="=v" listeners=start:l'), { v: 'a' }).edit({ v: 'b' }).kept,
    ).toEqual([]);
  });

  it.each([
    [false, 'COPY account pay'],
    [true, 'JOB account pay'],
  ])('is named once for a copy that a worker has got (refreshed: %s)', (refreshesCopies, kept) => {
    const scene = new Scene(task(IBAN));
    scene.send('JOB_BATCH', 'ACTIVATE', -1, {
      type: 'pay',
      worker: 'w',
      timeout: 1_000,
      maxJobsToActivate: 1,
    });
    expect(keptIn(scene.edit(NEW, { refreshesCopies }))).toEqual([kept]);
  });

  it('shares an entry with the other instances of its element', () => {
    const scene = new Scene(task(`${LOOP} in.isDear="=item.price > limit"`), { ...CASE, limit: 5 });
    const [first] = scene.rows('jobs').map(({ elementInstanceKey }) => elementInstanceKey);

    expect(scene.edit({ limit: 15 })).toMatchObject({
      kept: [
        {
          kind: 'COPY',
          name: 'isDear',
          count: 2,
          changedCount: 1,
          changedScopeKey: first,
          isRefreshable: true,
        },
      ],
      hasMoreKept: false,
    });
  });
});

describe('a finished step', () => {
  const script = (expression: string, result = 'r') => `scriptTask script="=${expression}" result=${result}`;
  const ended = (id: string) => `\nprocess ${id}\n only: startEvent`;

  it.each([
    ['a script that reads another field', script('customer.name'), []],
    ['a script behind a mapping', `${script('account')} ${IBAN}`, ['r']],
    ['the outputs of a script, and not its result', `${script('customer.iban')} out.o="=r"`, ['o']],
    ['only the outputs that read the value', `${script('1')} out.o="=customer.iban" out.n="=r"`, ['o']],
    [
      'the collection of a loop',
      `${script('customer.iban', 'one')} ${LOOP} loop.outputCollection=r loop.outputElement="=one"`,
      ['r'],
    ],
    ['the copies that a called process returns', `callActivity calls=c ${IBAN} in.n="=1"`, ['account']],
    [
      'no copy that a called process keeps',
      `callActivity calls=c ${IBAN} propagateAllChildVariables=false`,
      [],
    ],
  ])('is named with %s', (_, element, names) => {
    const scene = new Scene(`${at(element)}\n ${WAIT}\n g: e -> wait${ended('c')}`);
    expect(keptIn(scene.edit(NEW))).toEqual(names.map((name) => `RESULT ${name} e`));
  });

  it('is named if it has read another result, in whatever order the model has them', () => {
    const scene = new Scene(`second: ${script('r', 'total')}\n later: ${script('total', 'unset')}
      ${at(script('customer.iban'))}\n ${WAIT}\n g: e -> second\n h: second -> wait\n i: wait -> later`);
    expect(keptIn(scene.edit(NEW))).toEqual(['RESULT r e', 'RESULT total second']);
  });

  it('is named if its sub-process has got the value', () => {
    const scene = new Scene(`${inSubProcess(IBAN, at(script('account')))}\n ${WAIT}\n h: sub -> wait`);
    expect(keptIn(scene.edit(NEW))).toEqual(['RESULT r e']);
  });
});

describe('the result of a decision', () => {
  const file = (text: string, encoding: BufferEncoding = 'utf8') => ({
    resourceName: 'd.dmn',
    resource: Buffer.from(text, encoding),
  });
  const DECISION = discountDecision('d');
  const withComment = (text: string) => file(`${DECISION}<!-- ${text} -->`);
  const decided = (files: object[], decision = 'd') => {
    const scene = new Scene(
      `${task()}\n e: businessRuleTask decision=${decision} result=rate\n ${WAIT}\n g: pay -> e\n h: e -> wait`,
      { total: 5, coupon: 'A', größe: 1 },
    );
    for (const each of files) expect(scene.deploy([each]).kind).toBe('accepted');
    return scene.finish();
  };
  const NAMED = ['RESULT rate e'];

  tableTest([
    ['an older version has the name', () => decided([withComment('coupon'), file(DECISION)])],
    ['an expression has chosen the decision', () => decided([file(DECISION)], `'="d"'`)],
    [
      'its files are too large to be searched',
      () => decided(['a', 'b', 'c'].map((letter) => withComment(letter.repeat(1_400_000)))),
    ],
  ])('may come from a variable if %s', (_, scene) => {
    expect(keptIn(scene().edit({ coupon: 'B' }))).toEqual(NAMED);
  });

  it('may come from a variable whose name a file could spell in several ways', { tags: 'long' }, () => {
    expect(keptIn(decided([file(DECISION)]).edit({ '`größe`': 2 }))).toEqual(NAMED);
  });

  tableTest([[1], [2]])('may come from any variable once %i of two versions are deleted', (count) => {
    const scene = decided([withComment('first'), withComment('second')]);
    expect(keptIn(scene.edit({ coupon: 'B' }))).toEqual([]);
    for (const [resourceKey] of [...scene.state.decisionRequirements.entries()].slice(0, count))
      scene.send('RESOURCE_DELETION', 'DELETE', -1, { resourceKey });
    expect(keptIn(scene.edit({ coupon: 'C' }))).toEqual(NAMED);
  });
});

describe('a running loop', () => {
  const OUTPUT = 'loop.outputCollection=paid loop.outputElement="=1"';
  const ofLoop = (report) => keptIn(report).filter((kept) => !kept.startsWith('COPY'));
  const MORE = { items: [...CASE.items, { price: 30 }] };

  it.each([
    ['a row that it has finished', LOOP, { 'items[1].price': 1 }, ['LOOP items pay', 'RESULT paid pay']],
    ['a row that is running', LOOP, { 'items[2].price': 1 }, []],
    ['a row that it has not reached', `${LOOP} loop.sequential=true`, { 'items[3].price': 1 }, []],
    ['an input of all items', `${LOOP} ${IBAN}`, NEW, ['RESULT paid pay']],
  ])('reports an edit of %s', (_, attributes, edits, kept) => {
    const scene = new Scene(task(`${attributes} ${OUTPUT}`), { ...CASE, ...MORE }).finish();
    expect(ofLoop(scene.edit(edits, { refreshesCopies: true }))).toEqual(kept);
  });

  tableTest([
    ['a row that it has not reached', { 'items[3]': UNSET }],
    ['the running row', { 'items[2]': UNSET }],
    ['the whole list', { items: UNSET }],
  ])('that reads its list at each step reports the forced removal of %s', (_, edits) => {
    const scene = new Scene(task(`${LOOP} loop.sequential=true`), MORE, '8.3.0').finish();
    expect(scene.edit(edits, { isForced: true }).kept.filter(({ kind }) => kind === 'LOOP')).toMatchObject([
      { name: 'items', isUncertain: true },
    ]);
  });

  it('keeps nothing if it has not read its list, or if its list is no longer read there', () => {
    expect(new Scene(task(LOOP), { items: 1 }).correct({ items: [1] }).kept).toEqual([]);
    const scene = new Scene(task('loop.inputCollection="=order.items"'), { order: MORE });
    expect(scene.edit({ 'order.id': 1 }).kept).toEqual([]);
  });

  it('keeps the results that a step inside its items has computed', () => {
    const scene = new Scene(inSubProcess(`${LOOP} ${OUTPUT}`, task(IBAN))).finish();
    expect(ofLoop(scene.edit(NEW))).toEqual(['RESULT paid sub']);
  });

  it('has no results before an item has finished', () => {
    expect(ofLoop(new Scene(task(`${LOOP} ${IBAN} ${OUTPUT}`)).edit(NEW))).toEqual([]);
  });

  it.each([
    ['8.9.0', [{ kind: 'LOOP', name: 'items', isRefreshable: true }]],
    ['8.3.0', []],
  ])('of %s keeps its later items only if it has stored its list', (platform, kept) => {
    const scene = new Scene(task(`${PRICE} loop.sequential=true`), CASE, platform);
    expect(scene.edit({ 'items[2].price': 1 }).kept).toMatchObject(kept);
  });
});

describe('a failed step offers', () => {
  it.each([
    ['its job type', 'serviceTask type="=v.x"'],
    ['its retries', 'serviceTask type=t retries="=v.x"'],
    ['its correlation key', 'receiveTask message=m correlationKey="=v.x"'],
    ['its script', 'scriptTask script="=assert(1, v.x)" result=r'],
    ['its list', 'task loop.inputCollection="=v.x"'],
    ['its completion condition', 'task loop.inputCollection="=[1]" loop.completionCondition="=v.x"'],
    ['the name of its signal', 'intermediateThrowEvent signal="=v.x"'],
    ['its error code', 'endEvent error="=v.x"'],
    ['its escalation code', 'endEvent escalation="=v.x"'],
    ['its output mappings', 'intermediateThrowEvent out.o="=assert(1, v.x)"'],
  ])('the fields of %s', (_, element) => {
    expect(fieldsIn(new Scene(at(element), { v: {}, other: 1 }).correct({}))).toEqual(['p v.x']);
  });

  tableTest([
    ['its form', 'userTask native=true formId="=v.x"'],
    ['its active elements', `adHocSubProcess activeElements="=v.x" {\n ${WAIT}\n}`],
    ['the key of the message that it sends', 'sendTask message=m publishes="=v.x"'],
    ['the key of the message that it throws', 'intermediateThrowEvent messageThrow=m publishes="=v.x"'],
    ['a filter that reads a variable', 'task loop.inputCollection="=[1][v.x > price][1]"'],
  ])('the fields of %s', (_, element) => {
    expect(fieldsIn(new Scene(at(element), { v: {}, other: 1 }).correct({}))).toEqual(['p v.x']);
  });

  tableTest([
    [
      'all variables to a decision, and the source of its ID',
      'businessRuleTask decision="=v.x" result=r',
      ['p v.x', 'p v', 'p other'],
    ],
    [
      'all variables if only a cluster variable is read',
      'serviceTask type="=camunda.vars.env.type"',
      ['p v', 'p other'],
    ],
    [
      'all variables if only a cluster variable is mapped',
      'serviceTask type=t in.rate="=camunda.vars.env.rate"',
      ['p v', 'p other'],
    ],
    ['all variables to an error that nothing catches', 'endEvent error=LOST', ['p v', 'p other']],
    ['a variable that a filter reads', 'serviceTask type=t in.x="=[1][item > other]"', ['p other']],
    [
      'the whole list if its rows are not the items',
      'serviceTask type=t loop.inputCollection="=[v]" loop.inputElement=item in.x="=item.x"',
      ['p v'],
    ],
  ])('%s', (_, element, fields) => {
    expect(fieldsIn(new Scene(at(element), { v: {}, other: 1 }).fail().correct({}))).toEqual(fields);
  });

  const ALL = ['p customer', 'p items', 'p coupon'];

  it.each([
    ['all variables to a worker without mappings', task(), ALL],
    ['all variables to a worker with constant mappings', task('in.n="=1"'), ALL],
    [
      'no field of a job type that was evaluated',
      task(IBAN).replace('type=pay', 'type="=coupon"'),
      ['p customer.iban'],
    ],
    ['no field of an output mapping that has not run', task(`${IBAN} out.o="=coupon"`), ['p customer.iban']],
    [
      'the source of an input that another one reads',
      task(`${IBAN} in.again="=account"`),
      ['p customer.iban', 'p customer.iban'],
    ],
    [
      'the sources of a computed value',
      task('in.text="=coupon + customer.name"'),
      ['p coupon', 'p customer.name'],
    ],
    ['no name of a filter that is no variable', task('in.dear="=items[price > 10]"'), ['p items']],
    ['no loop counter', task(`${LOOP} in.n="=loopCounter" in.price="=item.price"`), ['p items[2].price']],
    [
      'a field behind a sub-process',
      inSubProcess('in.to="=customer"', task('in.a="=to.iban"')),
      ['p customer.iban'],
    ],
    ['no cluster variable', task(`${IBAN} in.rate="=camunda.vars.env.rate"`), ['p customer.iban']],
    ['a missing field in the caller', called('', task('in.bic="=customer.bic"')), ['p customer.bic']],
    [
      'nothing of a caller that passes nothing',
      called('propagateAllParentVariables=false', task(IBAN)),
      ['child customer.iban'],
    ],
  ])('%s', (_, body, fields) => {
    expect(fieldsIn(new Scene(body).fail().correct({})).toSorted()).toEqual(fields.toSorted());
  });

  it.each([
    [{ customer: { name: 'Ann', iban: 'own' } }, ['p customer.name', 'child customer.iban']],
    [{ customer: 'Ann' }, ['child customer']],
    [{ customer: CASE.customer }, ['p customer']],
  ])('each part where it was last written, after a called process has set %j', (result, fields) => {
    const inner = `${task()}\n next: serviceTask type=next in.to="=customer"\n h: pay -> next`;
    expect(fieldsIn(new Scene(called('', inner)).finish(result).fail().correct({}))).toEqual(fields);
  });

  tableTest([
    ['items', { items: [{ price: 10 }, { price: 1 }] }, ['p items[1]', 'child items[2].price']],
    ['items', { items: [{ price: 10 }] }, ['child items']],
    ['coupon', { coupon: ['A'] }, ['child coupon']],
    ['coupon', { coupon: { code: 'A' } }, ['child coupon']],
    ['extra', { extra: 1 }, ['child extra']],
    ['items.price', {}, ['p items.price']],
    ['items.price', { items: [] }, ['child items.price']],
    ['customer.iban', { customer: { name: 'Ann' } }, ['child customer.iban']],
    ['customer.bic', { customer: { name: 'Bo' } }, ['p customer.bic']],
    ['coupon.code', { coupon: {} }, ['child coupon.code']],
  ])('the origin of %s after a called process has set %j', (source, result, fields) => {
    const inner = `${task()}\n next: serviceTask type=next in.to="=${source}"\n h: pay -> next`;
    expect(fieldsIn(new Scene(called('', inner)).finish(result).fail().correct({}))).toEqual(fields);
  });

  const copiesIn = ({ steps: [{ copies }], variables }) =>
    copies.map(({ variable }) => `${variables[variable].elementId} ${variables[variable].name}`);

  it('its copies from the inside out, without those that are hidden', () => {
    const scene = new Scene(inSubProcess(`${IBAN} in.code="=coupon"`, task(IBAN))).fail({ page: 2 });
    expect(copiesIn(scene.correct({}))).toEqual(['pay account', 'pay page', 'sub code']);
  });

  it('no copy that its activation computes again', () => {
    expect(copiesIn(new Scene(at(`serviceTask type="=missing" ${IBAN}`)).correct({}))).toEqual([]);
  });
});

it('shows each input of a step before and after the edit', () => {
  const scene = new Scene(task(`${IBAN} in.code="=coupon"`)).fail();

  const { steps, variables, edits, hasMoreSteps } = scene.correct(NEW);

  const shown = ({ variable, path }) => {
    const { name, before, after } = variables[variable];
    return [formatVariablePath([name, ...path]), before, after];
  };
  const edited = ['customer.iban', JSON.stringify(CASE.customer), '{"name":"Ann","iban":"new"}'];
  expect([steps, hasMoreSteps]).toMatchObject([
    [{ elementId: 'pay', jobType: 'pay', isIncomplete: false }],
    false,
  ]);
  expect(steps[0].inputs.map(shown)).toEqual(
    expect.arrayContaining([['account', '"old"', '"new"'], ['code', '"A"', undefined], edited]),
  );
  expect(edits.map(({ edit, part }) => [edit, ...shown(part)])).toEqual([[0, ...edited]]);
  expect(variables.map(({ name }) => name)).toEqual(['customer', 'account', 'code', 'coupon']);
});

it('leaves out a variable for which the report has no capacity, and says so', () => {
  const variables = { long: 'x'.repeat(30_000), short: 1 };
  const scene = new Scene(task(), variables, '8.9.0', { limits: { maxBatchBytes: 100_000 } }).fail();

  const report = scene.correct({});

  expect([fieldsIn(report), report.steps[0].isIncomplete]).toEqual([['p short'], true]);
});

it('does not list a copy that was outdated before an edit of another variable', () => {
  const scene = new Scene(task(IBAN));
  expect(keptIn(scene.edit(NEW))).toEqual(['COPY account pay']);
  expect(scene.edit({ coupon: 'B' }).kept).toEqual([]);
});

tableTest([
  [50, false],
  [51, true],
  [60, true],
])('names at most 50 of %i lost fields', (length, hasMoreLostFields) => {
  const names = Array.from({ length }, (_, index) => `f${index}`);
  const scene = new Scene(task(), { order: { lines: [Object.fromEntries(names.map((name) => [name, 1]))] } });
  expect(scene.edit({ 'order.lines[1]': {} }).changes).toMatchObject([
    { lostFields: names.slice(0, 50).map((name) => ({ path: ['lines', name] })), hasMoreLostFields },
  ]);
});

it('names no lost fields for a list that is replaced by another kind of value', () => {
  expect(new Scene(task()).edit({ items: 1 }).changes).toMatchObject([{ kind: 'REPLACED', lostFields: [] }]);
});

it('reports a copy as outdated for a value that it passes on, but not for a generated ID', () => {
  const scene = new Scene(task('in.body="={id: coupon + uuid(), to: customer.iban}"')).fail();
  expect(keptIn(scene.correct({ items: [] }))).toEqual([]);
  scene.edit({ 'customer.iban': 'new' });
  expect(keptIn(scene.correct({ items: [1] }))).toEqual(['COPY body pay']);
});

describe('a result that no finished step can have computed from the old value', () => {
  const SEQUENCE = `${LOOP} loop.sequential=true`;
  const SCRIPT = 'later: scriptTask script="=customer.iban" result=coupon\n g: pay -> later';
  const resultsIn = (report) => keptIn(report).filter((each) => each.startsWith('RESULT'));

  it.each([
    ['the failed step', task(`${IBAN} out.coupon="=reply"`)],
    ['a step in a running sub-process', inSubProcess('', `${task()}\n ${SCRIPT.replace('g:', 'h:')}`)],
    ['a later step', `${task()}\n ${SCRIPT}`],
  ])('is not reported for %s', (_, model) => {
    expect(resultsIn(new Scene(model).fail().correct(NEW))).toEqual([]);
  });

  it('is reported if a cycle leads through the later step', () => {
    const scene = new Scene(`${task()}\n ${SCRIPT}\n back: later -> pay`).finish().fail();
    expect(resultsIn(scene.correct(NEW))).toEqual(['RESULT coupon later']);
  });

  it('is reported for a loop only if a row that it has finished is edited', () => {
    const scene = new Scene(task(`${SEQUENCE} in.price="=item.price" out.coupon="=reply"`)).finish().fail();
    expect(resultsIn(scene.correct({ 'items[2].price': 5 }))).toEqual([]);
    expect(resultsIn(scene.correct({ 'items[1].price': 5 }))).toEqual(['RESULT coupon pay']);
  });
});
