// The findings of `grevy check` with a contract (docs/reference/contract.md), and its notes about loops and mappings.
import { tableTest } from '@grevy/test-support/cases/quick-and-long';
import { describe, expect, it } from 'vitest';
import { findMistakes, findOverlappingConditions } from '../src/data-flow/index.js';
import { dataOfModels, decisionWith, formWith, processWith, script } from './written-models.js';

const START = {
  n: 'number',
  route: 'post|mail',
  order: { total: 'number', route: 'post|mail', 'tip?': 'number' },
  empty: {},
  open: 'object',
  lines: [{ price: 'number' }],
};

/** The messages without their paths. One that is not proven is in brackets. */
function findingsOf(steps, { links = [], kinds, ...contract } = {}) {
  const models = dataOfModels([processWith('p', ...steps), ...links], {
    processes: { p: START },
    userTasks: { t: {} },
    ...contract,
  });
  return [...findMistakes(models)]
    .filter(({ kind }) => kinds?.includes(kind) ?? !kind.startsWith('unused'))
    .map(({ message, isUnproven }) => (isUnproven ? '($)' : '$').replace('$', message.split(' Path: ')[0]))
    .join(' ');
}

/** A gateway `g` with a flow for each condition. */
const choice = (...conditions) => [
  conditions.includes('default')
    ? `g: exclusiveGateway default=f${conditions.length - 1}`
    : 'g: exclusiveGateway',
  ...conditions.flatMap((feel, at) => [
    `+e${at}: endEvent`,
    `+f${at}: g -> e${at}${feel === 'default' ? '' : ` if "=${feel}"`}`,
  ]),
];

/** Only one of two paths writes `x`. */
const SKIPPING = [
  'fork: exclusiveGateway default=skip',
  `+${script('write', '"a"', 'x')}`,
  '+some: fork -> write if "=n > 1"',
  '+skip: fork -> join',
  '+done: write -> join',
  'join: exclusiveGateway',
];
const behindSkipping = (steps, options?) => findingsOf([...SKIPPING, ...steps], options);

tableTest([
  ['order.weight', "'order' has no field 'weight'. Its fields are: total, route, tip."],
  ['n.total', "'n' is a number, so it has no field 'total'."],
  ['lines[1].weight', "'lines' has no field 'weight'. Its fields are: price."],
  ['[{a: 1}].weight', "Each item has no field 'weight'. Its fields are: a."],
  ['[open.any, today().year, null.any, lines.price]', ''],
  ['route = post', `Nobody writes the variable 'post'. Did you mean the string "post"?`],
  ['{post: "post", is: route = post}', ''],
  ['open.items[route = post or weight > 1]', ''],
  ['camunda.vars.env.limit', ''],
  ['route = "fax"', `'route' is compared with "fax", but can only be "post" or "mail".`],
  ['route > "fax"', ''],
  ['(if n > 1 then "a" else "b") = "c"', ''],
  ['n = "1"', "'n' is a number, but is compared with a string."],
  ['n = ""', ''],
  ['today() = "2027-01-01"', 'The value is a date, time or duration, but is compared with a string.'],
  ['{day: today(), is: day = "2027-01-01"}', ''],
  ['sum(["a"])', "Each item is a string, but 'sum()' needs a number here."],
  ['if n > 1 then upper case(n) else ""', "('n' is a number, but 'upper case()' needs a string here.)"],
])('the expression %s has the finding: %s', (feel, expected) => {
  expect(findingsOf([script('s', feel)])).toBe(expected);
});

it('finds an output mapping of a variable that is always null', () => {
  const mapping = (feel) => findingsOf([`t: userTask native=true in.x="=null" out.y="=${feel}"`]);
  expect([mapping('x'), mapping('get or else(x, 1)')]).toEqual([
    "(Nothing gives the variable 'x' a value, so it is always null here.)",
    '',
  ]);
});

