// Secrets on a protected server with tenants: who gets a value, and that the server keeps none (spec 36 §7).
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { GrevyClient } from '@grevy/client';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { run } from '@grevy/test-support/processes/run-in-process';
import { deployed, send } from '@grevy/test-support/rest/rest-calls';
import { basic } from '@grevy/test-support/server/configured-api';
import { ManagementCalls } from '@grevy/test-support/server/management-calls';
import { type RunningServer, startServer } from '@grevy/test-support/server/running-server';

const EVENTUALLY = { timeout: 15_000, interval: 100 };
const INITIAL = 'CAMUNDA_SECURITY_INITIALIZATION';
const DEFAULT = '<default>';
/** Every value has this, and nothing else has. */
const MARK = 'zq8Xv3-value';
const REFERENCE = 'camunda.secrets.TOKEN';
const MODEL = modelToXml(`process pay
  start: startEvent
  charge: serviceTask type="=type" in.auth.header='="Bearer " + (if late then camunda.secrets.LATE else camunda.secrets.TOKEN)' in.note="=note"
  f1: start -> charge`);

const root = mkdtempSync(join(tmpdir(), 'grevy-secrets-'));
const [store, kept] = [join(root, 'store'), join(root, 'kept')];
let server: RunningServer;
let client: GrevyClient;

const request = (method: string, path: string, body: object = {}, user = 'ann') =>
  send(server, method, path, { body, headers: basic(user, user) });
const post = async (path: string, body?: object, user?: string) =>
  (await request('POST', path, body, user)).body;
const start = async (type: string, tenantId = DEFAULT, late = false) =>
  (
    await post('/process-instances', {
      processDefinitionId: 'pay',
      tenantId,
      variables: { type, late, note: REFERENCE },
    })
  ).processInstanceKey;
const poll = async (type: string, more: object = {}) =>
  (
    await post('/jobs/activation', {
      type,
      timeout: 60_000,
      maxJobsToActivate: 1,
      tenantFilter: 'ASSIGNED',
      ...more,
    })
  ).jobs;
const incidentsOf = async (processInstanceKey: string) =>
  (await post('/incidents/search', { filter: { processInstanceKey, state: 'ACTIVE' } })).items;
const grevy = (...args: string[]) =>
  run('grevy', args, {
    env: {
      ZEEBE_REST_ADDRESS: `http://${server.restAddress}`,
      CAMUNDA_BASIC_AUTH_USERNAME: 'ann',
      CAMUNDA_BASIC_AUTH_PASSWORD: 'ann',
    },
  });

const startKeptServer = () =>
  startServer(['--data', join(kept, 'data'), '--records', join(kept, 'records.ndjson')], {
    CAMUNDA_SECRETS_STORES_FILE_DEFAULT_PATH: store,
    CAMUNDA_SECURITY_AUTHENTICATION_METHOD: 'basic',
    CAMUNDA_SECURITY_AUTHENTICATION_UNPROTECTEDAPI: 'false',
    CAMUNDA_SECURITY_AUTHORIZATIONS_ENABLED: 'true',
    CAMUNDA_SECURITY_MULTITENANCY_CHECKSENABLED: 'true',
    [`${INITIAL}_USERS_0_USERNAME`]: 'ann',
    [`${INITIAL}_USERS_0_PASSWORD`]: 'ann',
    [`${INITIAL}_DEFAULTROLES_ADMIN_USERS_0`]: 'ann',
    ZEEBE_BROKER_DATA_BACKUP_STORE: 'FILESYSTEM',
    ZEEBE_BROKER_DATA_BACKUP_FILESYSTEM_BASEPATH: join(kept, 'backups'),
    ZEEBE_LOG_LEVEL: 'trace',
    MANAGEMENT_ENDPOINTS_ENABLEDBYDEFAULT: 'true',
    GREVY_COMPATIBILITY: '8.10',
  });

beforeAll(async () => {
  for (const directory of [join(store, 'acme'), join(kept, 'backups')])
    mkdirSync(directory, { recursive: true });
  writeFileSync(join(store, 'TOKEN'), `${MARK}-default\n`);
  writeFileSync(join(store, 'tls.key'), MARK);
  writeFileSync(join(store, 'acme', 'TOKEN'), `${MARK}-acme`);
  server = await startKeptServer();
  await vi.waitUntil(
    async () => (await request('POST', '/tenants', { tenantId: 'acme', name: 'Acme' })).status === 201,
    EVENTUALLY,
  );
  await request('PUT', '/tenants/acme/users/ann');
  for (const tenantId of [DEFAULT, 'acme'])
    await vi.waitUntil(
      async () => (await deployed(server, MODEL, 'pay.bpmn', basic('ann', 'ann'), tenantId)).status === 200,
      EVENTUALLY,
    );
  client = new GrevyClient({
    address: server.address,
    environment: {},
    basicAuth: { username: 'ann', password: 'ann' },
  });
});
afterAll(async () => {
  await server.stop();
  await client.close();
  rmSync(root, { recursive: true });
});

