// What a release breaks for an instance of a running version (docs/guides/rollouts.md).
import { tableTest } from '@grevy/test-support/cases/quick-and-long';
import { describe, expect, it } from 'vitest';
import { BreakingChanges, Release } from '../../src/data-flow/index.js';
import {
  dataOfSources,
  decisionWith,
  formWith,
  instanceAt,
  processWith,
  script,
  sourceOf,
} from '../written-models.js';

const WAIT = 'wait: userTask native=true';
const REVIEW = 'review: userTask native=true formId=f';
const RATE = 'rate: businessRuleTask decision=d result=level';
const CALL = 'call: callActivity calls=c';
const WORK = 'work: serviceTask type=work';
const KEEP = 'Keep what this version relies on, or migrate the instances.';

/**
 * The release replaces the links of the running version, which is the first deployed model.
 * @returns a function from an instance to its findings
 */
function releasing(deployed, released, declared = {}, isOwn = true) {
  const contract = { processes: { p: {} }, userTasks: { wait: {}, work: {} }, ...declared };
  const [old, next] = [
    deployed.map((each) => sourceOf(each, 'old/')),
    released.map((each) => sourceOf(each)),
  ];
  const linked = old.map(
    (source, at) => (at && next.find(({ file }) => source.file === `old/${file}`)) || source,
  );
  const before = dataOfSources(old, contract);
  const after = linked.some((source) => next.includes(source)) ? dataOfSources(linked, contract) : before;
  const version = { process: old[0].processes[0], before, after, isOwn: () => isOwn, unfollowed: [] };
  const changes = new BreakingChanges(new Release(dataOfSources(next, contract)), version);
  return (elementIds, state?) =>
    changes
      .of(instanceAt(elementIds, state), [])
      .map(({ kind, by, message }) => `${kind === 'unchecked' ? '? ' : ''}${by.element.id}: ${message}`)
      .join('\n');
}

