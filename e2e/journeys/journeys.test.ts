// What most users do, on one real server with three partitions and a data directory. `npm test` runs these after the unit tier.
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { GrevyClient } from '@grevy/client';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { chargeProcess } from '@grevy/test-support/models/charge-process';
import { contactForm } from '@grevy/test-support/models/contact-form';
import { discountDecision } from '@grevy/test-support/models/discount-decision';
import { waitsForMessage, waitsForSignal } from '@grevy/test-support/models/event-processes';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { reviewProcess } from '@grevy/test-support/models/review-process';
import { run } from '@grevy/test-support/processes/run-program';
import { deployed, send } from '@grevy/test-support/rest/rest-calls';
import { type RunningServer, startServer } from '@grevy/test-support/server/running-server';

const PARTITIONS = 3;

let directory: string;
let server: RunningServer;

async function start(): Promise<void> {
  server = await startServer(['--data', directory], {
    ZEEBE_BROKER_CLUSTER_PARTITIONSCOUNT: String(PARTITIONS),
  });
}

beforeAll(async () => {
  directory = await mkdtemp(join(tmpdir(), 'grevy-journeys-'));
  await start();
});

afterAll(async () => {
  await server.stop();
  await rm(directory, { recursive: true });
});

async function call(method: string, path: string, body?: object) {
  const reply = await send(server, method, path, { body });
  expect(reply.status, `${method} ${path}: ${JSON.stringify(reply.body)}`).toBeLessThan(300);
  return reply.body;
}

async function deploy(text: string, name = 'process.bpmn'): Promise<void> {
  const response = await deployed(server, text, name);
  expect(response.status, await response.text()).toBe(200);
}

const create = async (processDefinitionId: string, variables = {}): Promise<string> =>
  (await call('POST', '/process-instances', { processDefinitionId, variables })).processInstanceKey;

/** Waits until a search finds something, and returns the first item. */
async function found(entity: string, filter: object) {
  const items = async () => (await call('POST', `/${entity}/search`, { filter })).items;
  await expect.poll(items).not.toEqual([]);
  return (await items())[0];
}

const completed = (processInstanceKey: string) =>
  found('process-instances', { processInstanceKey, state: 'COMPLETED' });

async function activate(type: string) {
  const request = { type, timeout: 60_000, maxJobsToActivate: 1, requestTimeout: 30_000 };
  return (await call('POST', '/jobs/activation', request)).jobs[0];
}

async function grevy(...args: string[]): Promise<string> {
  const env = { ZEEBE_ADDRESS: server.address, ZEEBE_REST_ADDRESS: `http://${server.restAddress}` };
  const { exitCode, stdout, stderr } = await run('grevy', args, { env });
  expect(exitCode, stderr).toBe(0);
  return stdout;
}

test('a worker completes jobs over gRPC, on every partition', async () => {
  await deploy(chargeProcess('payment'));
  const client = new GrevyClient({ address: server.address, environment: {} });
  onTestFinished(() => client.close());
  client.openWorker({
    type: 'payment',
    autoComplete: true,
    handler: async (_job, { variables }) => ({ charged: variables['total'] }),
  });

  const partitions = new Set<bigint>();
  for (let total = 1; partitions.size < PARTITIONS; total += 1) {
    const result = await client.createProcessInstanceWithResult({
      bpmnProcessId: 'payment',
      variables: { total },
    });
    expect(client.parseVariables(result.variables)).toEqual({ total, charged: total });
    partitions.add(BigInt(result.processInstanceKey) >> 51n);
  }
});

test('a message, a signal and a timer each continue an instance', async () => {
  await deploy(waitsForMessage('paid'));
  await deploy(waitsForSignal('opened'));
  await deploy(
    modelToXml(`process reminder
      start: startEvent
      wait: intermediateCatchEvent timeDuration=PT0.2S
      f1: start -> wait`),
  );
  const keys = [await create('paid', { order: 'A-1' }), await create('opened'), await create('reminder')];

  await call('POST', '/messages/publication', { name: 'paid', correlationKey: 'A-1', timeToLive: 60_000 });
  await call('POST', '/signals/broadcast', { signalName: 'opened' });

  for (const key of keys) await completed(key);
});

