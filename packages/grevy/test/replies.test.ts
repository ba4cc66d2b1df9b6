// The law of replies, in the embedded engine and in the test engine: however many requests are sent at once, each gets the reply to
// its own message, or is told that the model cannot tell the replies apart.
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { GrevyClient, inProcess } from '@grevy/client';
import { seededRandom } from '@grevy/runtime';
import { startServer } from '@grevy/server';
import { TestEngine } from '@grevy/testing';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { modelToXml } from '@grevy/test-support/models/model-language';
import {
  changePlan,
  changePlanAlone,
  openPricing,
  REPLYING,
  REPLYING_RESOURCES,
  startReplying,
} from '@grevy/test-support/models/replying-processes';

const SEED = process.env['GREVY_SEED'] === 'random' ? Date.now() % 2 ** 31 : 1;

const resources = [
  `process order
  start: startEvent onMessage=order
  check: serviceTask type="=type"
  accepted: intermediateThrowEvent
  ship: userTask native=true
  f1: start -> check
  f2: check -> accepted
  f3: accepted -> ship`,
  `process audit
  start: startEvent onMessage=order
  note: userTask native=true
  f1: start -> note`,
  `process claim
  start: startEvent
  rest: receiveTask message=claim correlationKey="=id"
  fork: parallelGateway
  call: callActivity calls=assess
  failed: boundaryEvent attachedTo=call error=E1
  refuse: scriptTask script="=0" result=amount
  note: scriptTask script="=true" result=isNoted
  f1: start -> rest
  f2: rest -> fork
  f3: fork -> call
  f4: fork -> note
  f5: failed -> refuse`,
  `process assess
  start: startEvent
  rate: serviceTask type="=type"
  f1: start -> rate`,
].map((model, index) => ({ name: `${index}.bpmn`, content: Buffer.from(modelToXml(model)) }));

const testEngine = (options) => () => TestEngine.start({ partitions: 3, ...options });
const ENGINES = {
  'the embedded engine': async () => {
    const server = await startServer({ dataDirectory: undefined, readModel: {}, partitionCount: 3 });
    const client = new GrevyClient({ transport: inProcess(server) });
    return { client, close: () => client.close().then(() => server.stop()) };
  },
  'the test engine': testEngine({}),
  'a test engine with one command in a batch': testEngine({ settings: { maxCommandsInBatch: 1 } }),
};

for (const name of Object.keys(ENGINES))
  describe(name, name === 'the test engine' ? {} : { tags: 'long' }, () => describeReplies(name));

it('keeps the marks of open work and the given replies over a restart', { tags: 'long' }, async () => {
  const dataDirectory = await mkdtemp(join(tmpdir(), 'replies-'));
  onTestFinished(() => rm(dataDirectory, { recursive: true }));
  async function withServer(use) {
    const server = await startServer({ dataDirectory, readModel: {} });
    const client = new GrevyClient({ transport: inProcess(server) });
    try {
      return await use(client);
    } finally {
      await client.close();
      await server.stop();
    }
  }
  const wait = { fetchVariables: ['price'], requestTimeout: 0 };
  const message = {
    bpmnProcessId: 'local-variables',
    name: 'local-variables-change',
    correlationKey: 'a',
    ...wait,
  };
  const sent = await withServer(async (client) => {
    await client.deployResource({ resources: REPLYING_RESOURCES });
    await client.createProcessInstance({ bpmnProcessId: 'local-variables', variables: { id: 'a' } });
    return Promise.all([1, 2].map((plan) => client.cases.requestReply({ ...message, variables: { plan } })));
  });
  const prices = async (client) => {
    openPricing(client, async () => {});
    const replies = sent.map((each) =>
      client.cases.waitForReply({ ...each, ...wait, requestTimeout: 600_000 }),
    );
    return (await Promise.all(replies)).map(({ variables }) => variables.price);
  };

  expect([await withServer(prices), await withServer(prices)]).toEqual([
    [10, 20],
    [10, 20],
  ]);
});

