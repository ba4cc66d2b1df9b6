// User tasks in the test engine.
import { describe, expect, it } from 'vitest';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { assertThat, TestEngine } from '../src/index.js';

async function givenEngine(attributes: string, options = {}) {
  const engine = await TestEngine.start(options);
  const content = modelToXml(`process p
    start: startEvent
    review: userTask ${attributes}
    f1: start -> review`);
  await engine.deploy({ name: 'p.bpmn', content });
  return engine;
}

describe.each(['native=true', 'header.kind=job'])('a task with %s', (attributes) => {
  it('is claimed, updated and completed', async () => {
    await using engine = await givenEngine(`${attributes} candidateGroups=sales`);
    const instance = await engine.start('p');

    await engine.userTasks.claim('review', 'ann');
    await engine.userTasks.update('review', { priority: 90 });

    await expect(engine.userTasks.claim('review', 'bob')).rejects.toThrow('already been assigned');
    assertThat(instance).hasUserTask('review', { assignee: 'ann', priority: 90, candidateGroups: ['sales'] });
    expect(() => assertThat(instance).hasUserTask('review', { assignee: 'bob' })).toThrow(
      'it has one with {"assignee":"ann"}',
    );
    await engine.userTasks.complete('review', { ok: true });
    assertThat(instance).hasVariable('ok', true).hasCompleted();
  });

  it('is completed as a job, by hand and by a mock worker', async () => {
    await using engine = await givenEngine(attributes);
    const [first, second] = [await engine.start('p'), await engine.start('p')];

    await engine.jobAt('review', 2).complete({ by: 'hand' });
    engine.jobs('io.camunda.zeebe:userTask').complete({ by: 'mock' });
    const third = await engine.start('p');

    expect([first, second, third].map(({ variables }) => variables.by)).toEqual(['mock', 'hand', 'mock']);
  });
});

it('lets mock workers and real ones answer task listeners', async () => {
  await using engine = await givenEngine('native=true taskListeners=creating:route,completing:check');
  engine.client.openWorker({
    type: 'route',
    handler: (_job, context) =>
      context.complete(undefined, { corrections: { candidateUsers: ['eve'], priority: 0 } }),
  });
  engine
    .jobs('check')
    .complete(undefined, ({ variables }) => ({ denied: variables.amount > 10, deniedReason: 'Too much' }));
  const instance = await engine.start('p');

  await expect(engine.userTasks.complete('review', { amount: 11 })).rejects.toThrow(
    "Reason to deny: 'Too much'",
  );
  assertThat(instance).hasUserTask('review', {
    state: 'CREATED',
    candidateUsers: ['eve'],
    priority: 0,
    dueDate: null,
  });
  await engine.userTasks.complete('review', { amount: 10 });
  assertThat(instance).hasCompleted();
});

it('runs native tasks as jobs if the servers do', async () => {
  await using engine = await givenEngine('native=true', { settings: { runUserTasksAsJobs: true } });
  const instance = await engine.start('p');

  expect(instance.waiting).toEqual([
    { elementId: 'review', reason: "for a worker that takes jobs of type 'io.camunda.zeebe:userTask'" },
  ]);
});