describe('a changed value', () => {
  const route = (...options) => formWith(`radio route ${options.join(' ')}`);
  const gone = (options) =>
    `sum: With the new form 'f': 'route' is compared with "post", but can only be ${options}. ${KEEP}`;

  tableTest([
    ['is renamed', 'route = "post"', ['letter', 'mail'], gone('"letter" or "mail"')],
    ['is removed', 'route = "post"', ['mail'], ''],
    ['is replaced by one that is tested too', 'route in ("post", "letter")', ['letter', 'mail'], ''],
  ])('breaks the test for an option that %s', (_, feel, options, expected) => {
    const running = processWith('p', WAIT, REVIEW, script('sum', feel));
    const at = releasing([running, route('post', 'mail')], [route(...options)]);
    expect([at('wait'), at('review'), at('sum')]).toEqual([expected, '', '']);
  });

  tableTest([
    [
      'route = "letter"',
      `sum: With the new contract: 'route' is compared with "post", but can only be "letter" or "mail". ${KEEP}`,
    ],
    ['route = "post"', ''],
    ['true', ''],
  ])('of a worker breaks an old test only if the new version has adapted, here to %s', (feel, expected) => {
    const testing = (text) => processWith('p', WAIT, WORK, script('sum', text));
    const jobs = { work: { returns: { route: 'letter|mail' } } };
    expect(releasing([testing('route = "post"')], [testing(feel)], { jobs })('wait')).toBe(expected);
  });

  tableTest([
    ['in.a="=[fee * 2, other]"', "'fee' is a string"],
    ['in.a="=[order.tip * 2, other]"', "'tip' is a string"],
    ['in.a="=[order.lines[1].price * 2, other]"', "'price' is a string"],
    ['in.a="=[order.gone, other]"', "'order' has no field 'gone'"],
    ['in.a="=trim(fee) * 2" in.b="=other"', 'The value is a string'],
  ])('in %s concerns only the instances before its own writer', (inputs, problem) => {
    const steps = [WORK, 'later: serviceTask type=later'];
    const order = { tip: 'string', lines: [{ price: 'string' }] };
    const jobs = { work: { returns: { fee: 'string', order } }, later: { returns: { other: 'number' } } };
    const running = processWith('p', ...steps, `${WAIT} ${inputs}`);
    const at = releasing([running], [processWith('p', ...steps)], { jobs });
    expect([at('work'), at('later', { variables: ['fee', 'order'] })]).toEqual([
      expect.stringContaining(`wait: With the new contract: ${problem}`),
      '',
    ]);
  });

  it('is not blamed for a mistake that the running version has by itself', () => {
    const using = (feel) => processWith('p', WAIT, script('a', 'true'), script('sum', feel));
    expect(releasing([using('a * 2')], [using('a')])('wait')).toBe('');
  });

  it('is followed through the scripts and mappings that pass it on', () => {
    const steps = [
      WAIT,
      `${REVIEW} out.copy="=days"`,
      WORK,
      script('again', 'copy'),
      script('sum', 'again * 2'),
    ];
    const deployed = [processWith('p', ...steps), formWith('number days')];
    const at = releasing(deployed, [formWith('textfield days')], { jobs: { work: {} } });
    expect([at('wait'), at('review'), at('work')]).toEqual([
      `sum: With the new form 'f': 'again' is a string, but '*' needs a number here. ${KEEP}`,
      '',
      '',
    ]);
  });

  it('in the variables of an error breaks the instances that can still get the error', () => {
    const mapping = (feel) =>
      processWith('p', WORK, WAIT, `+failed: boundaryEvent attachedTo=work error=LOST out.x="=${feel}"`);
    const jobs = { work: { throws: { LOST: { days: 'string' } } } };
    const at = releasing([mapping('days * 2')], [mapping('days')], { jobs });
    expect([at('work'), at('wait')]).toEqual([
      `failed: With the new contract: 'days' is a string, but '*' needs a number here. ${KEEP}`,
      '',
    ]);
  });

  it('of an input breaks an old mapping while its job is open or ahead', () => {
    const passing = (feel) => processWith('p', WAIT, `${WORK} in.days='=${feel}'`, 'last: task');
    const at = releasing([passing('"1"')], [passing('1')], { jobs: { work: { reads: { days: 'number' } } } });
    const finding = `work: With the new contract: The job type 'work' needs 'days' as a number, but gets a string. ${KEEP}`;
    const tokens = [{ elementId: 'work', locals: [{ name: 'days', elementId: 'work' }] }];
    expect([at('wait'), at('work', { tokens }), at('last')]).toEqual([finding, finding, '']);
  });

  it('breaks a gateway that has no flow for a new option', () => {
    const gateway = ['g: exclusiveGateway', '+a: task', '+b: task'];
    const flows = ['+x: g -> a if "=route = "post""', '+y: g -> b if "=route = "mail""'];
    const running = processWith('p', WAIT, REVIEW, ...gateway, ...flows);
    const at = releasing([running, route('post', 'mail')], [route('post', 'mail', 'fax')]);
    expect([at('wait'), at('review')]).toEqual([
      `g: With the new form 'f': 'route' can be "fax", but this gateway has no flow for that and no default flow. ${KEEP}`,
      '',
    ]);
  });

  it('breaks a new decision that needs another type, also behind the writer', () => {
    const running = processWith('p', script('days', '"1"'), WAIT, RATE, 'last: task');
    const at = releasing([running, decisionWith('days', ['-', '1'])], [decisionWith('days * 2', ['-', '1'])]);
    expect([at('wait', { variables: ['days'] }), at('last')]).toEqual([
      `rate: With the new decision 'd': 'days' is a string, but '*' needs a number here. ${KEEP}`,
      '',
    ]);
  });

  tableTest([
    [
      'to.town',
      "sum: The new form 'f' no longer writes the field 'city', which this element reads. Keep the name, give the new form 'f' another ID, or migrate the instances.",
    ],
    ['to.city', ''],
  ])(
    'misses a dropped field of an open object, unless the new version reads it too: %s',
    (feel, expected) => {
      const reading = (text) => processWith('p', WAIT, REVIEW, script('sum', text));
      const at = releasing(
        [reading('to.city'), formWith('textfield to.city')],
        [reading(feel), formWith('textfield to.town')],
        { processes: { p: { to: 'object' } } },
      );
      expect(['wait', 'review', 'sum'].map((id) => at(id, { variables: ['to'] }))).toEqual([
        expected,
        '',
        '',
      ]);
    },
  );
});

