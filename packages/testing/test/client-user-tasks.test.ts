// `engine.client.userTasks`, as an application under test uses it.
import '../src/vitest.js';
import { GrevyClient } from '@grevy/client';
import { keyToText } from '@grevy/protocol';
import { expect, it } from 'vitest';
import { reviewProcess } from '@grevy/test-support/models/review-process';
import { TestEngine } from '../src/index.js';

const review = (hasListener: boolean) => ({
  name: 'review.bpmn',
  content: reviewProcess('p', { hasListener }),
});

it('finds, claims and completes a task', async () => {
  await using engine = await TestEngine.start({ now: '2026-03-01T09:00:00Z' });
  await engine.deploy(review(false));
  const instance = await engine.start('p');
  const { userTasks } = new GrevyClient(engine.connection);

  const { items } = await userTasks.search({ filter: { candidateGroup: 'sales', state: 'CREATED' } });
  expect(items).toMatchObject([{ name: 'Review', creationDate: '2026-03-01T09:00:00.000Z' }]);
  const [{ userTaskKey }] = items;
  await userTasks.claim({ userTaskKey, assignee: 'ada' });
  await userTasks.complete({ userTaskKey, variables: { isApproved: true } });

  expect(instance).toHaveCompleted();
  expect(instance).toHaveVariable('isApproved', true);
  expect(await userTasks.get({ userTaskKey })).toMatchObject({ state: 'COMPLETED', assignee: 'ada' });
});

it('lets the test deny a completion that waits for its listener', async () => {
  await using engine = await TestEngine.start();
  await engine.deploy(review(true));
  await engine.start('p');
  const { userTasks } = engine.client;
  const userTaskKey = engine.userTasks.at('review').key;

  const refusal = userTasks.complete({ userTaskKey }).catch((error: unknown) => error);
  await engine.idle();
  expect(await userTasks.get({ userTaskKey })).toMatchObject({ state: 'COMPLETING' });
  const jobKey = keyToText(engine.records.findLast(({ valueType }) => valueType === 'JOB').key);
  await engine.client.completeJob({ jobKey, result: { denied: true, deniedReason: 'Too much' } });

  expect(await refusal).toMatchObject({
    code: 'FAILED_PRECONDITION',
    message: expect.stringContaining('Too much'),
  });
});

it('keeps the tasks of a tenant from the others', async () => {
  await using engine = await TestEngine.start({ tenants: ['a', 'b'] });
  const [own, other] = [engine.tenant('a'), engine.tenant('b')];
  await own.deploy(review(false));
  await own.start('p');
  const [{ userTaskKey }] = (await own.client.userTasks.search()).items;

  expect((await other.client.userTasks.search({ filter: { tenantId: 'a' } })).items).toEqual([]);
  await expect(other.client.userTasks.get({ userTaskKey })).rejects.toMatchObject({ code: 'NOT_FOUND' });
  await expect(other.client.userTasks.complete({ userTaskKey })).rejects.toMatchObject({ code: 'NOT_FOUND' });
});
