// Each value in the events of an instance is listed once, with the event that has written it.
// @module-tag long
import { keyFromText, NO_KEY } from '@grevy/protocol';
import { expect, it } from 'vitest';
import { MAX_CHANGED_PARTS_OF_LIST } from '../src/limits.js';
import { Case, JOB, lineOf, WAIT } from './support/case.js';

const withValues = (instance: Case, allSteps = true) =>
  instance.lines(allSteps).filter((line) => line.includes(' | '));

it('lists the inputs of a completed step only among all steps', () => {
  const instance = new Case([`${JOB} in.x="=1" out.total="=sum + 1"`, WAIT]).work('COMPLETE', {
    variables: { sum: 2 },
  });

  expect(withValues(instance, false)).toEqual(['a was completed by the worker w1 | total=3 | sum=2']);
  expect(withValues(instance)).toEqual(['a was completed by the worker w1 | total=3 | x=1 | sum=2']);
});

it.each([
  ['=sum', ['2']],
  ['=sum + 1', ['3', '2']],
])('lists a result that the mapping %s passes on under the same name as %j', (source, values) => {
  const instance = new Case([`${JOB} out.sum="${source}"`, WAIT]).work('COMPLETE', { variables: { sum: 2 } });
  expect(instance.page().items[1].variables.map(({ value }) => value)).toEqual(values);
});

it('gives the values of a worker’s error to its task, also if an event subprocess catches it', () => {
  const handler = `handler: subProcess triggeredByEvent=true {; on: startEvent error=E1; w: ${WAIT}; g: on -> w; }`;
  const instance = new Case([`${JOB}; ${handler}`]).work('THROW_ERROR', {
    errorCode: 'E1',
    variables: { why: 1 },
  });
  expect(withValues(instance)).toEqual(['a ended with the error E1 | why=1']);
});

it('names the client that has set variables', () => {
  const instance = new Case([JOB]);
  instance.engine.sender = { kind: 'client', name: 'shop' };
  instance.engine.send('VARIABLE_DOCUMENT', 'UPDATE', NO_KEY, {
    scopeKey: keyFromText(instance.key),
    variables: '{"x":1}',
  });
  expect(instance.lines()).toEqual(['The client shop changed variables of p | x=1']);
});

it('keeps the changes of a caller and of its called instance apart', () => {
  const instance = new Case([
    `callActivity calls=child; process child; s: startEvent; w: ${WAIT}; g: s -> w`,
  ]);
  const scopeKey = keyFromText(instance.search('process-instances').items[1].processInstanceKey);
  instance
    .set({ x: 1 })
    .send('VARIABLE_DOCUMENT', 'UPDATE', NO_KEY, { scopeKey, variables: { x: 2, y: 2 } }, 'bo');

  expect(withValues(instance.set({ x: 3 }))).toEqual([
    'ada changed variables of p | x=1',
    'bo changed variables of child | x=2 | y=2',
    'ada changed variables of p | x=3',
  ]);
});

it('does not give a change to an earlier person after its own audit entry has been removed', () => {
  const instance = new Case([JOB]).set({ x: 1 }).set({ y: 2 }).set({ z: 3 });
  instance.edit('DELETE FROM auditLog WHERE key IN (SELECT key FROM auditLog ORDER BY key DESC LIMIT 2)');
  const events = instance.page({ allSteps: true }).items.filter(({ variables }) => variables.length > 0);

  expect(events.map(({ kind, variables }) => [kind, ...variables.map(({ name }) => name)])).toEqual([
    ['VARIABLES_SET', 'x'],
    ['VARIABLES_WRITTEN', 'y'],
    ['VARIABLES_WRITTEN', 'z'],
  ]);
});

it('has one event for the inputs of each waiting step, although both have begun at the same moment', () => {
  const instance = new Case([
    `parallelGateway; l: ${WAIT} in.x="=1"; r: ${WAIT} in.y="=2"; g: a -> l; h: a -> r`,
  ]);
  const events = instance.page({ allSteps: true }).items.filter(({ kind }) => kind === 'VARIABLES_WRITTEN');
  expect(
    events.map(({ element, variables }) => `${element.id} ${variables.map(({ name }) => name)}`).sort(),
  ).toEqual(['l x', 'r y']);
});

it('gives the values of a signal to the start of the instance that it has started', () => {
  const instance = new Case([JOB]);
  instance.deploy(`process q\n s: startEvent signal=go\n w: ${WAIT}\n f: s -> w`);
  instance.send('SIGNAL', 'BROADCAST', NO_KEY, { signalName: 'go', variables: { x: 1 } }, 'ada');
  instance.key = instance.search('process-instances').items[1].processInstanceKey;
  expect(instance.page().items.map(lineOf)).toEqual(['ada started q with the signal go | x=1']);
});

const listOf = (length: number, item: number) => Array(length).fill(item);
const objectOf = (length: number, item: number) => ({ ...listOf(length, item) });

it.each([
  ['a list', listOf, MAX_CHANGED_PARTS_OF_LIST],
  ['an object', objectOf, MAX_CHANGED_PARTS_OF_LIST + 1],
])('has the path of each changed part of %s', (_, valueOf, length) => {
  const [, { variables }] = new Case([JOB], { v: valueOf(length, 0) })
    .set({ v: valueOf(length, 1) })
    .page().items;
  expect(variables[0].changedPaths).toHaveLength(length);
});