describe.each([
  ['start', { processes: {} }, []],
  ['worker', {}, ['first: serviceTask type=first']],
])('an optional form field behind an undeclared %s', (_, contract, earlier) => {
  const running = (feel) => processWith('p', ...earlier, WAIT, REVIEW, script('sum', feel));
  const ROUTE = 'radio route post mail';

  tableTest([
    ['route = "post"', ROUTE, 'radio route letter mail', 'can only be "letter" or "mail"'],
    ['days * 2', 'number days', 'textfield days', "'days' is a string, but '*' needs a number"],
  ])('breaks %s if %s becomes %s', (feel, old, next, problem) => {
    const at = releasing([running(feel), formWith(old)], [formWith(next)], contract);
    expect([at('wait'), at('review'), at('sum')]).toEqual([expect.stringContaining(problem), '', '']);
  });

  it('may get a further option beside a value that only programs send', { tags: 'long' }, () => {
    const deployed = [running('route in ("post", "fax")'), formWith(ROUTE)];
    expect(releasing(deployed, [formWith(`${ROUTE} bike`)], contract)('wait')).toBe('');
  });

  it('does not decide the type on a path that skips its task', { tags: 'long' }, () => {
    const skip = ['fork: exclusiveGateway default=to_review', '+aside: fork -> rate if "=true"'];
    const process = processWith('p', ...earlier, WAIT, ...skip, REVIEW, RATE);
    const rules = (test) => decisionWith('route', [test, '1'], ['-', '2']);
    const at = releasing([process, formWith(ROUTE), rules('"post"')], [rules('"post", 1')], contract);
    expect(at('wait')).toBe('');
  });
});

describe('a value that an old form has written', () => {
  const [OLD, NEW] = ['post', 'letter'].map((option) =>
    formWith({
      type: 'radio',
      key: 'route',
      values: [{ value: option }, { value: 'mail' }],
      validate: { required: true },
    }),
  );
  const outdated = `needs 'route' to be "letter" or "mail", but it can be "post". Accept the old value too.`;
  const state = { variables: ['route'] };

  tableTest([
    ['"post"', '"letter"', `rate: The new decision 'd' ${outdated}`],
    ['"post"', '"letter", "post"', ''],
    ['"mail"', '"mail"', ''],
  ])('meets a decision whose test %s has become %s', (old, next, expected) => {
    const rules = (test) => decisionWith('route', [test, '1'], ['-', '2']);
    const running = processWith('p', 'first: task', REVIEW, WAIT, RATE);
    const at = releasing([running, OLD, rules(old)], [NEW, rules(next)]);
    expect([at('wait', state), at('first')]).toEqual([expected, '']);
  });

  tableTest([
    ['letter|mail', `work: The job type 'work' ${outdated}`],
    ['letter|mail|post', ''],
  ])('meets a worker that accepts %s', (route, expected) => {
    const running = processWith('p', REVIEW, WAIT, WORK);
    const at = releasing([running, OLD], [NEW], { jobs: { work: { reads: { route } } } });
    expect(at('wait', state)).toBe(expected);
  });

  it('meets a decision that needs its new type', () => {
    const deployed = [processWith('p', REVIEW, WAIT, RATE), OLD, decisionWith('route', ['-', '1'])];
    const at = releasing(deployed, [formWith('number route'), decisionWith('route * 2', ['-', '1'])]);
    expect(at('wait', state)).toBe(
      "rate: The new decision 'd' needs 'route' as a number, but gets a string. Accept the old value too.",
    );
  });
});

