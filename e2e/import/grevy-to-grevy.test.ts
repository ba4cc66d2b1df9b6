// A shop on a bad day moves from one Grevy to another with the real commands: three partitions, two versions, identity data and documents.
import { cpSync, existsSync, mkdtempSync, readFileSync, rmSync, truncateSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { expectContent, pathOf } from '@grevy/test-support/rest/document-calls';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { deployed, send } from '@grevy/test-support/rest/rest-calls';
import { type RunningServer, startServer } from '@grevy/test-support/server/running-server';
import { fillWithUntidyData } from '@grevy/test-support/untidy-data/fill.mjs';
import { call, grevy, headersOf, search, type Server, succeeded } from './moves.js';

const EVENTUALLY = { timeout: 30_000, interval: 200 };
const CONTRACT = Buffer.from('%PDF\r\n--\r\n\u0000ÿ Vertrag');
const LIMITS = '{"max":9223372036854775807}';
const directory = mkdtempSync(join(tmpdir(), 'grevy-move-'));
const bundle = join(directory, 'bundle');
const running: RunningServer[] = [];
let source: Server;
let target: Server;
let orders: { key: string; fate: string; orderId: string; version: number }[];
let contract;
let activatedJob;
let shownBySource;

async function secured(password: string, partitions = 3, env = {}): Promise<Server> {
  const server = await startServer(['--ephemeral'], {
    ZEEBE_BROKER_CLUSTER_PARTITIONSCOUNT: String(partitions),
    CAMUNDA_SECURITY_AUTHENTICATION_UNPROTECTEDAPI: 'false',
    CAMUNDA_SECURITY_AUTHORIZATIONS_ENABLED: 'true',
    CAMUNDA_SECURITY_INITIALIZATION_USERS_0_USERNAME: 'root',
    CAMUNDA_SECURITY_INITIALIZATION_USERS_0_PASSWORD: password,
    CAMUNDA_SECURITY_INITIALIZATION_DEFAULTROLES_ADMIN_USERS_0: 'root',
    ...env,
  });
  running.push(server);
  return { restAddress: server.restAddress, user: ['root', password] };
}

/** What applications and operators see of everything that runs. */
async function shownBy(server: Server) {
  const rows = async (kind: string, filter: object, ...fields: string[]) =>
    (await search(server, kind, filter))
      .map((item) => JSON.stringify(fields.map((field) => item[field])))
      .sort();
  const active = { state: 'ACTIVE' };
  return {
    definitions: await rows(
      'process-definitions',
      {},
      'processDefinitionKey',
      'processDefinitionId',
      'version',
      'versionTag',
    ),
    instances: await rows(
      'process-instances',
      active,
      'processInstanceKey',
      'startDate',
      'businessId',
      'tags',
      'parentProcessInstanceKey',
      'hasIncident',
    ),
    elements: await rows('element-instances', active, 'elementInstanceKey', 'elementId'),
    incidents: await rows('incidents', active, 'incidentKey', 'errorMessage', 'creationTime', 'jobKey'),
    tasks: await rows('user-tasks', { state: 'CREATED' }, 'userTaskKey', 'assignee', 'candidateGroups'),
  };
}

const importStatus = (server: Server) => call(server, 'GET', '/grevy/import');
const orderWith = (fate: string) => orders.find((order) => order.fate === fate && order.version === 1);
const stateOf = async (key: string) => (await call(target, 'GET', `/process-instances/${key}`)).state;
const activate = async (server: Server, type: string) =>
  (
    await call(server, 'POST', '/jobs/activation', {
      type,
      timeout: 3_600_000,
      maxJobsToActivate: 1,
      requestTimeout: 10_000,
    })
  ).jobs[0];

beforeAll(async () => {
  [source, target] = await Promise.all([secured('old password'), secured('new password')]);
  ({ orders } = await fillWithUntidyData(`http://${source.restAddress}`, { headers: headersOf(source) }));
  await call(source, 'POST', '/users', { username: 'rita', password: 'secret', name: 'Rita Souza' });
  await call(source, 'POST', '/groups', { groupId: 'sales', name: 'Vertrieb' });
  await call(source, 'PUT', '/groups/sales/users/rita');
  await call(source, 'POST', '/grevy/ready-roles', {
    ownerType: 'GROUP',
    ownerId: 'sales',
    role: 'clerk',
    processes: ['order'],
  });
  await call(source, 'POST', '/tenants', { tenantId: 'acme', name: 'Acme' });
  await call(source, 'POST', '/cluster-variables/global', `{"name":"limits","value":${LIMITS}}`);
  await call(source, 'POST', '/cluster-variables/tenants/acme', {
    name: 'region',
    value: 'EU',
    metadata: { rank: 2 },
  });
  await call(source, 'POST', '/global-task-listeners', {
    id: 'audit',
    type: 'audit',
    eventTypes: ['canceling'],
  });
  const form = new FormData();
  form.append('file', new Blob([CONTRACT], { type: 'application/pdf' }), 'Vertrag ü.pdf');
  const uploaded = await fetch(`http://${source.restAddress}/v2/documents`, {
    method: 'POST',
    body: form,
    headers: headersOf(source),
  });
  contract = await uploaded.json();
  const variables = { contracts: [contract, { ...contract, documentId: 'deleted' }] };
  await call(source, 'PUT', `/element-instances/${orderWith('waitsForApproval').key}/variables`, {
    variables,
  });
  activatedJob = await activate(source, 'send-mail');
  await call(target, 'POST', '/users', { username: 'olga', password: 'secret' });
  await call(target, 'POST', '/grevy/ready-roles', { ownerType: 'USER', ownerId: 'olga', role: 'operator' });
});

afterAll(async () => {
  await Promise.all(running.map((server) => server.stop('SIGKILL')));
  rmSync(directory, { recursive: true });
});

describe('a move from Grevy to Grevy', () => {
  test('the export holds the source, and check finds every instance exact without a server', async () => {
    expect(await succeeded(source, 'export', '--out', bundle)).toContain('The server stays on hold');
    shownBySource = await shownBy(source);
    const refused = await send(source, 'POST', '/process-instances', {
      body: { processDefinitionId: 'order' },
      headers: headersOf(source),
    });
    expect(refused.status).toBe(503);

    const text = await succeeded(undefined, 'import', 'check', bundle);
    expect(text).toMatch(/PROCESS +EXACT +DERIVED +REJECTED/);
    expect(text).toMatch(/\norder +\d+ +0 +0\n/);
    expect(text).toMatch(/no password.*\n {2}(root|rita)\n/);
    expect(text).toMatch(/does not have them:\n {2}deleted /);
    expect(text).toContain('All instances are exact.');
    expect(readFileSync(join(bundle, 'identity.jsonl'), 'utf8')).not.toContain('scrypt');
  });

  test('a count of running instances from elsewhere has to match', async () => {
    const count = shownBySource.instances.length;
    await succeeded(undefined, 'import', 'check', bundle, '--running-instances', String(count));
    const { exitCode, stdout } = await grevy(
      undefined,
      'import',
      'check',
      bundle,
      '--running-instances',
      String(count + 1),
    );
    expect(stdout).toContain(
      `The source has ${count + 1} running process instances, but the bundle has ${count}.`,
    );
    expect(exitCode).toBe(1);
  });

  test('a damaged, cut or foreign bundle and a user with few rights leave the target unchanged', async () => {
    const before = await importStatus(target);
    const damages: Record<string, (copy: string) => void> = {
      'hierarchies.jsonl is cut short': (copy) => truncateSync(join(copy, 'hierarchies.jsonl'), 5_000),
      'does not match its checksum': (copy) =>
        writeFileSync(
          join(copy, 'messages.jsonl'),
          readFileSync(join(copy, 'messages.jsonl'), 'utf8').replace('true', 'null'),
        ),
      'is not a bundle': (copy) => writeFileSync(join(copy, 'manifest.json'), '{"manifest_version":3}'),
    };
    for (const [index, [message, damage]] of Object.entries(damages).entries()) {
      const copy = join(directory, `damaged-${index}`);
      cpSync(bundle, copy, { recursive: true });
      damage(copy);
      expect(await grevy(target, 'import', 'apply', copy)).toMatchObject({
        exitCode: 1,
        stderr: expect.stringContaining(message),
      });
    }
    const olga = { ...target, user: ['olga', 'secret'] } as const;
    for (const args of [
      ['import', 'apply', bundle],
      ['export', '--out', join(directory, 'denied')],
    ])
      expect(await grevy(olga, ...args)).toMatchObject({
        exitCode: 1,
        stderr: expect.stringContaining('(FORBIDDEN)'),
      });
    expect(existsSync(join(directory, 'denied'))).toBe(false);

    const withoutPositions = ({ partitions }) => partitions.map(({ position: _, ...partition }) => partition);
    expect(withoutPositions(await importStatus(target))).toEqual(withoutPositions(before));
    expect(await search(target, 'users')).toHaveLength(2);
  });

  test('the source itself is no target, and is not released by mistake', async () => {
    const { exitCode, stdout } = await grevy(source, 'import', 'apply', bundle);
    expect(stdout).toContain('on hold for an export');
    expect(stdout).toContain('The server is unchanged.');
    expect(exitCode).toBe(1);
    expect(await grevy(source, 'import', 'release')).toMatchObject({
      exitCode: 1,
      stderr: expect.stringContaining('--lift-hold'),
    });
  });

  test('a skipped instance is left out whole, verify notices that, and abort deletes the import', async () => {
    const skipped = orderWith('childFails').key;
    const [child] = await search(source, 'process-instances', {
      parentProcessInstanceKey: skipped,
      state: 'ACTIVE',
    });
    const file = join(directory, 'skip.txt');
    writeFileSync(
      file,
      `\ufeff# saved by PowerShell\r\n${child.processInstanceKey} # a called instance\r\n`,
      'utf16le',
    );

    expect(await succeeded(target, 'import', 'apply', bundle, '--skip', file)).toMatch(
      /\norder +\d+ +0 +0 +1\n/,
    );
    await succeeded(target, 'import', 'verify', bundle, '--skip', file);
    expect(await grevy(target, 'import', 'verify', bundle)).toMatchObject({
      exitCode: 1,
      stdout: expect.stringContaining(`Instance ${skipped} is missing`),
    });
    expect(await grevy(target, 'import', 'apply', bundle)).toMatchObject({
      exitCode: 1,
      stdout: expect.stringContaining('other skipped keys'),
    });

    await succeeded(target, 'import', 'abort');
    expect(await succeeded(target, 'import', 'status')).toContain('It is empty');
    await expect.poll(() => search(target, 'process-instances'), EVENTUALLY).toEqual([]);
  });

  test('on hold, the target shows what the source shows, with the same keys and times', async () => {
    expect(await succeeded(target, 'import', 'apply', bundle)).toContain('The server is on hold.');
    expect(await succeeded(target, 'import', 'verify', bundle)).toMatch(
      /The server has what the bundle has: .* and 1 document\./,
    );
    expect(shownBySource.incidents.length).toBeGreaterThan(10);
    await expect.poll(() => shownBy(target), EVENTUALLY).toEqual(shownBySource);
  });

  test('after the release, jobs, incidents, tasks and messages go on under their old keys', async () => {
    await succeeded(target, 'import', 'release');

    await call(target, 'POST', `/jobs/${activatedJob.jobKey}/completion`, {});
    await expect.poll(() => stateOf(activatedJob.processInstanceKey), EVENTUALLY).toBe('COMPLETED');

    const [incident] = await search(target, 'incidents', { processInstanceKey: orderWith('declined').key });
    await call(target, 'PATCH', `/jobs/${incident.jobKey}`, { changeset: { retries: 1 } });
    await call(target, 'POST', `/incidents/${incident.incidentKey}/resolution`, {});
    expect(await activate(target, 'charge-card')).toMatchObject({
      jobKey: incident.jobKey,
      customHeaders: { provider: 'cards' },
    });

    const waiting = orderWith('waitsForPayment');
    await call(target, 'POST', '/messages/publication', {
      name: 'payment-received',
      correlationKey: waiting.orderId,
    });
    for (const _ of ['first parcel', 'second parcel'])
      await call(target, 'POST', `/jobs/${(await activate(target, 'book-carrier')).jobKey}/completion`, {});
    await expect.poll(() => stateOf(waiting.key), EVENTUALLY).toBe('COMPLETED');

    const created = await call(target, 'POST', '/process-instances', { processDefinitionId: 'order' });
    expect(created.processDefinitionVersion).toBe(3);
    expect(BigInt(created.processInstanceKey) % 2n ** 51n).toBeGreaterThan(2n ** 36n);
    expect(await grevy(target, 'import', 'abort')).toMatchObject({
      exitCode: 1,
      stderr: expect.stringContaining('has been released'),
    });
  });

  test('identity data, cluster variables, listeners and documents have moved, and the administrator has kept the password', async () => {
    const rita = { ...target, user: ['rita', 'secret'] } as const;
    expect((await send(rita, 'GET', '/authentication/me', { headers: headersOf(rita) })).status).toBe(401);
    await call(target, 'PUT', '/users/rita', { password: 'secret' });
    const [task] = await search(rita, 'user-tasks', {
      processInstanceKey: orderWith('waitsForApproval').key,
    });
    await call(rita, 'POST', `/user-tasks/${task.userTaskKey}/assignment`, { assignee: 'rita' });
    await call(rita, 'POST', `/user-tasks/${task.userTaskKey}/completion`, {});

    expect((await call(target, 'GET', '/cluster-variables/global/limits')).value).toBe(LIMITS);
    expect(await call(target, 'GET', '/cluster-variables/tenants/acme/region')).toMatchObject({
      value: '"EU"',
      metadata: { rank: 2 },
    });
    expect(await search(target, 'global-task-listeners')).toEqual(
      await search(source, 'global-task-listeners'),
    );
    const download = fetch(`http://${target.restAddress}/v2${pathOf(contract)}`, {
      headers: headersOf(target),
    });
    expect((await download).headers.get('content-type')).toBe('application/pdf');
    await expectContent(download, CONTRACT);
  });

  test('the way back is to lift the hold of the source', async () => {
    await succeeded(source, 'export', '--lift-hold');
    await call(source, 'POST', `/jobs/${activatedJob.jobKey}/completion`, {});
  });
});

test('instances move with a tenant whose id only a custom pattern allows', async () => {
  const tenantId = 'müller:eu/west';
  const env = {
    CAMUNDA_SECURITY_MULTITENANCY_CHECKSENABLED: 'true',
    CAMUNDA_SECURITY_IDVALIDATIONPATTERN: '^.+$',
  };
  const [from, to] = await Promise.all([secured('old password', 3, env), secured('new password', 3, env)]);
  await call(from, 'POST', '/tenants', { tenantId, name: 'Müller' });
  await call(from, 'PUT', `/tenants/${encodeURIComponent(tenantId)}/users/root`);
  const model = modelToXml(
    'process paying\n start: startEvent\n pay: serviceTask type=pay\n f: start -> pay',
  );
  expect((await deployed(from, model, 'paying.bpmn', headersOf(from), tenantId)).status).toBe(200);
  const { processInstanceKey } = await call(from, 'POST', '/process-instances', {
    processDefinitionId: 'paying',
    tenantId,
  });

  const ofTenant = join(directory, 'of-tenant');
  await succeeded(from, 'export', '--out', ofTenant);
  await succeeded(to, 'import', 'apply', ofTenant);
  await succeeded(to, 'import', 'release');

  const activation = { type: 'pay', timeout: 60_000, maxJobsToActivate: 1, tenantIds: [tenantId] };
  const { jobs } = await call(to, 'POST', '/jobs/activation', activation);
  expect(jobs).toMatchObject([{ processInstanceKey, tenantId }]);
  await call(to, 'POST', `/jobs/${jobs[0].jobKey}/completion`, {});
  await expect
    .poll(() => search(to, 'process-instances', { tenantId }), EVENTUALLY)
    .toMatchObject([{ processInstanceKey, state: 'COMPLETED' }]);
});