it('gives a polled job the secret of its tenant, and masks what the worker repeats', async () => {
  const instance = await start('polled', 'acme');
  const [{ jobKey, variables }] = await poll('polled');
  expect(variables).toMatchObject({ auth: { header: `Bearer ${MARK}-acme` }, note: REFERENCE });

  await post(`/jobs/${jobKey}/failure`, {
    retries: 1,
    errorMessage: `401 for ${JSON.stringify(variables)}`,
    variables,
  });
  expect(await poll('polled')).toMatchObject([{ variables }]);
  await request('PATCH', `/jobs/${jobKey}`, { changeset: { timeout: 90_000 } });
  expect((await post('/jobs/search', { filter: { jobKey } })).items).toMatchObject([
    { state: 'TIMEOUT_UPDATED', errorMessage: expect.stringContaining(`Bearer ${REFERENCE}`) },
  ]);
  await post(`/jobs/${jobKey}/completion`, { variables: { echo: variables.auth } });

  expect(
    (await post('/variables/search', { filter: { processInstanceKey: instance, name: 'echo' } })).items,
  ).toMatchObject([{ value: `{"header":"Bearer ${REFERENCE}"}` }]);
});

it('pushes a job with its secret and a lease, which the command line can override', async () => {
  const request = { type: 'pushed', timeout: 60_000, tenantIds: [DEFAULT], withLease: true };
  const stream = client.streamActivatedJobs(request)[Symbol.asyncIterator]();
  const pushed = stream.next();
  const management = new ManagementCalls(server.managementAddress);
  await expect
    .poll(async () => (await management.get('/actuator/jobstreams')).text, EVENTUALLY)
    .toContain('pushed');
  await start('pushed');

  const { value: job } = await pushed;
  await stream.return();
  expect(JSON.parse(job.variables).auth.header).toBe(`Bearer ${MARK}-default`);
  await client.failJob({
    jobKey: job.key,
    retries: 1,
    errorMessage: job.variables,
    jobLeaseToken: job.jobLeaseToken,
  });
  expect(await poll('pushed', { requestTimeout: -1 })).toEqual([]);
  await expect
    .poll(async () => (await management.get('/actuator/prometheus')).text, EVENTUALLY)
    .toMatch(/^zeebe_job_events_total\{.*action="skipped".*\} 1$/m);
  expect((await grevy('prioritize', job.key, '--to', '-4')).stdout).toBe('Set 1 job to the priority -4.\n');
  expect((await grevy('jobs', 'priority:<0')).stdout).toContain(job.key);
  expect((await grevy('instance', job.processInstanceKey)).stdout).toContain('a worker with leases');
  expect((await grevy('end-job', job.key, '--variables', '{"a":1}')).stdout).toBe(
    `Completed job ${job.key}\n`,
  );
});

it('raises an incident for a missing secret without holding up other jobs, and goes on when the secret is there', async () => {
  const blocked = await start('late', DEFAULT, true);
  const other = await start('late');

  expect(await poll('late')).toMatchObject([{ processInstanceKey: other }]);
  await expect
    .poll(() => incidentsOf(blocked), EVENTUALLY)
    .toMatchObject([
      {
        errorType: 'SECRET_RESOLUTION_ERROR',
        errorMessage: expect.stringContaining("'camunda.secrets.LATE'"),
      },
    ]);
  writeFileSync(join(store, 'LATE'), `${MARK}-late`);
  await post(`/incidents/${(await incidentsOf(blocked))[0].incidentKey}/resolution`);
  expect(await poll('late')).toMatchObject([
    { retries: 3, variables: { auth: { header: `Bearer ${MARK}-late` } } },
  ]);
});

it('does not replace a place that a client has overwritten', async () => {
  const processInstanceKey = await start('overwritten');
  const [{ elementInstanceKey }] = (await post('/jobs/search', { filter: { processInstanceKey } })).items;
  await request('PUT', `/element-instances/${elementInstanceKey}/variables`, {
    variables: { auth: { header: `Basic: ${REFERENCE}` } },
    local: true,
  });

  expect(await poll('overwritten', { requestTimeout: -1 })).toEqual([]);
  await expect
    .poll(() => incidentsOf(processInstanceKey), EVENTUALLY)
    .toMatchObject([{ errorMessage: expect.stringContaining("'auth.header' has been overwritten") }]);
});