describe('a new input of a worker', () => {
  const LACKS =
    "work: The job type 'work' needs 'tax', which the instances lack. Make it optional, or set it in the instances first.";
  const jobs = { work: { reads: { tax: 'number' } }, other: {} };
  const running = (...steps) => releasing([processWith('p', ...steps)], [], { jobs });
  const open = (type) => ({ jobs: [{ type, elementId: 'work' }] });

  it('is missed by the instances before its job and at it, unless they have the variable', () => {
    const at = running(WAIT, WORK, 'last: task');
    const present = { variables: ['tax'] };
    expect([at('wait'), at('work', open('work')), at('work', open('other'))]).toEqual([LACKS, LACKS, LACKS]);
    expect([at('last'), at('wait', present), at('work', { jobs: [] })]).toEqual(['', '', '']);
  });

  tableTest([
    ['listeners=start:work,start:other', 'work', LACKS],
    ['listeners=start:work,start:other', 'other', ''],
    ['listeners=start:other,start:work', 'other', LACKS],
    ['listeners=end:work,end:other', 'other', ''],
    ['listeners=end:other,end:work', 'other', LACKS],
    ['taskListeners=creating:work', 'work', LACKS],
    ['taskListeners=creating:work', 'other', ''],
    ['taskListeners=completing:work', 'other', LACKS],
  ])('concerns a task with %s whose open job is %s: %s', (listeners, type, expected) => {
    expect(running(`work: userTask native=true ${listeners}`)('work', open(type))).toBe(expected);
  });

  it('is unchecked behind a worker that the contract lacks', () => {
    const at = releasing(
      [processWith('p', 'first: serviceTask type=unknown', WAIT, WORK)],
      [],
      { jobs },
      false,
    );
    expect([at('first'), at('wait')]).toEqual([
      "? work: The job type 'work' needs 'tax', which the instances lack so far. If a program still sends it, declare that in the contract.",
      LACKS,
    ]);
  });

  tableTest([
    ['first', ''],
    ['call', ''],
    ['wait', LACKS],
  ])('may come from a called process that an instance at %s has yet to finish', (elementId, expected) => {
    const deployed = [
      processWith('p', 'first: task', CALL, WAIT, WORK),
      processWith('c', script('tax', '1')),
    ];
    expect(releasing(deployed, [], { jobs })(elementId)).toBe(expected);
  });

  it('may be omitted by a worker that declares it as optional', () => {
    const deployed = [processWith('p', WAIT, 'first: serviceTask type=first', WORK)];
    const returning = (returns) => releasing(deployed, [], { jobs: { ...jobs, first: { returns } } })('wait');
    expect([returning({ 'tax?': 'number' }), returning({ tax: 'number' })]).toEqual([LACKS, '']);
  });

  it('concerns a compensation handler only if its activity has been completed or is ahead', () => {
    const at = running(
      'fork: exclusiveGateway default=to_book',
      'book: task',
      WAIT,
      'undo: intermediateThrowEvent compensate=*',
      '+other: task',
      '+aside: fork -> other if "=true"',
      '+b: boundaryEvent attachedTo=book compensatedBy=work',
      `+${WORK} forCompensation=true`,
    );
    expect([at('book'), at('wait'), at('other')]).toEqual([LACKS, LACKS, '']);
  });

  const stored = (problem) =>
    `work: The job type 'work' needs ${problem}. Accept the old value too, or correct it in the instances first.`;

  tableTest([
    [{ to: 'object', 'to.zip': 'number' }, ''],
    [{ to: 'unknown' }, ''],
    [{ to: 'object' }, stored("'to.zip', which the instances lack")],
    [{ to: 'object', 'to.zip': 'string' }, stored("'to.zip' as a number, but the instances have a string")],
    [{ to: 'null' }, stored("'to' as an object, but the instances have null")],
  ])('is compared with the stored types %j', (types, expected) => {
    const reads = { to: { zip: 'number', 'city?': 'string' } };
    const at = releasing([processWith('p', WAIT, WORK)], [], { jobs: { work: { reads } } });
    const values = Object.entries(types).map(([path, type]) => ({ path: path.split('.'), type }));
    expect(at('wait', { variables: ['to'], values })).toBe(expected);
  });
});