function describeReplies(name) {
  const random = seededRandom(SEED);
  let engine, client;
  beforeAll(async () => {
    ({ client } = engine = await ENGINES[name]());
    await client.deployResource({ resources: [...REPLYING_RESOURCES, ...resources] });
    openPricing(client, () => sleep(random() * 10));
  });
  afterAll(() => engine.close());

  async function takeJob(type) {
    for (;;)
      for await (const { jobs } of client.activateJobs({
        type,
        timeout: 600_000,
        maxJobsToActivate: 1,
        worker: 'test',
      }))
        return { jobKey: jobs[0].key };
  }

  it.each(Object.keys(REPLYING))(
    `gives each of many requests its own reply: %s, seed ${SEED}`,
    async (id) => {
      const keys = ['a', 'b', 'c'];
      await Promise.all(keys.map((key) => startReplying(client, id, key)));

      // Plans repeat, because a value that does not change leaves no record.
      const request = (key) =>
        sleep(random() * 20).then(() => changePlan(client, id, key, Math.floor(random() * 5)));
      const statuses = await Promise.all(
        keys.flatMap((key) => Array.from({ length: 8 }, () => request(key))),
      );

      if (REPLYING[id].outcomes.includes('AMBIGUOUS')) expect(statuses).toContain('AMBIGUOUS');
      else expect(statuses).toContain('COMPLETED');
      for (const plan of [7, 7, 8]) await changePlanAlone(client, id, 'a', plan);
    },
  );

  it('gives the same reply again after later messages, also with a large value', async () => {
    await startReplying(client, 'shared-variables', 'again');
    const message = {
      bpmnProcessId: 'shared-variables',
      name: 'shared-variables-change',
      correlationKey: 'again',
    };
    const send = (variables) =>
      client.cases.requestReply({ ...message, variables, fetchVariables: ['price', 'text', 'big'] });
    const text = 'x'.repeat(10_000);
    const first = await send({ plan: 1, text, big: 2n ** 60n + 1n });
    expect(first).toMatchObject({ triggeredElementId: 'changed', elementId: 'price' });
    expect(first.variables).toEqual({ price: 10, text, big: 2n ** 60n + 1n });
    for (let plan = 2; plan < 8; plan++) await send({ plan, text: '' });

    const again = (...fetchVariables) => client.cases.waitForReply({ ...first, fetchVariables });
    expect((await again('price')).variables).toEqual({ price: 10 });
    expect((await again('text')).variables).toEqual({ text });
    await expect(again('plan')).rejects.toMatchObject({ code: 'INVALID_ARGUMENT' });
    await expect(
      client.cases.waitForReply({ ...first, messageKey: '1', fetchVariables: [] }),
    ).rejects.toMatchObject({ code: 'NOT_FOUND' });
  });

  it('follows the new instance of the named process through a timeout and an incident', async () => {
    const wait = { elementIds: ['accepted'], fetchVariables: ['total'] };
    const send = (bpmnProcessId, elementIds = []) =>
      client.cases.requestReply({
        bpmnProcessId,
        name: 'order',
        variables: { type: 'check' },
        ...wait,
        elementIds,
        requestTimeout: 0,
      });
    const sent = await send('order', wait.elementIds);
    expect(sent).toMatchObject({ status: 'TIMEOUT', variables: {} });
    const reply = (more = {}) =>
      client.cases.waitForReply({ ...sent, ...wait, requestTimeout: 600_000, ...more });

    const job = await takeJob('check');
    await client.failJob({ ...job, retries: 0, errorMessage: 'down' });
    const { status, incidents } = await reply();
    expect([status, incidents]).toMatchObject(['INCIDENT', [{ elementId: 'check', errorMessage: 'down' }]]);
    await client.updateJobRetries({ ...job, retries: 1 });
    await client.resolveIncident({ incidentKey: incidents[0].incidentKey });
    await client.completeJob({ ...job, variables: { total: 5 } });
    await client.setVariables({ elementInstanceKey: sent.processInstanceKey, variables: { total: 6 } });
    expect(await reply()).toMatchObject({
      status: 'ELEMENT',
      elementId: 'accepted',
      variables: { total: 5 },
    });
    await expect(reply({ elementIds: [] })).rejects.toThrow(/elementIds \["accepted"\]/);

    const audits = async () =>
      (await client.userTasks.search({ filter: { elementId: 'note' } })).items.length;
    expect(await audits()).toBe(1);
    expect(await send('claim')).toMatchObject({
      status: 'NOT_CORRELATED',
      reason: expect.stringMatching(/'claim'.* may be suspended/),
    });
    expect(await audits()).toBe(1);
    await expect(send('audit', wait.elementIds)).rejects.toThrow("has an element 'accepted'");
    expect(await audits()).toBe(1);
    const audit = await send('audit');
    const { processInstanceKey } = audit;
    const end = reply({ ...audit, elementIds: [], requestTimeout: 600_000 });
    await client.cancelProcessInstance({ processInstanceKey });
    expect((await end).status).toBe('TERMINATED');
    expect((await client.cases.get({ processInstanceKey })).instance.processDefinitionId).toBe('audit');
  });

  it('follows a path through a fork, a called instance and an error', async () => {
    await client.createProcessInstance({ bpmnProcessId: 'claim', variables: { id: 'c', amount: 9 } });
    const wait = { fetchVariables: ['amount', 'isNoted'], requestTimeout: 600_000 };
    const send = () =>
      client.cases.requestReply({ bpmnProcessId: 'claim', name: 'claim', correlationKey: 'c', ...wait });
    let sent = await send();
    while (sent.status === 'NOT_CORRELATED') sent = await send();
    expect(sent).toMatchObject({ status: 'INCIDENT', incidents: [{ elementId: 'rate' }] });

    const [{ incidentKey, processInstanceKey }] = sent.incidents;
    await client.setVariables({ elementInstanceKey: processInstanceKey, variables: { type: 'assess' } });
    await client.resolveIncident({ incidentKey });
    const reply = client.cases.waitForReply({ ...sent, ...wait });
    await client.throwError({ ...(await takeJob('assess')), errorCode: 'E1' });
    expect(await reply).toMatchObject({
      status: 'COMPLETED',
      elementId: 'refuse',
      variables: { amount: 0, isNoted: true },
    });
  });
}
