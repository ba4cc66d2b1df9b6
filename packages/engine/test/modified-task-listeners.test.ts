// A modification calls no `canceling` listener, and waits for none that runs (spec 31 §5.1).
import { describe, expect, it } from 'vitest';
import { OperatedInstance } from '@grevy/test-support/engine/operated-instance';
import { CANCELING_WAITS } from '@grevy/test-support/models/canceling-waits';

const approval = `process p
  start: startEvent
  review: userTask native=true taskListeners=completing:check,canceling:notify
  archive: serviceTask type=archive
  f1: start -> review`;

it('calls neither the listeners of the model nor global ones', () => {
  const instance = new OperatedInstance([approval]);
  instance.play('send GLOBAL_LISTENER CREATE - {"id":"g","type":"global","eventTypes":["canceling"]}');

  expect(instance.play('modify p #review>archive').jobs).toEqual(['archive']);
  expect(instance.play('complete archive').entityCount).toBe(0);
});

it('answers a request that waits for a listener, and closes the incident of its job', () => {
  const instance = new OperatedInstance([approval]).play('task COMPLETE review', 'fail review retries=0');

  instance.play('modify p #review>archive');

  expect(instance.driver.responses.at(-2).reason).toMatch(/because the task was canceled/);
  expect(instance.driver.state.incidents.size).toBe(0);
});

describe.each(CANCELING_WAITS.filter(({ name }) => name !== 'a cancellation'))('after $name', (wait) => {
  const waiting = () =>
    new OperatedInstance(wait.models('p', 'taskListeners=canceling:notify')).play(...wait.steps);

  it('terminating the task lets the instance go on as if the listener were done', () => {
    expect(waiting().play('modify p -review').jobs).toEqual(wait.jobsAfterwards);
  });

  it('moving the token takes the place of what was to follow', () => {
    const instance = waiting();
    const source = instance.elements.includes('call') ? 'call' : 'review';

    expect(instance.play(`modify p #${source}>spare`).jobs).toEqual(['spare']);
    expect(instance.play('complete spare').entityCount).toBe(0);
  });
});

it('moves a token of a terminating sub-process into a new instance of it', () => {
  const wait = CANCELING_WAITS.find(({ name }) => name === 'an error');
  const instance = new OperatedInstance(wait.models('p', 'taskListeners=canceling:notify')).play(
    ...wait.steps,
  );

  instance.play('modify p #review>work');

  expect(instance.elements).toEqual(['box', 'p', 'work']);
  expect(instance.jobs).toEqual(['work']);
});