describe('a partner that the release has given up', () => {
  const lost = (id, name, partner) =>
    `${id}: The application no longer has the ${name}. Keep its ${partner} and its entry in the contract, or migrate the instances.`;
  const CATCH = 'catch: intermediateCatchEvent signal=go';
  const THROW = 'throw: intermediateThrowEvent signal=go';
  const NO_SENDER = lost('catch', "signal 'go'", 'sender');

  tableTest([
    [[WORK], lost('work', "job type 'work'", 'worker')],
    [[CATCH], NO_SENDER],
    [[THROW], lost('throw', "signal 'go'", 'receiver')],
    [[THROW, CATCH], ''],
    [[CATCH, 'stop: endEvent signal=stop'], `${NO_SENDER}\n${lost('stop', "signal 'stop'", 'receiver')}`],
    [['send: sendTask type=work message=m'], lost('send', "job type 'work'", 'worker')],
    [['old: userTask'], ''],
    [['rest: serviceTask type=io.camunda:http-json:1'], ''],
    [['hook: receiveTask message=m correlationKey="=1" property.inbound.type=io.camunda:webhook:1'], ''],
  ])('is missed by an instance before %j', (steps, expected) => {
    expect(releasing([processWith('p', WAIT, ...steps)], [processWith('p')])('wait')).toBe(expected);
  });

  it('is kept by another model of the release, and is no concern of another application', () => {
    const deployed = [processWith('p', WAIT, WORK, CATCH)];
    expect(releasing(deployed, [processWith('q', WORK, 'x: serviceTask type=go')])('wait')).toBe(NO_SENDER);
    expect(releasing(deployed, [], {}, false)('work', { jobs: [{ type: 'old', elementId: 'work' }] })).toBe(
      '',
    );
  });

  const handler = (code) => `+failed: boundaryEvent attachedTo=work error=${code}`;

  tableTest([
    [
      'OTHER',
      'p',
      'LOST',
      "work: The job type 'work' throws the error 'LOST', which this version does not catch. Migrate the instances before the worker throws it.",
    ],
    ['LOST', 'p', 'LOST', ''],
    ['OTHER', 'p', 'OTHER', ''],
    ['OTHER', 'q', 'LOST', ''],
  ])(
    'throws an error to a version that catches %s, while the new %s catches %s',
    (old, id, next, expected) => {
      const jobs = { work: { throws: { LOST: {} } } };
      const at = releasing([processWith('p', WORK, handler(old))], [processWith(id, WORK, handler(next))], {
        jobs,
      });
      expect(at('work')).toBe(expected);
    },
  );
});

describe('a new form', () => {
  const required = { type: 'select', key: 'pick', validate: { required: true } };

  tableTest([
    [{ ...required, valuesKey: 'options' }, true],
    [{ ...required, valuesExpression: '=options[item > 1]' }, true],
    [{ ...required, valuesExpression: '=get or else(options, [1])' }, false],
    [{ ...required, valuesKey: 'options', validate: {} }, false],
    [{ ...required, valuesKey: 'options', conditional: { hide: '=options = null' } }, false],
    [{ ...required, values: ['a'], label: '=options' }, false],
    [{ type: 'number', key: 'options', description: '=options' }, false],
  ])('with the field %j needs a variable that old instances lack: %s', (field, isNeeded) => {
    const released = [processWith('p', script('options', '[1]'), WAIT, REVIEW), formWith(field)];
    const at = releasing([processWith('p', WAIT, REVIEW), formWith()], released);
    const finding = `review: The new form 'f' needs 'options', which the instances lack. Make it optional, or set it in the instances first.`;
    expect([at('wait'), at('review')]).toEqual([isNeeded ? finding : '', '']);
  });
});

tableTest([
  ['may have been bypassed', ['g: exclusiveGateway default=to_book'], ['+skip: g -> wait if "=a"'], ''],
  ['was passed for certain', [], [], "undo: The job type 'undo' needs 'id'"],
])('the handler of an activity that %s', (_, before, flows, expected) => {
  const process = processWith(
    'p',
    ...before,
    'book: serviceTask type=book',
    '+undo: serviceTask type=undo forCompensation=true',
    '+on: boundaryEvent attachedTo=book compensatedBy=undo',
    WAIT,
    'throw: endEvent compensate=*',
    ...flows,
  );
  const jobs = { book: { returns: { id: 'string' } }, undo: { reads: { id: 'string' } } };
  expect(releasing([process], [process], { jobs })('wait').split(',')[0]).toBe(expected);
});
