// `engine.client.userTasks`, as an application under test uses it.
import '../src/vitest.js';
import { GrevyClient } from '@grevy/client';
import { keyToText } from '@grevy/protocol';
import { describe, expect, it } from 'vitest';
import { reviewProcess } from '@grevy/test-support/models/review-process';
import { TestEngine } from '../src/index.js';
import { model } from './support/model.js';
import { removeVariable } from './support/removal.js';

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

const withTask = (id: string, attributes: string) =>
  model(`process p name=Claim\ns: startEvent\n${id}: userTask ${attributes}\nf: s -> ${id}`);
const form = (id: string) => ({ name: `${id}.form`, content: JSON.stringify({ id, components: [] }) });

describe.each(['native=true', 'header.kind=job'])('a task with %s', { tags: 'long' }, (kind) => {
  it('is shown in its new version after a migration, with the form that has replaced its own', async () => {
    await using engine = await TestEngine.start();
    await engine.deploy(form('short'), form('long'), withTask('review', `${kind} name=Review formId=short`));
    const [short, long] = ['short', 'long'].map((id) =>
      keyToText(
        engine.records.find(({ valueType, value }) => valueType === 'FORM' && value.formId === id).value
          .formKey,
      ),
    );
    const instance = await engine.start('p', { total: 5 }, { businessId: 'A-7' });
    await engine.userTasks.assign('review', 'ann');
    const filter = { processInstanceVariables: [{ name: 'total', value: '5' }] };
    const found = async () => (await engine.client.userTasks.search({ filter })).items;
    const task = { state: 'CREATED', assignee: 'ann', businessId: 'A-7', processName: 'Claim' };
    expect(await found()).toMatchObject([
      { ...task, name: 'Review', processDefinitionVersion: 1, formKey: short },
    ]);
    await engine.deploy(withTask('check', `${kind} name=Check formId=long`));

    await engine.migrate(instance, { mapping: { review: 'check' }, replaceForms: ['check'] });

    expect(await found()).toMatchObject([
      { ...task, elementId: 'check', name: 'Check', processDefinitionVersion: 2, formKey: long },
    ]);
  });

  it('has the business ID that its instance had when the task was created', async () => {
    await using engine = await TestEngine.start();
    await engine.deploy(withTask('first', `${kind}\nsecond: userTask ${kind}\ng: first -> second`));
    const { key: processInstanceKey } = await engine.start('p');

    await engine.client.assignProcessInstanceBusinessId({ processInstanceKey, businessId: 'A-7' });
    await engine.userTasks.complete('first');

    expect((await engine.client.userTasks.search()).items.map(({ businessId }) => businessId)).toEqual([
      null,
      'A-7',
    ]);
  });
});

it('finds a task by the variables that its instance still has', { tags: 'long' }, async () => {
  await using engine = await TestEngine.start();
  await engine.deploy(withTask('first', 'in.old="=1"\nsecond: userTask in.current="=1"\ng: first -> second'));
  const { key } = await engine.start('p', { kept: 1, removed: 1 });
  await engine.userTasks.complete('first');
  await removeVariable(engine, key, 'removed');

  const counts = {};
  for (const name of ['kept', 'removed', 'old', 'current']) {
    const filter = { state: 'CREATED', processInstanceVariables: [{ name, value: { $exists: true } }] };
    counts[name] = (await engine.client.userTasks.search({ filter })).items.length;
  }
  expect(counts).toEqual({ kept: 1, removed: 0, old: 0, current: 1 });
});

it(
  'gives the next step the current variables, and only to the tenant of the instance',
  { tags: 'long' },
  async () => {
    await using engine = await TestEngine.start({ tenants: ['a', 'b'] });
    const own = engine.tenant('a');
    const waiting = (id: string) =>
      model(`process p\ns: startEvent\n${id}: serviceTask type=pay\nf: s -> ${id}`);
    await own.deploy(waiting('pay'));
    const instance = await own.start('p', { kept: 1, removed: 2 });
    await removeVariable(engine, instance.key, 'removed');
    await own.deploy(waiting('charge'));
    await engine.migrate(instance, { mapping: { pay: 'charge' } });
    const request = {
      processInstanceKey: instance.key,
      elementIds: ['charge'],
      fetchVariables: ['kept', 'removed'],
    };

    const { status, variables } = await own.client.waitForNextStep(request);

    expect({ status, variables }).toEqual({ status: 'ELEMENT', variables: { kept: 1 } });
    await expect(engine.tenant('b').client.waitForNextStep(request)).rejects.toMatchObject({
      code: 'NOT_FOUND',
    });
  },
);
