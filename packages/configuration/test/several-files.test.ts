// Several settings files are merged, and no value of one is lost to another.
import { join } from 'node:path';
import { directoryWith } from '@grevy/test-support/mocks/temporary-files';
import { expect, it } from 'vitest';
import { readConfiguration } from '../src/read-configuration.js';
import { SETTINGS } from '../src/settings/settings.js';

function read(...texts: string[]) {
  const files = Object.fromEntries(texts.map((text, index) => [`${index}.yaml`, text]));
  const directory = directoryWith(files);
  return readConfiguration({ file: Object.keys(files).map((name) => join(directory, name)) }).configuration;
}

const INITIAL = 'camunda.security.initialization';

it('applies the settings of all files, also below one prefix', () => {
  const configuration = read(
    `camunda.security.authentication.method: basic\n${INITIAL}.users: [{ username: ann, password: secret }]`,
    `grevy.rest.maskedVariables: [iban]\n${INITIAL}.groups: [{ groupId: sales }]`,
  );

  expect(configuration.value(SETTINGS['camunda.security.authentication.method'])).toBe('basic');
  expect(configuration.value(SETTINGS['grevy.rest.maskedVariables'])).toEqual(['iban']);
  expect(Object.keys(configuration.tree(SETTINGS[INITIAL]))).toEqual(['users', 'groups']);
});

it.each([
  ['grevy.rest.maskedVariables', ': [iban]', 'grevy.rest.masked-variables: [salary]'],
  [
    'grevy.cluster.secret',
    ': hunter2 of the first file',
    'grevy: { cluster: { secret: hunter2 of the other } }',
  ],
  ['zeebe.gateway.network.port', ': 1', 'zeebe.broker.gateway.network.port: 2'],
  ['camunda.cluster.partition-count', ': 1', 'zeebe.broker.cluster.partitionsCount: 2'],
  ['camunda.data.exporters.a.args.url', ': x', 'zeebe.broker.exporters.a.args.url: y'],
  ['zeebe.broker.exporters.a.args.index', ': x', 'zeebe.broker.exporters.a.args.index.prefix: y'],
  ['spring.profiles.active', ': a', 'spring.profiles.active: b'],
  [`${INITIAL}.users`, ': [{ username: ann }]', `${INITIAL}.users: [{ username: ann }, { username: bob }]`],
  [`${INITIAL}.defaultRoles.admin.users`, ': [ann]', `${INITIAL}.default-roles.admin.users[0]: bob`],
  // No leaf differs here, but a merged item would give the group a role that only ann was to have.
  [
    'grevy.security.readyRoles',
    ': [{ role: operator, users: [ann] }]',
    'grevy.security.readyRoles: [{ groups: [all] }]',
  ],
])('rejects two values of %s by name, and shows neither', (name, value, other) => {
  expect(() => read(name + value, other)).toThrow(`${name} has different values in `);
  expect(() => read(other, name + value)).toThrow(/has different values in \S+0.yaml:1 and \S+1.yaml:1/);
  expect(() => read(name + value, other)).not.toThrow('hunter2');
});

it.each([
  ['zeebe.broker.data.snapshotPeriod: 120s', 'zeebe.broker.data.snapshot-period: 2m'],
  [`${INITIAL}.groups: [{ groupId: a, name: A }]`, `${INITIAL}.groups: [{ name: A, group-id: a }]`],
  ['server.port: 1\n---\nserver.port: 2', 'server.port: 2'],
  ['server.port: 1', 'spring.config.activate.on-profile: other\nserver.port: 2'],
  ['spring.config.activate.on-profile: "!a"', 'spring.config.activate.on-profile: "!b"'],
  ['camunda.cluster.name: ""', 'zeebe.broker.cluster.clusterName: orders'],
  ['grevy.readModel.retentionOfProcess.order: 1d', 'grevy.readModel.retentionOfProcess.order.eu: 2d'],
])('finds no conflict between %j and %j', (first, second) => {
  expect(() => read(first, second)).not.toThrow();
});
