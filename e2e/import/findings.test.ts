// A bundle that another program has written after docs/reference/import-bundles.md, with things that cannot be imported exactly.
import { createHash } from 'node:crypto';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { taskProcess } from '@grevy/test-support/models/task-process';
import { run } from '@grevy/test-support/processes/run-in-process';
import { readText } from '@grevy/test-support/repository/repository';
import { deployed } from '@grevy/test-support/rest/rest-calls';
import { apiForTest } from '@grevy/test-support/server/configured-api';
import { call, environmentOf, type Server } from './moves.js';

const directory = mkdtempSync(join(tmpdir(), 'grevy-findings-'));
afterAll(() => rmSync(directory, { recursive: true }));

const [MANIFEST, HIERARCHY] = [
  ...readText('docs/reference/import-bundles.md').matchAll(/^```json\n([^]*?)^```/gm),
].map(([, json]) => JSON.parse(json));
const MODEL = taskProcess('order', [['pack', 'pack']]);
const checksumOf = (content: string) => ({
  bytes: Buffer.byteLength(content),
  sha256: createHash('sha256').update(content).digest('hex'),
});

/** The documented hierarchy with keys that are higher by a multiple of 100. */
const hierarchy = (number: number, more: object = {}) => ({
  ...JSON.parse(JSON.stringify(HIERARCHY).replace(/22517998136852(5\d)/g, `2251799813685${2 + number}$1`)),
  ...more,
});

let bundles = 0;
function bundleWith({ models = [MODEL], tenantId = '<default>', partitions = 1, ...lists }) {
  const folder = join(directory, `bundle-${++bundles}`);
  mkdirSync(join(folder, 'resources'), { recursive: true });
  const resources = models.map((xml, index) => {
    const name = `order-${index + 1}.bpmn`;
    writeFileSync(join(folder, 'resources', name), xml);
    const value = {
      bpmnProcessId: 'order',
      version: index + 1,
      processDefinitionKey: String(2251799813685249 + index),
      resourceName: name,
      tenantId,
    };
    return { file: { name, ...checksumOf(xml) }, entry: { type: 'PROCESS', value } };
  });
  const files = {};
  for (const name of [
    'resources',
    'hierarchies',
    'messages',
    'identity',
    'cluster-variables',
    'global-listeners',
    'documents',
  ]) {
    const lines = { resources, ...lists }[name] ?? [];
    const text = lines.map((line) => `${JSON.stringify(line)}\n`).join('');
    writeFileSync(join(folder, `${name}.jsonl`), text);
    files[`${name}.jsonl`] = { lines: lines.length, ...checksumOf(text) };
  }
  const source = {
    ...MANIFEST.source,
    partitions: Array.from({ length: partitions }, (_, index) => ({
      partitionId: index + 1,
      highestKey: String(2 ** 51 * (index + 1) + 9_999),
    })),
  };
  const manifest = JSON.stringify({ ...MANIFEST, source, files });
  writeFileSync(join(folder, 'manifest.json'), manifest);
  writeFileSync(join(folder, 'manifest.sha256'), `${checksumOf(manifest).sha256}  manifest.json\n`);
  return folder;
}

async function importing(server: Server | undefined, exitCode: number, ...args: string[]): Promise<string> {
  const address = server === undefined ? [] : ['--restAddress', server.restAddress];
  const finished = await run('grevy', ['import', ...args, ...address], { env: environmentOf(server) });
  const output = finished.stdout + finished.stderr;
  expect(finished.exitCode, output).toBe(exitCode);
  return output;
}

const membership = (containerType: string, containerId: string, memberId: string) => ({
  type: 'MEMBERSHIP',
  containerType,
  containerId,
  memberType: 'USER',
  memberId,
});

