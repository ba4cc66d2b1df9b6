// `client.userTasks` without a port: the embedded engine and the test engine give the same answers.
import { GrevyClient, inProcess } from '@grevy/client';
import { startServer } from '@grevy/server';
import { TestEngine } from '@grevy/testing';
import { expect, it, onTestFinished } from 'vitest';
import { modelToXml } from '@grevy/test-support/models/model-language';

const MODEL = modelToXml(`process order
  start: startEvent
  both: parallelGateway
  review: userTask native=true candidateGroups="sales,legal" priority="=urgency" in.own="=urgency" header.kind=a
  sign: userTask assignee=ada dueDate="2030-01-01T12:00:00+02:00" formKey=paper
  f1: start -> both
  f2: both -> review
  f3: both -> sign`).replace('id="review"', '$& name="Review"');

const FILTERS = [
  {},
  { state: 'CREATED' },
  { state: { $in: ['COMPLETED', 'CANCELED'] } },
  { assignee: { $exists: false } },
  { assignee: { $neq: 'ada' } },
  { assignee: { $like: 'g*e' } },
  { name: 'Review', priority: { $gte: 20 } },
  { candidateGroup: 'legal' },
  { candidateGroup: { $notIn: ['legal'] } },
  { candidateUser: { $exists: true } },
  { dueDate: { $lt: '2030-01-01T11:30:00+01:00' } },
  { processInstanceVariables: [{ name: 'urgency', value: '20' }] },
  { localVariables: [{ name: 'own', value: { $neq: '20' } }] },
  { tags: ['vip'] },
  { colour: 'red' },
];

async function embeddedClient(options: object) {
  const server = await startServer({ dataDirectory: undefined, ...options });
  const client = new GrevyClient({ transport: inProcess(server) });
  onTestFinished(async () => {
    await client.close();
    await server.stop();
  });
  return client;
}

/** What a client is told, without the keys, times and cursors that differ between engines. */
async function answersTo(client: GrevyClient) {
  const { userTasks } = client;
  const answers: unknown[] = [];
  const note = async (call: Promise<unknown>) => {
    const answer = await call.catch(({ code }) => code);
    const varying = /Key$|Cursor$|^(creation|completion)Date$/;
    answers.push(
      JSON.parse(
        JSON.stringify(answer ?? 'done', (name, value) => (varying.test(name) ? value !== null : value)),
      ),
    );
  };
  await client.deployResource({ resources: [{ name: 'order.bpmn', content: Buffer.from(MODEL) }] });
  const create = (urgency: number, tags: string[] = []) =>
    client.createProcessInstance({ bpmnProcessId: 'order', variables: { urgency }, tags });
  await client.cancelProcessInstance({ processInstanceKey: (await create(10)).processInstanceKey });
  await create(20, ['vip']);
  await create(30);

  const { items } = await userTasks.search({ filter: { state: 'CREATED' }, sort: [{ field: 'priority' }] });
  const [first, second, jobBased] = items.map(({ userTaskKey }) => ({ userTaskKey }));
  await note(userTasks.claim({ ...first, assignee: 'grace' }));
  await note(userTasks.claim({ ...first, assignee: 'ada' }));
  await note(
    userTasks.update({ ...first, changeset: { candidateUsers: ['alan'], dueDate: '2031-01-01T00:00:00Z' } }),
  );
  await note(userTasks.update({ ...first, changeset: { priority: 'high' } }));
  await note(userTasks.unassign(jobBased));
  await note(userTasks.complete(jobBased));
  await note(userTasks.complete(second));
  await note(userTasks.complete(second));
  await note(userTasks.get(first));
  await note(userTasks.get({ userTaskKey: 1 }));
  for (const filter of FILTERS) await note(userTasks.search({ filter }));
  for (const field of ['dueDate', 'name', 'priority']) {
    const sort = [{ field, order: 'DESC' }];
    const { page } = await userTasks.search({ sort, page: { limit: 3 } });
    await note(userTasks.search({ sort, page: { after: page.endCursor, limit: 2 } }));
    await note(userTasks.search({ sort, page: { before: page.endCursor } }));
  }
  return answers;
}

it('answers in a test engine as in an embedded engine', { tags: 'long' }, async () => {
  await using engine = await TestEngine.start();
  const embedded = await answersTo(await embeddedClient({ readModel: {} }));

  expect(embedded.slice(0, 10)).toMatchObject([
    ...['done', 'FAILED_PRECONDITION', 'done', 'INVALID_ARGUMENT', 'done', 'done', 'done', 'NOT_FOUND'],
    { name: 'Review', assignee: 'grace', candidateUsers: ['alan'], priority: 20 },
    'NOT_FOUND',
  ]);
  expect(await answersTo(engine.client)).toEqual(embedded);
});

it('names the option that a search in an embedded engine needs', async () => {
  const client = await embeddedClient({});

  await expect(client.userTasks.search()).rejects.toThrow('readModel: {}');
});

it('leaves the response of a mock transport as it is', async () => {
  const response = Object.freeze({ variables: '{"total":1}' });
  const client = new GrevyClient({ transport: { unary: () => async () => response } });

  expect((await client.createProcessInstanceWithResult({ bpmnProcessId: 'order' })).result).toEqual({
    total: 1,
  });
});

it('says what an embedded engine needs for documents', async () => {
  const client = await embeddedClient({});

  await expect(client.documents.upload({ content: '' })).rejects.toThrow('the option restAddress');
});