test('a person claims a user task, gets its form and completes it', async () => {
  await deploy(contactForm('contact'), 'contact.form');
  await deploy(reviewProcess('approval', { hasListener: false, formId: 'contact' }));
  const processInstanceKey = await create('approval');
  const { userTaskKey } = await found('user-tasks', { candidateGroup: 'sales', state: 'CREATED' });

  await call('POST', `/user-tasks/${userTaskKey}/assignment`, { assignee: 'ada' });
  const form = await call('GET', `/user-tasks/${userTaskKey}/form`);
  await call('POST', `/user-tasks/${userTaskKey}/completion`, { variables: { email: 'ada@example.com' } });

  expect(form.formId).toBe('contact');
  await completed(processInstanceKey);
  expect(await found('variables', { processInstanceKey, name: 'email' })).toMatchObject({
    value: '"ada@example.com"',
  });
});

test('a decision is evaluated, and its evaluation is found', async () => {
  await deploy(discountDecision('discount'), 'discount.dmn');

  const { output } = await call('POST', '/decision-definitions/evaluation', {
    decisionDefinitionId: 'discount',
    variables: { total: 150 },
  });

  expect(output).toBe('15');
  expect(await found('decision-instances', { decisionDefinitionId: 'discount' })).toMatchObject({
    result: '15',
  });
});

test('a job without retries has an incident, which an operator resolves', async () => {
  await deploy(chargeProcess('failing'));
  const processInstanceKey = await create('failing');
  const { jobKey } = await activate('failing');
  await call('POST', `/jobs/${jobKey}/failure`, { retries: 0, errorMessage: 'The bank is closed' });
  const { incidentKey, errorMessage } = await found('incidents', { processInstanceKey });

  await call('PATCH', `/jobs/${jobKey}`, { changeset: { retries: 1 } });
  await call('POST', `/incidents/${incidentKey}/resolution`);
  await call('POST', `/jobs/${(await activate('failing')).jobKey}/completion`);

  expect(errorMessage).toBe('The bank is closed');
  await completed(processInstanceKey);
});

test('the command line migrates an instance to a new version', async () => {
  await deploy(chargeProcess('moving'));
  const processInstanceKey = await create('moving');
  await deploy(chargeProcess('moving').replace('name="Charge"', 'name="Charge a card"'));
  await found('element-instances', { processInstanceKey, elementId: 'charge' });
  await found('process-definitions', { processDefinitionId: 'moving', version: 2 });

  await grevy('migrate', processInstanceKey, '--yes');

  await found('process-instances', { processInstanceKey, processDefinitionVersion: 2 });
  expect(await activate('moving')).toMatchObject({ processInstanceKey, processDefinitionVersion: 2 });
});

test('the pages, the probes and the metrics are served', async () => {
  const get = (address: string, path: string) => fetch(`http://${address}${path}`);

  for (const page of ['/operate', '/tasklist']) {
    expect(await (await get(server.restAddress, page)).text()).toContain('<script');
  }
  expect((await get(server.managementAddress, '/ready')).status).toBe(204);
  expect(await (await get(server.managementAddress, '/actuator/prometheus')).text()).toContain(
    'zeebe_health',
  );
});

test('an instance and its history outlive a killed server', async () => {
  await deploy(chargeProcess('lasting'));
  const processInstanceKey = await create('lasting', { customer: 'Grace' });

  await server.stop('SIGKILL');
  await start();

  await call('POST', `/jobs/${(await activate('lasting')).jobKey}/completion`);
  await completed(processInstanceKey);
  expect(await grevy('instances', 'state:completed', 'var.customer=Grace')).toContain(processInstanceKey);
});
