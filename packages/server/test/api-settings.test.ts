// What the settings of the REST API, of secrets and of the export to PostgreSQL become, and which of them stop the start.
import { join } from 'node:path';
import { directoryWith } from '@grevy/test-support/mocks/temporary-files';
import { expect, it } from 'vitest';
import { loadConfiguration } from '../src/configuration/load-configuration.js';

const load = (environment: object) => loadConfiguration({ environment }).server;
const DAY_MS = 86_400_000;
const url = 'postgresql://grevy:hunter2@db.example.com/history';
const POSTGRESQL = { GREVY_POSTGRESQL_URL: url };

it('has no REST API if it is switched off', () => {
  expect(load({ GREVY_REST_ENABLED: 'false' }).rest).toBeUndefined();
});

it('passes the origins of forms and the claim of groups on', () => {
  const formOrigins = ['https://intranet.example.com', 'http://localhost:3000/', 'HTTPS://*.example.com'];
  expect(
    load({ GREVY_TASKLIST_FORMORIGINS: formOrigins.join(), GREVY_TASKLIST_GROUPSCLAIM: 'teams' }).rest,
  ).toMatchObject({ formOrigins, groupsClaim: 'teams' });
});

it.each([
  '*',
  'https://*',
  'a.example.com',
  'https://a.example.com/forms',
  'https://a.example.com; script-src *',
  'data:https://a',
])('keeps %s out of the content security policy', (origin) => {
  expect(() => load({ GREVY_TASKLIST_FORMORIGINS: `https://good.example.com,${origin}` })).toThrow(
    `expected an origin such as https://intranet.example.com, but found '${origin}'.`,
  );
});

it('needs a directory as the store of secrets', () => {
  const directory = directoryWith({ file: '' });
  const withStore = (path: string) => load({ CAMUNDA_SECRETS_STORES_FILE_DEFAULT_PATH: path });
  expect(withStore(directory).gateway.settings.secrets.directory).toBe(directory);
  for (const path of [join(directory, 'file'), join(directory, 'missing')])
    expect(() => withStore(path)).toThrow(`'${path}' is not a directory.`);
});

it('gives the export to PostgreSQL its settings, the masks and the retention of the audit log', () => {
  const { postgresql } = load({
    ...POSTGRESQL,
    GREVY_POSTGRESQL_PASSWORD: 'other',
    GREVY_POSTGRESQL_SCHEMA: 'cases',
    GREVY_POSTGRESQL_RETENTION: '400d',
    GREVY_POSTGRESQL_MAXOUTAGE: '2d',
    GREVY_POSTGRESQL_INCLUDEVARIABLES: 'order*',
    GREVY_POSTGRESQL_EXCLUDEVARIABLES: 'orderScan',
    GREVY_AUDIT_RETENTION: '500d',
    GREVY_REST_MASKEDVARIABLES: 'iban',
  });
  expect(postgresql).toEqual({
    url,
    password: 'other',
    schema: 'cases',
    retentionMs: 400 * DAY_MS,
    maxOutageMs: 2 * DAY_MS,
    auditRetentionMs: 500 * DAY_MS,
    includeVariables: ['order*'],
    excludeVariables: ['orderScan'],
    maskedVariables: ['iban'],
  });
});

it('does not take an unlimited time of that export for its default', () => {
  expect(
    load({ ...POSTGRESQL, GREVY_POSTGRESQL_MAXOUTAGE: 'unlimited', GREVY_AUDIT_RETENTION: 'unlimited' })
      .postgresql,
  ).toMatchObject({ maxOutageMs: null, auditRetentionMs: null });
});

it.each([
  [{ GREVY_READMODEL_ENABLED: 'false' }, 'cannot be used with --no-read-model'],
  [{ GREVY_POSTGRESQL_URL: url.replace('postgresql', 'mysql') }, 'grevy.postgresql.url: '],
  [{ GREVY_POSTGRESQL_SCHEMA: 'pg_cases' }, 'grevy.postgresql.schema: '],
])('%j stops the start of that export, and shows no password', (environment, message) => {
  expect(() => load({ ...POSTGRESQL, ...environment })).toThrow(message);
  expect(() => load({ ...POSTGRESQL, ...environment })).not.toThrow('hunter2');
});
