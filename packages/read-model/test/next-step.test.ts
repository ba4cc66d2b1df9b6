// The step that an instance has come to, as far as the caller may know it (ADR 316).
// @module-tag long
import { FULL_ACCESS, listedTenants } from '@grevy/protocol';
import { expect, it } from 'vitest';
import { MAX_ITEMS_OF_STEP } from '../src/limits.js';
import { Case, JOB, WAIT } from './support/case.js';
import { permitted } from './support/stored-read-model.js';

function stepOf(instance: Case, fields = {}, access = FULL_ACCESS) {
  const request = { processInstanceKey: instance.key, elementIds: [], fetchVariables: [], ...fields };
  return instance.ask('next-step', { request, minPosition: 0, hasTimedOut: true }, access);
}

it('tells a caller of a named task only what the permissions allow', () => {
  const instance = new Case(['userTask native=true assignee=ada']);
  const named = (id: string, access) => stepOf(instance, { onlyNamed: true, elementIds: [id] }, access);
  const reader = permitted({ READ_PROCESS_INSTANCE: ['p'] });
  const assignee = permitted({}, { USER_TASK: { READ: { resourceIds: [], properties: ['assignee'] } } });

  expect(named('a', { ...FULL_ACCESS, tenants: listedTenants(['other']) })).toEqual({ kind: 'unknown' });
  expect(named('a', reader)).toEqual({ kind: 'forbidden', missing: 'PROCESS_DEFINITION.READ_USER_TASK' });
  expect(named('b', reader).step).toMatchObject({ status: 'TIMEOUT', userTasks: [] });
  expect(named('a', assignee).step).toMatchObject({ status: 'USER_TASK', userTasks: [{ elementId: 'a' }] });
  // A client has no username, so it is nobody's assignee.
  expect(named('a', { ...assignee, permissions: { ...assignee.permissions, username: undefined } })).toEqual({
    kind: 'forbidden',
  });
  const ofAllTasks = permitted({}, { USER_TASK: { READ: { resourceIds: ['*'], properties: [] } } });
  expect(named('a', ofAllTasks).step.status).toBe('USER_TASK');
});

it('takes variables from a called instance only while that runs', () => {
  const child = `process child; begin: startEvent out.x="=2"; pay: ${JOB}; h: begin -> pay`;
  const instance = new Case([JOB, `callActivity calls=child out.x="=3"`, `${WAIT}; ${child}`]);
  instance.work('COMPLETE');
  const valueOfX = () =>
    stepOf(instance, { elementIds: ['pay'], fetchVariables: ['x'] }).variables.at(-1).value;
  expect(valueOfX()).toBe('2');
  instance.work('COMPLETE');
  expect(valueOfX()).toBe('3');
});

it('does not claim an outcome that the history has missed', () => {
  const instance = new Case([JOB]).command('PROCESS_INSTANCE', 'CANCEL');
  expect(stepOf(instance).step.status).toBe('TERMINATED');
  expect(stepOf(instance.edit('UPDATE processInstances SET isOutcomeUnknown = 1')).step.status).toBe('ENDED');
});

it.each([
  [MAX_ITEMS_OF_STEP, false],
  [MAX_ITEMS_OF_STEP + 1, true],
])('says whether %i open tasks are more than it lists', (count, hasMoreItems) => {
  const loop = `userTask native=true loop.inputCollection="=for i in 1..${count} return i"`;
  const { step, mayGrow } = stepOf(new Case([loop]));
  expect(step.userTasks).toHaveLength(MAX_ITEMS_OF_STEP);
  expect([step.hasMoreItems, mayGrow]).toEqual([hasMoreItems, false]);
});

it('leaves out a task that the caller may not read, without refusing another named one of theirs', () => {
  const tasks =
    'l: userTask native=true assignee=ada; r: userTask native=true assignee=bo; g: a -> l; h: a -> r';
  const access = permitted(
    { READ_PROCESS_INSTANCE: ['p'] },
    { USER_TASK: { READ: { resourceIds: [], properties: ['assignee'] } } },
  );
  const { step } = stepOf(
    new Case([`parallelGateway; ${tasks}`]),
    { onlyNamed: true, elementIds: ['l', 'r'] },
    access,
  );
  expect(step).toMatchObject({ status: 'USER_TASK', userTasks: [{ elementId: 'l' }] });
});