it('finds a variable that only its own mapping or an unrelated process writes', () => {
  const links = [processWith('q', script('x', '1'))];
  const UNWRITTEN = "Nobody writes the variable 'x'.";
  expect(findingsOf(['t: userTask native=true out.x="=x"'])).toBe(UNWRITTEN);
  expect(findingsOf([script('s', 'x')], { links, kinds: ['unwritten', 'read-before-write'] })).toBe(
    UNWRITTEN,
  );
});

describe('a variable that only some paths write', () => {
  const SKIPPED =
    "(The variable 'x' is read, but one path leads here without writing it. Write it on that path, or test it for null.)";
  const kinds = ['read-before-write'];

  tableTest([
    [script('s', 'upper case(x)'), SKIPPED],
    [script('s', 'x > "a"'), SKIPPED],
    [script('s', 'x = "a"'), ''],
    ['t: userTask native=true out.y="=x"', ''],
    ['t: userTask native=true out.y="=[x]"', SKIPPED],
    ['t: task loop.inputCollection="=[1]" loop.outputCollection=all loop.outputElement="=x"', ''],
    ['t: userTask native=true in.y="=x"', ''],
    ['t: serviceTask type=work in.y.z="=x"', ''],
    ['t: serviceTask type=work in.other="=x"', SKIPPED],
    ['t: intermediateCatchEvent condition="=upper case(x) = x"', ''],
    ['t: adHocSubProcess completionCondition="=upper case(x) = x" {\na: task\n}', ''],
    ['t: userTask native=true formId=f', ''],
  ])('is read by %s: %s', (step, expected) => {
    const links = [formWith({ type: 'text', text: '=upper case(x)' })];
    const jobs = { work: { reads: { 'y?': 'object' } } };
    expect(behindSkipping([step], { links, jobs, kinds })).toBe(expected);
  });

  tableTest([
    ['x', 'null', ''],
    ['x', '"a"', SKIPPED],
    ['route', 'x', ''],
  ])('is read by a decision with the input %s and the test %s: %s', (input, test, expected) => {
    const links = [decisionWith(input, [test, '1'], ['-', '2'])];
    expect(behindSkipping(['t: businessRuleTask decision=d result=r'], { links, kinds })).toBe(expected);
  });

  tableTest([
    [
      'x = "b"',
      "(One path leads here without writing 'x', but this gateway has no flow for null and no default flow.)",
    ],
    ['x = null', ''],
  ])('is tested by a gateway whose other flow has %s', (other, expected) => {
    expect(behindSkipping(choice('x = "a"', other), { kinds })).toBe(expected);
  });
});

describe('a gateway', () => {
  const unhandled = (path) =>
    `'${path}' can be "mail", but this gateway has no flow for that and no default flow.`;

  tableTest([
    [['route = "post"', 'route = null'], unhandled('route')],
    [['order.route = "post"', 'order.route = null'], unhandled('order.route')],
    [['route = "post"', 'route = "mail"'], ''],
    [['route = "post"', 'default'], ''],
    [['route = "post"', 'route != "post"'], ''],
    [['route = "post"', 'n = 1'], ''],
    [['route = "post"', 'route = order.route'], ''],
    [['route = "post"', 'true'], ''],
    [['open.route = "post"', 'open.route = null'], ''],
  ])('with the conditions %j lacks a flow: %s', (conditions, expected) => {
    expect(findingsOf(choice(...conditions), { kinds: ['impossible-option'] })).toBe(expected);
  });

  it('needs no flow for an option that an earlier gateway has excluded', () => {
    const earlier = [
      'h: exclusiveGateway default=to_g',
      '+out: endEvent',
      '+away: h -> out if "=route = "mail""',
    ];
    expect(findingsOf([...earlier, ...choice('route = "post"', 'route = null')])).toBe('');
  });

  tableTest([
    [['order.tip = null', 'not(is defined(order.tip))'], 'are both true when order.tip = null.'],
    [['order.total = null', 'order.total != 1 and order.total != null'], undefined],
    [['order.route != "post"', 'order.route != "mail"'], undefined],
    [['open.route != "post"', 'open.route != "mail"'], 'are both true when open.route = "other".'],
    [['true', '1 = 1'], 'are both true for any values.'],
    [['n > order.total', 'n >= order.total'], 'are both true when n = 1 and order.total = 0.'],
    [['own(n)', 'true'], 'may both be true.'],
    [['own(n)', 'own( n )'], 'can both be true.'],
  ])('with the conditions %j has the overlap: %s', (conditions, expected) => {
    const models = dataOfModels([processWith('p', ...choice(...conditions))], { processes: { p: START } });
    const overlaps = findOverlappingConditions(models).map(({ message }) => message.split(' Grevy ')[0]);
    expect(overlaps).toEqual(expected ? [`The conditions of 'f0' and 'f1' ${expected}`] : []);
  });
});

