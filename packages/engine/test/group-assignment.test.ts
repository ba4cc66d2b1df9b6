// Handing a user task over to a group is one change, which both kinds of listeners see (spec 31 §4).
import { GROUP_ASSIGNMENT_ACTION, listenerResult } from '@grevy/protocol';
import { expect, it } from 'vitest';
import { EngineDriver } from '@grevy/test-support/engine/engine-driver';
import { modelToXml } from '@grevy/test-support/models/model-language';

const BEFORE = { assignee: 'ann', candidateGroupsList: ['sales'], candidateUsersList: ['bob'] };
const AFTER = { assignee: '', candidateGroupsList: ['legal'], candidateUsersList: [] };
const LISTENERS = 'taskListeners=updating:checkUpdate,assigning:checkAssignment';

function givenGroupAssignment(attributes: string) {
  const driver = new EngineDriver();
  const xml = modelToXml(`process p
    start: startEvent
    review: userTask native=true candidateGroups="sales" candidateUsers="bob" ${attributes}
    f1: start -> review`);
  driver.deploy([{ resourceName: 'p.bpmn', resource: Buffer.from(xml) }]);
  driver.create('p');
  const [[key]] = driver.state.userTasks.native.entries();
  /** Returns the type of the listener. */
  const completeListener = (result = {}) => {
    const [[jobKey, { value }]] = driver.state.jobs.entries();
    driver.send('JOB', 'COMPLETE', jobKey, { result: listenerResult(result) });
    return value.type;
  };
  if (attributes.includes('assignee') && attributes.includes('assigning')) completeListener();
  const changedAttributes = Object.keys(AFTER);
  driver.send('USER_TASK', 'UPDATE', key, { ...AFTER, changedAttributes, action: GROUP_ASSIGNMENT_ACTION });
  return { driver, completeListener, task: () => driver.state.userTasks.native.get(key) };
}

it('changes the candidates and the assignee with one event', () => {
  const { driver, task } = givenGroupAssignment('assignee="ann"');

  expect(driver.records.slice(-3).map(({ intent }) => intent)).toEqual(['UPDATING', 'ASSIGNING', 'ASSIGNED']);
  expect(driver.records.at(-1).value.changedAttributes).toEqual(Object.keys(AFTER));
  expect(task()).toMatchObject({ state: 'CREATED', value: AFTER });
});

it('runs the updating and then the assigning listeners, also across a restart', () => {
  const { driver, completeListener, task } = givenGroupAssignment(`assignee="ann" ${LISTENERS}`);

  expect(completeListener()).toBe('checkUpdate');
  expect(task()).toMatchObject({ state: 'ASSIGNING', value: BEFORE });
  driver.restart();
  expect(completeListener()).toBe('checkAssignment');

  expect(task()).toMatchObject({ state: 'CREATED', value: AFTER });
});

it.each([0, 1])('leaves the task as it was if listener %i denies', (accepted) => {
  const { completeListener, task } = givenGroupAssignment(`assignee="ann" ${LISTENERS}`);

  if (accepted === 1) completeListener();
  completeListener({ denied: true });

  expect(task()).toMatchObject({ state: 'CREATED', value: BEFORE });
});

it('is only an update of a task that has no assignee', () => {
  const { driver, completeListener, task } = givenGroupAssignment(LISTENERS);

  expect(completeListener()).toBe('checkUpdate');

  expect(driver.state.jobs.size).toBe(0);
  expect(task()).toMatchObject({ state: 'CREATED', value: AFTER });
});
