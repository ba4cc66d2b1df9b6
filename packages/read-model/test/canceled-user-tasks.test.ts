// The assignee of a task may read it, so a canceled task must not name a user who was never assigned.
import { keyFromText } from '@grevy/protocol';
import { expect, it } from 'vitest';
import { Scenario } from '@grevy/test-support/read-model/scenario';

it.each([
  ['creating', null],
  ['assigning', null],
  ['completing', 'ann'],
])('a canceled task with a listener for %s has the assignee %s', (event, assignee) => {
  const scenario = new Scenario();
  scenario.deploy(`process claim
    start: startEvent
    review: userTask native=true assignee=ann taskListeners=${event}:check
    f1: start -> review`);

  scenario.engine.send('PROCESS_INSTANCE', 'CANCEL', keyFromText(scenario.create('claim')), {});

  expect(scenario.search('user-tasks').items).toMatchObject([{ state: 'CANCELED', assignee }]);
});
