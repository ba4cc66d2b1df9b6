// The variables that a migrated instance lacks for its workers, its forms and its caller.
import { tableTest } from '@grevy/test-support/cases/quick-and-long';
import { expect } from 'vitest';
import { SkippedWrites } from '../../src/data-flow/index.js';
import { dataOfModels, formWith, instanceAt, processWith, script } from '../written-models.js';

const WAIT = 'wait: userTask native=true';
const WORK = 'work: serviceTask type=work';
const WRITE = script('write', '1', 'x');

/** Each missing variable is written `name: writer > reader`. */
function missingIn(models, state, jobs = {}) {
  const data = dataOfModels(models, { processes: { p: {} }, userTasks: { wait: {} }, jobs });
  return new SkippedWrites(data.processes[0], data)
    .of(state)
    .map(({ name, writtenBy, readBy }) => `${name}: ${writtenBy} > ${readBy}`.trim())
    .join();
}

tableTest([
  [[WRITE, WAIT, WORK], { x: 'number' }, 'x: write > work'],
  [[WRITE, WAIT, WORK], { 'x?': 'number' }, ''],
  [[WAIT, WORK], { x: 'number' }, 'x:  > work'],
  [[WAIT, 'unknown: serviceTask type=unknown', WORK], { x: 'number' }, ''],
  [['unknown: serviceTask type=unknown', WAIT, WORK], { x: 'number' }, 'x:  > work'],
  [[WRITE, WORK, WAIT], { x: 'number' }, ''],
])('in %j, a worker that reads %j misses "%s"', (steps, reads, expected) => {
  expect(missingIn([processWith('p', ...steps)], instanceAt('wait'), { work: { reads } })).toBe(expected);
});

tableTest([
  [{ x: 'number' }, 'x: work > read'],
  [{ 'x?': 'number' }, ''],
])('a skipped worker that returns %j leaves "%s" missing', (returns, expected) => {
  const process = processWith('p', WORK, WAIT, script('read', 'x'));
  expect(missingIn([process], instanceAt('wait'), { work: { returns } })).toBe(expected);
});

tableTest([
  [[], 'to.zip:  > work'],
  [[{ path: ['to', 'zip'], type: 'string' }], ''],
])('a stored object with the fields %j lacks "%s" for a worker', (fields, expected) => {
  const state = instanceAt('wait', {
    variables: ['to'],
    values: [{ path: ['to'], type: 'object' }, ...fields],
  });
  const jobs = { work: { reads: { to: { zip: 'number' } } } };
  expect(missingIn([processWith('p', WAIT, WORK)], state, jobs)).toBe(expected);
});

tableTest([
  [[WRITE, WAIT], true, 'x: write >'],
  [[WRITE, WAIT], false, ''],
  [[WAIT, WRITE], true, ''],
  [['g: exclusiveGateway default=to_write', WRITE, WAIT, '+skip: g -> wait if "=a"'], true, ''],
])('in %j, an instance that is called (%s) misses the result "%s"', (steps, isCalled, expected) => {
  expect(missingIn([processWith('p', ...steps)], instanceAt('wait', { isCalled }))).toBe(expected);
});

tableTest([
  ['replaced', { replacedFormIds: ['review'] }, 'x: review > review'],
  ['kept', { replacedFormIds: ['other'] }, ''],
  ['replaced in an instance with the variable', { replacedFormIds: ['review'], variables: ['x'] }, ''],
  ['replaced in a task with the variable', { replacedFormIds: ['review'], local: 'x' }, ''],
  [
    'replaced in a task with another variable',
    { replacedFormIds: ['review'], local: 'y' },
    'x: review > review',
  ],
])('an open form that is %s misses a new input: %j', (_, { local, ...state }, expected) => {
  const process = processWith('p', 'review: userTask native=true formId=f in.x="=1"');
  const tokens = [{ elementId: 'review', locals: local ? [{ name: local, elementId: 'review' }] : [] }];
  const form = formWith({ type: 'text', text: '=x' });
  expect(missingIn([process, form], instanceAt('review', { tokens, ...state }))).toBe(expected);
});

tableTest([
  ['a body with an instance', [{ isMultiInstanceBody: true }, {}], ''],
  ['a body without instances', [{ isMultiInstanceBody: true }], 'x: write > each'],
  ['a body with an incident', [{ isMultiInstanceBody: true, isRepeated: true }, {}], 'x: write > each'],
])('%s reads its collection again: %j', (_, parts, expected) => {
  const process = processWith('p', script('write', '[1]', 'x'), 'each: task loop.inputCollection="=x"');
  const tokens = parts.map((part) => ({ elementId: 'each', locals: [], ...part }));
  expect(missingIn([process], { variables: [], tokens })).toBe(expected);
});

const COMPENSATED = [
  'book: serviceTask type=book',
  '+undo: serviceTask type=undo forCompensation=true in.id="=x"',
  '+on: boundaryEvent attachedTo=book compensatedBy=undo',
];
const THROW = 'throw: intermediateThrowEvent compensate=*';

tableTest([
  [
    'runs, and another throw event has a writer before it',
    [
      ...COMPENSATED,
      'g: exclusiveGateway default=to_throw',
      THROW,
      script('read', 'x'),
      `+${WRITE}`,
      '+other: intermediateThrowEvent compensate=*',
      '+f1: g -> write if "=a"',
      '+f2: write -> other',
      '+f3: other -> read',
    ],
    'undo throw',
    '',
  ],
  [
    'gets its variable between its activity and the throw event',
    [
      WRITE,
      'g: exclusiveGateway default=to_wait',
      WAIT,
      ...COMPENSATED,
      '+back: book -> write',
      `+${THROW}`,
      '+out: g -> throw if "=a"',
    ],
    'wait',
    '',
  ],
  ['has a writer that was passed', [WRITE, ...COMPENSATED, WAIT, THROW], 'wait', 'x: write > undo'],
  [
    'has a writer that was passed, and its activity ahead',
    [WRITE, WAIT, ...COMPENSATED, THROW],
    'wait',
    'x: write > undo',
  ],
])('a compensation handler %s', (_, steps, elementIds, expected) => {
  expect(missingIn([processWith('p', ...steps)], instanceAt(elementIds))).toBe(expected);
});