it('judges a shared form or an option of a shared decision only if it is wrong for all users', () => {
  const links = [formWith({ type: 'text', text: '=x.a' }), decisionWith('x', ['"a"', '1'], ['-', '2'])];
  const using = (task, first, second) =>
    findingsOf([`a: ${task} in.x='=${first}'`, `b: ${task} in.x='=${second}'`], {
      links,
      kinds: ['unwritten', 'impossible-option', 'type-mismatch'],
    });
  const [form, decision] = ['userTask native=true formId=f', 'businessRuleTask decision=d result=r'];
  expect([using(form, '{a: 1}', '{z: 1}'), using(decision, '"a"', '"b"')]).toEqual(['', '']);
  expect(using(form, '{z: 1}', '{z: 1}')).toBe("'x' has no field 'a'. Its fields are: z.");
  expect(using(decision, '"a"', '1')).toBe("'x' is a number, but is compared with a string.");
});

tableTest([
  ['"=lines"', 'lines'],
  ['"=lines" in.lines="=1"', undefined],
  ['"=lines" in.lines="=lines[price > 1]"', 'lines'],
  ['"=lines" in.other="=1"', 'lines'],
  ['"=lines" propagateAllParentVariables=false', undefined],
  ['"=[n, n]"', undefined],
  ['"=for line in lines return line"', 'lines'],
  ['"=for i in 1..count(lines) return i"', 'lines'],
  ['"=for i in 1..n return i"', undefined],
  ['"=for i in 1..n return i" loop.outputCollection=all loop.outputElement="=1"', 'all'],
])('a call in a loop over %s copies the list %s', (loop, list) => {
  const note = findingsOf([`c: callActivity calls=c loop.inputCollection=${loop}`], {
    kinds: ['copied-collection'],
  });
  expect(/stores a copy of '(\w+)'/.exec(note)?.[1]).toBe(list);
});

tableTest([
  ['in.a.x="=1" in.b="=2" in.a.y="=b"', "'a.y' reads 'b'"],
  ['in.a.x="=b.c.d" in.b.c="=2"', "'a.x' reads 'b.c'"],
  ['in.a.x="=b.other" in.b.c="=2"', undefined],
  ['in.a="=b" in.b="=2"', undefined],
  ['in.a.x="=list[b > 1]" in.b="=2"', undefined],
])('of the inputs %s, one is read too early: %s', (inputs, expected) => {
  const mistakes = [...findMistakes(dataOfModels([processWith('p', `t: userTask ${inputs}`)]))];
  const early = mistakes.flatMap(
    ({ message }) => /^The input (.*) before that input/.exec(message)?.[1] ?? [],
  );
  expect(early).toEqual(expected ? [expected] : []);
});

it('names only the first element of a part that cannot be reached', () => {
  const part = [
    '+lost: subProcess {\ninner: startEvent\n}',
    '+late: boundaryEvent attachedTo=lost timeDuration=PT1H',
  ];
  expect(findingsOf([...part, '+end: endEvent', '+f: late -> end'], { kinds: ['unreachable'] })).toBe(
    'This element cannot be reached: nothing leads to it.',
  );
});