describe('a bundle of another program', () => {
  test('is applied only when all that is derived is accepted, and all that is rejected is skipped', async () => {
    const derived = {
      kind: 'derived-timer',
      verdict: 'derived',
      reason: 'A due date was computed.',
      remedy: 'Give it.',
    };
    const terminating = hierarchy(2);
    terminating.entries[1].state = 'ELEMENT_TERMINATING';
    const bundle = bundleWith({
      models: [MODEL, MODEL.replace('<zeebe:taskDefinition type="pack" />', '')],
      hierarchies: [hierarchy(0), hierarchy(1, { findings: [derived] }), terminating],
      messages: [
        {
          type: 'START_LOCK',
          processInstanceKey: terminating.rootKey,
          bpmnProcessId: 'order',
          correlationKey: 'a',
        },
      ],
    });
    const server = await apiForTest({});
    const skip = join(directory, 'skip.txt');

    const report = await importing(undefined, 1, 'check', bundle, '--list-rejected', skip);
    expect(report).toMatch(/\norder +1 +1 +1\n/);
    expect(report).toMatch(
      new RegExp(`not-at-rest \\(rejected: 1\\)\n.*\n +Keys: ${terminating.rootKey}\n +Remedy: Resume`),
    );
    expect(report).toContain('--accept derived-timer');
    expect(readFileSync(skip, 'utf8')).toBe(
      `2251799813685250 # rejected-model\n${terminating.rootKey} # not-at-rest\n`,
    );
    for (const half of [
      ['--skip', skip],
      ['--accept', 'derived-timer,not-at-rest,rejected-model'],
    ])
      expect(await importing(server, 1, 'apply', bundle, ...half)).toContain('The server is unchanged.');

    const both = ['--skip', skip, '--accept', 'derived-timer'];
    expect(JSON.parse(await importing(server, 0, 'apply', bundle, ...both, '--json')).report).toMatchObject({
      counts: { hierarchies: 2, messages: 0 },
      notes: [{ kind: 'older-version', subjects: ['order'] }],
      atRelease: { jobTypes: [{ type: 'pack', activatable: 2 }] },
    });
    await importing(server, 0, 'verify', bundle, ...both);
    await importing(server, 0, 'release');
    await call(server, 'POST', `/jobs/${HIERARCHY.entries[2].key}/completion`, {});
    const next = await (await deployed(server, `${MODEL}\n`)).json();
    expect(next.deployments[0].processDefinition.processDefinitionVersion).toBe(3);
    expect(await importing(server, 1, 'apply', bundle, ...both)).toContain('already-released');
  });

  test('names what the server lacks, and stops before the instances if it rejects identity data', async () => {
    const server = await apiForTest({});
    const reference = { storeId: 'gcp', documentId: 'a' };
    const lacking = bundleWith({
      partitions: 2,
      tenantId: 'acme',
      identity: [{ type: 'USER', username: 'demo' }, membership('ROLE', 'admin', 'demo')],
      documents: [{ reference, missingBecause: 'It has expired' }],
    });
    const { server: findings } = JSON.parse(await importing(server, 1, 'check', lacking, '--json'));
    expect(findings.map(({ kind }) => kind)).toEqual([
      'too-few-partitions',
      'multi-tenancy-disabled',
      'no-administrator',
    ]);

    const bundle = bundleWith({
      hierarchies: [hierarchy(0)],
      identity: [{ type: 'USER', username: 'has blanks' }],
    });
    expect(await importing(server, 1, 'apply', bundle)).toMatch(
      /user 'has blanks': .*illegal characters[^]*--accept identity/,
    );
    expect(await importing(server, 1, 'release')).toContain('0 of 1 root instances');
    await importing(server, 0, 'apply', bundle, '--accept', 'identity');
    await importing(server, 0, 'verify', bundle, '--accept', 'identity');
  });

  test('needs an administrator who is, or becomes, a member of its tenants', async () => {
    const { restAddress } = await apiForTest({
      CAMUNDA_SECURITY_AUTHENTICATION_UNPROTECTEDAPI: 'false',
      CAMUNDA_SECURITY_MULTITENANCY_CHECKSENABLED: 'true',
      CAMUNDA_SECURITY_INITIALIZATION_USERS_0_USERNAME: 'root',
      CAMUNDA_SECURITY_INITIALIZATION_USERS_0_PASSWORD: 'secret',
      CAMUNDA_SECURITY_INITIALIZATION_DEFAULTROLES_ADMIN_USERS_0: 'root',
    });
    const server = { restAddress, user: ['root', 'secret'] } as const;
    const ofTenant = hierarchy(0, { tenantId: 'acme' });
    for (const { value } of ofTenant.entries) value.tenantId = 'acme';
    const acme = { type: 'CONTAINER', containerType: 'TENANT', id: 'acme' };
    const withMember = (memberId: string) =>
      bundleWith({
        tenantId: 'acme',
        hierarchies: [ofTenant],
        identity: [acme, membership('TENANT', 'acme', memberId)],
      });

    expect(await importing(server, 1, 'apply', withMember('ann'))).toMatch(
      /not a member of the tenant 'acme'[^]*The server is unchanged/,
    );
    const bundle = withMember('root');
    await importing(server, 0, 'apply', bundle);
    await importing(server, 0, 'verify', bundle);
  });

  test('gets a clear error for a wrong file of keys, and for an address without a server', async () => {
    const bundle = bundleWith({});
    const skip = join(directory, 'spreadsheet.csv');
    writeFileSync(skip, '2251799813685251\n2.2518E+15\n');
    expect(await importing(undefined, 2, 'check', bundle, '--skip', skip)).toContain('Line 2');
    const stopped = await apiForTest({});
    await stopped.stop();
    expect(await importing(stopped, 1, 'apply', bundle)).toContain('The REST API is not reachable');
  });
});