it('reveals and lists only what the caller may, and audits it', async () => {
  await post('/users', { username: 'bob', password: 'bob', name: 'Bob' });
  await request('PUT', `/tenants/${encodeURIComponent(DEFAULT)}/users/bob`);
  await post('/authorizations', {
    ownerType: 'USER',
    ownerId: 'bob',
    resourceType: 'SECRET',
    resourceId: REFERENCE,
    permissionTypes: ['READ', 'REVEAL'],
  });
  const references = [REFERENCE, REFERENCE, 'camunda.secrets.LATE', 'camunda.secrets.../x'];

  expect(await post('/secrets/resolve', { references }, 'bob')).toMatchObject({
    resolved: [{ reference: REFERENCE, value: `${MARK}-default` }],
    errors: [{ code: 'ACCESS_DENIED' }, { code: 'INVALID_REFERENCE' }],
  });
  expect(await post('/secrets/list', {}, 'bob')).toEqual({ references: [REFERENCE] });
  expect((await request('POST', '/secrets/resolve', { references, tenantId: 'acme' }, 'bob')).status).toBe(
    403,
  );
  expect((await send(server, 'POST', '/secrets/resolve', { body: { references } })).status).toBe(401);
  expect((await request('POST', '/secrets/resolve', { references: Array(21).fill(REFERENCE) })).status).toBe(
    400,
  );
  expect(
    (await post('/secrets/resolve', { references: ['camunda.secrets.LATE'], tenantId: 'acme' })).errors,
  ).toMatchObject([{ code: 'NOT_FOUND' }]);
  expect((await grevy('secrets')).stdout).toBe(`camunda.secrets.LATE\n${REFERENCE}\n`);
  expect(
    (await post('/audit-logs/search', { filter: { actorId: 'bob', entityKey: REFERENCE } })).items,
  ).toMatchObject([{ result: 'SUCCESS' }]);
  expect(
    (await post('/audit-logs/search', { filter: { actorId: 'bob', entityKey: 'camunda.secrets.LATE' } }))
      .items,
  ).toMatchObject([{ result: 'FAIL' }]);
  expect(await post('/expression/evaluation', { expression: `=${REFERENCE}` })).toMatchObject({
    result: REFERENCE,
    referencedSecrets: [{ storeId: 'default', secretName: 'TOKEN' }],
  });
});

it.each([
  ['CAMUNDA_SECRETS_STORES_AWS_DEFAULT_REGION', 'eu-west-1', 'Mount the secrets as files'],
  ['CAMUNDA_SECRETS_STORES_GCP_DEFAULT_PROJECTID', 'shop', 'Mount the secrets as files'],
  ['CAMUNDA_SECRETS_STORES_FILE_DEFAULT_PATH', join(root, 'missing'), 'is not a directory'],
])('does not start with %s', async (name, value, message) => {
  await expect(startServer(['--ephemeral'], { [name]: value })).rejects.toThrow(message);
});

it('masks the reports on jobs that it has delivered before a restart', async () => {
  const take = async () => (await start('restarted', 'acme'), (await poll('restarted'))[0]);
  const [completed, failed, thrown, cancelled] = [await take(), await take(), await take(), await take()];
  await post(`/process-instances/${cancelled.processInstanceKey}/cancellation`);
  await server.stop();
  server = await startKeptServer();
  const { variables } = completed;
  const errorMessage = `401 for https://erp/?auth=${encodeURIComponent(variables.auth.header)}`;
  const report = async ({ jobKey }, path: string, body: object) =>
    (await request('POST', `/jobs/${jobKey}/${path}`, body)).status;

  expect([
    await report(completed, 'completion', { variables: { echo: variables.auth } }),
    await report(failed, 'failure', { retries: 0, errorMessage, variables }),
    await report(thrown, 'error', { errorCode: 'DENIED', errorMessage, variables }),
    await report(cancelled, 'completion', { variables }),
  ]).toEqual([204, 204, 204, 404]);
  expect(await incidentsOf(failed.processInstanceKey)).toMatchObject([
    { errorMessage: `401 for https://erp/?auth=Bearer%20${REFERENCE}` },
  ]);
  const filter = { processInstanceKey: completed.processInstanceKey, name: 'echo' };
  expect((await post('/variables/search', { filter })).items).toMatchObject([
    { value: `{"header":"Bearer ${REFERENCE}"}` },
  ]);
});

it('has kept no value in its data, its exported records, a backup, its metrics or its output', async () => {
  const management = new ManagementCalls(server.managementAddress);
  await management.post('/actuator/backups', { backupId: 1 });
  await expect
    .poll(async () => (await management.get('/actuator/backups/1')).text, EVENTUALLY)
    .toContain('"COMPLETED"');
  const metrics = (await management.get('/actuator/prometheus')).text;
  await server.stop();

  const files = readdirSync(kept, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => join(entry.parentPath, entry.name));
  const having = (text: string) =>
    files.filter((file) => readFileSync(file).includes(text)).map((file) => file.slice(kept.length + 1));
  expect(having(MARK)).toEqual([]);
  // The search would have found it, since it finds the reference in the same places.
  expect(new Set(having(REFERENCE).map((file) => file.split('/')[0]))).toEqual(
    new Set(['backups', 'data', 'records.ndjson']),
  );
  expect(metrics + server.output()).not.toContain(MARK);
});