tableTest([
  ['a variable that it was started with', 'n', "'n' is a number, but 'trim()' needs a string here."],
  ['its own result', 'r', "'r' is a number, but 'trim()' needs a string here."],
])('a called process that calls itself returns %s', (_, name, expected) => {
  const again = ['g: exclusiveGateway default=to_r', script('r', '1'), '+again: callActivity calls=c'];
  const links = [processWith('c', ...again, '+f1: g -> again if "=n > 1"', '+f2: again -> r')];
  expect(findingsOf(['call: callActivity calls=c', script('s', `trim(${name})`)], { links })).toBe(expected);
});

describe('an error that leaves an interrupting event sub-process', () => {
  const handler = (id, start, ...content) =>
    [`${id}: subProcess triggeredByEvent=true {`, `${id}Start: startEvent ${start}`, ...content, '}'].join(
      '\n',
    );
  const THROWING = handler('h', 'signal=stop', 'end: endEvent error=E', 'f: hStart -> end');
  const SUB = `sub: subProcess {\ninner: startEvent\n${THROWING}\n}`;
  const catching = (id, code) => `+${id}: boundaryEvent attachedTo=sub error=${code}`;

  tableTest([
    ['the event with its code', [SUB, catching('all', '*'), catching('own', 'E')], 'own Throw'],
    ['a catch-all event', [SUB, catching('other', 'F'), catching('all', '*')], 'all Throw'],
    ['an outer event sub-process', [SUB, `+${handler('outer', 'error=E')}`], 'outerStart Throw'],
    ['no event sub-process around itself', [`+${handler('outer', 'error=E', THROWING)}`], undefined],
  ])('is said to skip %s', (_, steps, expected) => {
    const finding = findingsOf(steps, { kinds: ['uncaught-event'] });
    expect(/'(\w+)' cannot catch this error.*process\. (\w+)/.exec(finding)?.slice(1).join(' ')).toBe(
      expected,
    );
  });
});

it(
  'lets an undeclared start send a value that an optional form field does not offer',
  { tags: 'long' },
  () => {
    const steps = ['review: userTask native=true formId=f', script('s', 'route = "fax"')];
    const options = { links: [formWith('radio route post mail')], kinds: ['impossible-option'] };
    expect(findingsOf(steps, { ...options, processes: {} })).toBe('');
    expect(findingsOf(steps, options)).toContain('can only be');
  },
);

const EACH = 'serviceTask type=work loop.inputCollection="=lines"';
const undoing = (id: string) => [
  `+undo: ${EACH} forCompensation=true`,
  `+on: boundaryEvent attachedTo=${id} compensatedBy=undo`,
];
const failing = (id: string) => [
  `+failed: boundaryEvent attachedTo=${id} error=E`,
  '+throw: endEvent compensate=*',
  '+f: failed -> throw',
];
const CANCELING =
  '+cancel: subProcess triggeredByEvent=true {\nhalt: startEvent signal=halt\nthrow: endEvent compensate=*\nf: halt -> throw\n}';

tableTest([
  ['fails halfway', [`book: ${EACH}`, ...undoing('book'), ...failing('book')], 'failed'],
  ['is canceled halfway', [`book: ${EACH}`, ...undoing('book'), CANCELING], 'cancel'],
  [
    'is compensated only after it has completed',
    [`book: ${EACH}`, 'pay: serviceTask type=work', ...undoing('book'), ...failing('pay')],
    undefined,
  ],
  [
    'has its handler at the task before it',
    ['begin: task', `book: ${EACH}`, ...undoing('begin'), ...failing('book')],
    undefined,
  ],
])('a compensated loop that %s', (_, steps, interruption) => {
  expect(/If '(\w+)' interrupts/.exec(findingsOf(steps, { kinds: ['interrupted-loop'] }))?.[1]).toBe(
    interruption,
  );
});
