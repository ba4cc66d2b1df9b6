// Each kind of alert, from an engine with three partitions and two tenants to a real SMTP server and a webhook.
import { once } from 'node:events';
import { createServer } from 'node:http';
import { json } from 'node:stream/consumers';
import { pino } from 'pino';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { filterOf, INSTANCE_TERMS } from '@grevy/api/search';
import { deployed } from '@grevy/test-support/rest/rest-calls';
import {
  alertEnvironment,
  deadlines,
  oneStepProcess,
  STEPS,
} from '@grevy/test-support/server/alerted-processes';
import { basic } from '@grevy/test-support/server/configured-api';
import { ManagementCalls } from '@grevy/test-support/server/management-calls';
import { Approvals, EVENTUALLY } from '@grevy/test-support/server/notified-people';
import { MailServer } from '@grevy/test-support/servers/mail-server';
import { loadConfiguration } from '../src/configuration/load-configuration.js';
import { startServer } from '../src/start-server.js';

const host = '127.0.0.1';
const tenantId = 'north';
const posts = [];
const webhook = createServer(async (request, response) => {
  posts.push(await json(request));
  response.end();
});
let mailServer: MailServer;
let server;
const rest = () => ({ restAddress: `${host}:${server.restAddress.port}` });
const api = new Approvals(rest);

beforeAll(async () => {
  mailServer = await MailServer.start();
  await once(webhook.listen(0, host), 'listening');
  const environment = {
    ...alertEnvironment(mailServer),
    GREVY_NOTIFICATIONS_EMAIL_ALERTRECIPIENTS: 'north=north@example.com,south=south@example.com',
    GREVY_NOTIFICATIONS_WEBHOOK_URL: `http://${host}:${webhook.address().port}/hook`,
    GREVY_NOTIFICATIONS_WEBHOOK_ALERTS: 'all',
    GREVY_REST_MASKEDVARIABLES: 'surname',
    GREVY_DATA_EPHEMERAL: 'true',
    GREVY_ENGINE_MAXLOOPSTEPS: '1000',
    CAMUNDA_SECURITY_MULTITENANCY_CHECKSENABLED: 'true',
    CAMUNDA_SECURITY_INITIALIZATION_DEFAULTROLES_ADMIN_USERS_0: 'cleo',
    ZEEBE_BROKER_CLUSTER_PARTITIONSCOUNT: '3',
    ZEEBE_CLOCK_CONTROLLED: 'true',
  };
  const options = loadConfiguration({ environment }).server;
  const ports = {
    host,
    port: 0,
    managementHost: host,
    managementPort: 0,
    rest: { ...options.rest, host, port: 0 },
  };
  server = await startServer({ ...options, ...ports, logger: pino({ level: 'silent' }) });
  for (const each of ['north', 'south']) {
    await api.call('POST', '/tenants', { tenantId: each, name: each });
    await api.call('PUT', `/tenants/${each}/users/cleo`);
  }
});
afterAll(async () => {
  await server?.stop();
  await mailServer.stop();
  webhook.close();
});

/** Deploys a version of the process, and returns the keys of its new instances. Their job type is the ID of the process. */
async function start(id: string, step: string, count = 1, extensions = ''): Promise<readonly string[]> {
  const response = await deployed(
    rest(),
    oneStepProcess(id, step, extensions),
    'a.bpmn',
    basic('cleo', 'cleo'),
    tenantId,
  );
  const { processDefinitionKey } = (await response.json()).deployments[0].processDefinition;
  const creation = { processDefinitionKey, tenantId, variables: { type: id, surname: 'Okafor' } };
  const created = await Promise.all(
    Array.from({ length: count }, () => api.call('POST', '/process-instances', creation)),
  );
  return created.map(({ processInstanceKey }) => processInstanceKey);
}

const change = (keys: readonly string[], operation: string) =>
  Promise.all(keys.map((key) => api.call('POST', `/process-instances/${key}/${operation}`)));

const poll = (type: string, tenantIds = [tenantId]) =>
  api.call('POST', '/jobs/activation', {
    type,
    tenantIds,
    timeout: 1e12,
    maxJobsToActivate: 9,
    requestTimeout: -1,
  });

/** Waits for these alerts of the process, and for three more checks, which must bring no other. */
async function expectAlerts(id: string, ...expected: readonly string[]) {
  const own = () => posts.filter(({ alert }) => alert.processDefinitionId === id);
  const seen = () => own().map(({ type, alert }) => `${alert.kind} ${type.replace('grevy.alert.', '')}`);
  await expect.poll(seen, EVENTUALLY).toEqual(expected);
  const management = new ManagementCalls(`${host}:${server.managementAddress.port}`);
  const checks = async () => (await management.metric('grevy_alerts_webhook_checks_total')) ?? 0;
  const before = await checks();
  await expect.poll(checks, EVENTUALLY).toBeGreaterThan(before + 3);
  expect(seen()).toEqual(expected);
  return own();
}

async function expectLinkToList({ link }, keys: readonly string[]): Promise<void> {
  const { process, tenant, q } = Object.fromEntries(new URL(link).searchParams);
  const filter = { ...filterOf([q], INSTANCE_TERMS), processDefinitionId: process, tenantId: tenant };
  const { items } = await api.call('POST', '/process-instances/search', { filter });
  expect(items.map(({ processInstanceKey }) => processInstanceKey).sort()).toEqual(keys.toSorted());
}

