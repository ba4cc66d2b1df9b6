// What an instance waits for, the most important first.
// @module-tag long
import { keyFromText, NO_KEY } from '@grevy/protocol';
import { expect, it } from 'vitest';
import { MAX_EXPLAINED_CALLS } from '../src/limits.js';
import { Case, JOB, WAIT } from './support/case.js';
import { permitted } from './support/stored-read-model.js';

const reasonsOf = (instance: Case, access?) =>
  instance.ask('waiting-reasons', { processInstanceKey: instance.key }, access);
const placesOf = (instance: Case, access?) =>
  reasonsOf(instance, access).map(({ elementId, reason }) => `${elementId} ${reason.kind}`);
const CHILD = `process child; begin: startEvent; pay: ${JOB}; h: begin -> pay`;

it('has the priority, the policies and the backoff of a job', () => {
  const instance = new Case([`${JOB} jobPriority=7`]);
  const sinceDate = new Date(instance.engine.now).toISOString();
  instance.work('FAIL', { retries: 2, retryBackoff: 5_000, errorMessage: 'Busy' });
  const retryDate = new Date(instance.engine.now + 5_000).toISOString();
  const [{ reason, ...place }] = reasonsOf(instance.send('JOB_POLICY', 'PAUSE', NO_KEY, { jobType: 'pay' }));

  expect(place).toMatchObject({ elementName: 'a', elementType: 'SERVICE_TASK', sinceDate });
  expect(reason).toMatchObject({ kind: 'JOB_BACKOFF', retryDate, retries: 2, errorMessage: 'Busy' });
  expect(reason).toMatchObject({ failures: 1, priority: 7, policies: [{ paused: true }] });
});

it.each([
  ['', ['create', 'update']],
  ['variableEvents=update', ['update']],
])('has the condition of an event %s', (filter, variableEvents) => {
  const [{ reason }] = reasonsOf(new Case([`intermediateCatchEvent condition="=x > 1" ${filter}`], { x: 0 }));
  expect(reason).toEqual({ kind: 'CONDITION', targetElementId: 'a', condition: '=x > 1', variableEvents });
});

it('begins with the ban of an instance', () => {
  const instance = new Case([JOB]);
  instance.engine.ban(keyFromText(instance.key));
  expect(placesOf(instance)).toEqual(['p BANNED', 'a JOB']);
});

it('lists the events behind a gateway before boundary events', () => {
  const instance = new Case([
    `parallelGateway; w: ${WAIT}; late: boundaryEvent attachedTo=w timeDuration=PT1H; g1: a -> w`,
    'eventBasedGateway; x: intermediateCatchEvent signal=x; y: intermediateCatchEvent signal=y; g2: b -> x; g3: b -> y',
  ]);
  expect(placesOf(instance)).toEqual(['w JOB', 'b SIGNAL', 'b SIGNAL', 'w TIMER']);
});

it('lists a call with an incident first, also if that is not readable', () => {
  const fork = `parallelGateway; w: ${WAIT}; g: a -> w`;
  const instance = new Case([fork, `callActivity calls=child; ${CHILD}`]);
  expect(placesOf(instance)).toEqual(['w JOB', 'b CALLED_PROCESS']);
  instance.work('FAIL', { retries: 0, errorMessage: 'Closed' });

  expect(reasonsOf(instance)).toMatchObject([
    { elementId: 'b', missingPermission: undefined, reason: { incident: { errorMessage: 'Closed' } } },
    { elementId: 'w' },
  ]);
  const [call] = reasonsOf(instance, permitted({ READ_PROCESS_INSTANCE: ['p'] }));
  expect([call.missingPermission, call.reason.incident]).toEqual(['READ_PROCESS_INSTANCE', undefined]);
});

it('lists a deadlocked join first, and no join without a token', () => {
  const joins = `join: parallelGateway; later: parallelGateway; x: exclusiveGateway default=no; stop: endEvent
    quick: a -> join; g1: a -> x; no: x -> stop; slow: x -> join if "=false"; g2: join -> later; g3: b -> later`;
  const [first, ...others] = reasonsOf(new Case([`parallelGateway; ${joins}`, WAIT]));
  expect(first.reason).toMatchObject({ arrivedFlowIds: ['quick'], missingFlowIds: ['slow'] });
  expect(first.reason.deadlock.unreachableFlowIds).toEqual(['slow']);
  expect(others.map(({ elementId }) => elementId)).toEqual(['b']);
});

it('says for the first calls what the innermost instance waits for', () => {
  const middle = 'process middle; first: startEvent; call: callActivity calls=child; i: first -> call';
  const loop = `callActivity calls=middle loop.inputCollection="=for i in 0..${MAX_EXPLAINED_CALLS} return i"`;
  const [, ...calls] = reasonsOf(new Case([`${loop}; ${middle}; ${CHILD}`])).toReversed();
  const places = calls.map(({ reason }) => reason.waitsFor?.place.elementId);
  expect(places).toEqual([undefined, ...Array(MAX_EXPLAINED_CALLS).fill('pay')]);
});
