// The commands that only read the settings of a server.
import { once } from 'node:events';
import { createServer } from 'node:net';
import { mockServer } from '@grevy/test-support/mocks/mock-s3';
import { expect, it, onTestFinished } from 'vitest';
import { containing, grevy } from './mock-api.js';
import { inFolderWith } from './mock-process.js';

const configure = (settings: object) => inFolderWith({ 'config/application.yaml': JSON.stringify(settings) });

it('shows each setting with its origin, and names those without effect', async () => {
  configure({ 'grevy.postgresql.schema': 'sales', 'zeebe.broker.threads.ioThreadCount': 4 });
  const { lines, stderr } = await grevy('config');
  expect(lines).toContain('grevy.postgresql.url: ~ # default');
  expect(lines).toContainEqual(
    expect.stringMatching(/^grevy.postgresql.schema: "sales" # [^,]*application.yaml[^,]*$/),
  );
  expect(lines.filter((line) => line.endsWith(', without effect'))).toEqual([containing('ioThreadCount')]);
  expect(stderr).toContain('ioThreadCount');
  expect(JSON.parse((await grevy('config --json')).stdout)).toHaveLength(lines.length);
  expect(JSON.parse((await grevy('config --schema')).stdout)).toHaveProperty('$schema');
});

it.each([
  ['', /SCHEMA.*sales/],
  [' --schema other --reader analyst', /SCHEMA.*other.* TO .*analyst/],
])('prints the SQL of the schema with "%s"', async (flags, sql) => {
  configure({ 'grevy.postgresql.schema': 'sales' });
  expect((await grevy(`postgresql schema${flags}`)).stdout).toMatch(sql);
});

it.each([
  ['', 200, 0, 'The request to the webhook was accepted.'],
  ['', 403, 1, '! grevy: The request to the webhook has failed'],
  [' --to ana', 200, 2, '--to needs one address'],
  [' --to ana@example.com', 200, 2, '--to needs the setting'],
])('tests a webhook%s that responds with %i', async (flags, status, exitCode, text) => {
  const { url } = await mockServer((response) => response.writeHead(status).end());
  configure({ 'grevy.notifications.webhook.url': url, 'grevy.monitor.signIn.serverAddress': url });
  expect(await grevy(`notifications test${flags}`)).toMatchObject({ exitCode, output: [containing(text)] });
});

it.each([
  ['', 'grevy'],
  [' --to ana@example.com', 'ana'],
])('tries the webhook although the e-mail%s fails', async (flags, recipient) => {
  const { url } = await mockServer((response) => response.end());
  const smtp = createServer((socket) =>
    socket
      .on('error', () => undefined)
      .resume()
      .end('554 No\r\n'),
  );
  await once(smtp.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void smtp.close());
  const email = { url: `smtp://127.0.0.1:${smtp.address().port}`, from: 'grevy@example.com' };
  configure({
    'grevy.notifications': { email, webhook: { url } },
    'grevy.monitor.signIn.serverAddress': url,
  });
  expect((await grevy(`notifications test${flags}`)).output).toEqual([
    'The request to the webhook was accepted.',
    containing(`The e-mail to ${recipient}@example.com has failed`),
  ]);
});

it.each([
  'config',
  'postgresql schema',
  'notifications test',
  'start',
  'gateway',
  'dev',
  'restore --backup-id 1',
  'backup verify',
  'history restore',
  'log accept-loss',
])('reads every file that "%s" is given', async (command) => {
  inFolderWith({
    'a.yaml': 'grevy.postgresql.schema: a',
    'b.yaml': 'grevy.postgresql.schema: b',
    'models/a.txt': '',
  });
  expect(await grevy(`${command} --config a.yaml --config b.yaml`)).toMatchObject({
    exitCode: 2,
    stderr: containing('grevy.postgresql.schema has different values in a.yaml:1 and b.yaml:1'),
  });
});

const SEARCH = 'io.camunda.zeebe.exporter.ElasticsearchExporter';

it.each([
  [{ className: 'com.example.AuditExporter', jarPath: 'audit.jar' }, 'is a Java archive'],
  [{ className: SEARCH, args: { index: { prefix: 'my_orders' } } }, 'failed validation'],
  [{ jarPath: 'missing.mjs' }, 'is not readable'],
  [{ className: 'io.grevy.exporter.WebhookExporter' }, 'failed validation'],
])('rejects the exporter %j as a start does', async (audit, text) => {
  configure({ 'zeebe.broker.exporters': { audit } });
  expect(await grevy('config')).toMatchObject({ exitCode: 2, stdout: '', stderr: containing(text) });
});

it('warns of an unknown argument of an exporter, and does not connect to its target', async () => {
  let requests = 0;
  const { url } = await mockServer((response) => response.end(String(++requests)));
  configure({ 'zeebe.broker.exporters.search': { className: SEARCH, args: { url, prefix: 'orders' } } });
  expect(await grevy('config')).toMatchObject({
    exitCode: 0,
    stderr: containing('Did you mean args.index.prefix?'),
  });
  expect(requests).toBe(0);
});

it('loads an exporter apart from the command, which its timers would keep alive', async () => {
  inFolderWith({
    'config/application.yaml': 'zeebe.broker.exporters.audit.jarPath: audit.mjs',
    'audit.mjs': `globalThis.auditTimer = setInterval(() => console.log('waiting'), 1);
      export default class { configure() {} exportBatch() {} }`,
  });
  const { exitCode, stdout } = await grevy('config --json');
  expect([exitCode, JSON.parse(stdout).length > 0, 'auditTimer' in globalThis]).toEqual([0, true, false]);
});

const checkExporter = (source: string) => {
  inFolderWith({
    'config/application.yaml': 'zeebe.broker.exporters.audit.jarPath: audit.mjs',
    'audit.mjs': source,
  });
  return grevy('config');
};

it('configures an exporter for each partition, as a start does', async () => {
  inFolderWith({
    'config/application.yaml':
      'zeebe.broker: { cluster.partitionsCount: 2, exporters.audit.jarPath: audit.mjs }',
    'audit.mjs': `export default class {
      configure({ partitionId }) { if (partitionId === 2) throw new Error('No table for 2'); }
      exportBatch() {}
    }`,
  });
  expect(await grevy('config')).toMatchObject({ exitCode: 2, stderr: containing('No table for 2') });
});

it('accepts the class of an exporter whose callbacks are fields', async () => {
  const source = 'export default class { configure = () => {}; exportBatch = () => {}; }';
  expect(await checkExporter(source)).toMatchObject({ exitCode: 0 });
});

it.each([
  ['configure() {} exportRecord() {}', 'does not create an exporter with configure and exportBatch'],
  ['configure() { return new Promise(() => {}); } exportBatch() {}', 'has not finished'],
])('names the exporter with the body "%s", and what is wrong with it', async (body, text) => {
  const { exitCode, stderr } = await checkExporter(`export default class { ${body} }`);
  expect([exitCode, stderr, stderr]).toEqual([2, containing('[audit]'), containing(text)]);
});