test('one cause on all partitions and in two versions is one alert, for the recipients of its tenant', async () => {
  const keys = [
    ...(await start('order', STEPS.incident, 6)),
    ...(await start('order', STEPS.incident, 3, ' ')),
  ];
  await change(keys.splice(0, 2), 'cancellation');
  const [post] = await expectAlerts('order', 'incidents firing');
  expect(post.alert).toMatchObject({ tenantId, elementId: 'step', errorType: 'EXTRACT_VALUE_ERROR' });
  expect(post.link).toMatch(/^https:\/\/example.com\/grevy\/operate\/processes\?.*cause/);
  await expectLinkToList(post, keys);
  await expect.poll(() => mailServer.about('order'), EVENTUALLY).toHaveLength(1);

  await change(keys, 'cancellation');
  await expectAlerts('order', 'incidents firing', 'incidents cleared');
  await expect
    .poll(() => mailServer.about('order'), EVENTUALLY)
    .toEqual([
      'north@example.com Alert: Incidents – order – step',
      'north@example.com Cleared: Incidents – order – step',
    ]);
});

test('an alert has neither a masked value nor its hash', async () => {
  await poll('masked');
  await start('masked', STEPS.job);
  let job;
  await expect.poll(async () => (job = (await poll('masked')).jobs[0]), EVENTUALLY).toBeDefined();
  await api.call('POST', `/jobs/${job.jobKey}/failure`, { retries: 0, errorMessage: 'Okafor is unknown' });
  const [post] = await expectAlerts('masked', 'incidents firing');
  expect(post.alert).toMatchObject({ count: 1, errorMessage: '(hidden) is unknown' });
  expect(post.link).not.toContain('cause');
  expect(JSON.stringify(post)).not.toContain('Okafor');
});

test('a new status code is a new alert, and errors that name customers share one', async () => {
  const failAll = async (id: string, messages: readonly string[]) => {
    await poll(id);
    await start(id, STEPS.job, messages.length);
    const jobs = [];
    await expect.poll(async () => jobs.push(...(await poll(id)).jobs), EVENTUALLY).toBe(messages.length);
    await Promise.all(
      jobs.map(({ jobKey }, index) =>
        api.call('POST', `/jobs/${jobKey}/failure`, { retries: 0, errorMessage: messages[index] }),
      ),
    );
  };
  await failAll(
    'account',
    [...'ABCDEFGHIJKLMNOPQRSTUVWXY'].map((initial) => `No account for ${initial}. Berg`),
  );
  await expect.poll(() => posts.some(({ alert }) => alert.causes !== undefined), EVENTUALLY).toBe(true);
  await failAll('charge', ['Request failed with status code 404']);
  await expectAlerts('charge', 'incidents firing');
  await failAll('charge', ['Request failed with status code 503']);
  const [, post] = await expectAlerts('charge', 'incidents firing', 'incidents firing');
  expect(post.alert.errorMessage).toContain('503');
});

test('jobs are unserved until a worker of their tenant asks, unless their instance is suspended', async () => {
  await poll('ship', ['south']);
  const keys = await start('ship', STEPS.job);
  const both = ['unserved-jobs firing', 'unserved-jobs cleared'];
  const [post] = await expectAlerts('ship', both[0]);
  expect(post.alert).toMatchObject({ jobType: 'ship', count: 1 });
  await expectLinkToList(post, keys);
  await change(keys, 'suspension');
  await expectAlerts('ship', ...both);
  await change(keys, 'resumption');
  await expectAlerts('ship', ...both, both[0]);
  await poll('ship');
  await expectAlerts('ship', ...both, ...both);
});

test('only the jobs that a policy pauses need no worker', async () => {
  const scope = { tenantId, jobType: 'print', processDefinitionId: 'print', elementId: 'step' };
  const policy = (action: string, others = {}) =>
    api.call('POST', `/grevy/job-policies/${action}`, { ...scope, ...others });
  for (const others of [{}, { tenantId: 'south' }, { processDefinitionId: 'other' }, { elementId: 'other' }])
    await policy('pause', others);
  await start('print', STEPS.job);
  await expectAlerts('print');
  await policy('resumption');
  await expectAlerts('print', 'unserved-jobs firing');
});

test('a stopped loop is not also reported as a cause of incidents', async () => {
  const keys = await start('spin', STEPS.loop);
  const [post] = await expectAlerts('spin', 'stopped-loops firing');
  await expectLinkToList(post, keys);
  await change(keys, 'cancellation');
  await expectAlerts('spin', 'stopped-loops firing', 'stopped-loops cleared');
});

test('a task for an unknown user is reported without a masked name', async () => {
  const step =
    '<userTask id="step"><extensionElements><zeebe:assignmentDefinition assignee="=surname" /></extensionElements></userTask>';
  await start('review', step, 3);
  const sent = await expectAlerts('review', 'unreachable-tasks firing');
  const { items } = await api.call('GET', '/grevy/problems');
  expect(items.at(-1)).toMatchObject({ kind: 'unreachable-tasks', count: 3 });
  expect(JSON.stringify(sent)).not.toContain('Okafor');
  expect(items.at(-1).assignee).toBe('(hidden)');
});

test('instances miss the deadline of their own version, and a user task needs no worker', async () => {
  const startMs = Date.UTC(2200, 0, 1);
  await api.pinClock(startMs);
  const keys = await start('claim', STEPS.userTask, 3, deadlines('PT1H'));
  await api.pinClock(startMs + 1);
  await start('claim', STEPS.userTask, 1, deadlines('PT1H'));
  await start('claim', STEPS.userTask, 1, deadlines('soon'));
  await api.pinClock(startMs + 3_600_000);
  await expectAlerts('claim');
  await api.pinClock(startMs + 3_600_001);
  const [post] = await expectAlerts('claim', 'deadlines firing');
  expect(post.alert).toMatchObject({ deadline: 'PT1H', count: 3 });
  await expectLinkToList(post, keys);
  await change(keys, 'cancellation');
  await expectAlerts('claim', 'deadlines firing', 'deadlines cleared');
});
