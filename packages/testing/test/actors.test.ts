// A test starts an instance and completes its tasks as named people.
import { describe, expect, it } from 'vitest';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { assertThat, TestEngine } from '../src/index.js';

async function givenClaims(attributes: string, options = {}) {
  const engine = await TestEngine.start(options);
  const content = modelToXml(`process claim
    start: startEvent
    approve: userTask ${attributes} out.people="=[started by(), completed by()]"
    f1: start -> approve`);
  await engine.deploy({ name: 'claim.bpmn', content });
  return { engine, content };
}

describe.each(['native=true assignee=cy', 'assignee=cy'])('a task with %s', (attributes) => {
  it.each([
    ['ann', 'bob', ['ann', 'bob']],
    [null, null, [null, null]],
    [undefined, undefined, [null, 'cy']],
  ])('is started as %s and completed as %s', async (starter, completer, people) => {
    await using engine = (await givenClaims(attributes)).engine;
    const first = await engine.start('claim', {}, { as: starter });
    const second = await engine.start('claim', {}, { as: starter });

    await engine.userTasks.complete('approve', {}, { as: completer });
    await engine.jobAt('approve').complete({}, { as: completer });

    for (const claim of [first, second]) assertThat(claim).hasVariable('people', people);
  });
});

it('starts as a person in a tenant', async () => {
  const { engine: started, content } = await givenClaims('native=true', { tenants: ['north'] });
  await using engine = started;
  await engine.tenant('north').deploy({ name: 'claim.bpmn', content });

  const claim = await engine.tenant('north').start('claim', {}, { as: '安娜' });
  await engine.userTasks.complete('approve');

  assertThat(claim).hasVariable('people', ['安娜', null]);
  expect(engine.records.at(-1).value.tenantId).toBe('north');
});

it('lets a worker refuse the approval of an own claim', async () => {
  await using engine = (await givenClaims('native=true taskListeners=completing:four-eyes')).engine;
  engine.client.openWorker({
    type: 'four-eyes',
    handler: ({ userTask }, context) =>
      context.complete({}, { denied: userTask.actor === userTask.startedBy, deniedReason: 'Your own claim' }),
  });
  const claim = await engine.start('claim', {}, { as: 'ann' });

  await expect(engine.userTasks.complete('approve', {}, { as: 'ann' })).rejects.toThrow('Your own claim');
  await engine.userTasks.complete('approve', {}, { as: 'bob' });

  assertThat(claim).hasVariable('people', ['ann', 'bob']);
});
