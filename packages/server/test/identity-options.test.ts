// The initial identity data in the spellings of files and variables.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { loadConfiguration } from '../src/configuration/load-configuration.js';

const directory = mkdtempSync(join(tmpdir(), 'grevy-identity-'));
afterAll(() => rmSync(directory, { recursive: true }));

function load(variables: Record<string, string>, yaml = '') {
  const file = join(directory, 'application.yaml');
  writeFileSync(file, yaml);
  const environment = Object.fromEntries(
    Object.entries(variables).map(([name, value]) => [`CAMUNDA_SECURITY_${name}`, value]),
  );
  const loaded = loadConfiguration({ file, environment });
  const data = loaded.server.gateway.settings.identityData.initialData;
  return { ...loaded, data, members: data?.memberships.map((each) => Object.values(each).join(' ')) };
}

it('has none without settings', () => {
  expect(load({}).data).toBeUndefined();
});

it('reads nested, half-dotted and indexed keys, and lets variables override them', () => {
  const { data, members, effective } = load(
    { INITIALIZATION_USERS_0_PASSWORD: 'from,variable', INITIALIZATION_DEFAULT_ROLES_RPA_CLIENTS_0: 'new' },
    `
camunda.security:
  initialization:
    users: [{ username: demo, password: demo, email: "" }]
    defaultRoles.admin.users: [demo]
    defaultRoles:
      readonly-admin: { mappings: [rule], groups: ["cn=a,dc=b"] }
      rpa.clients: [old]
    tenants[0].tenant-id: acme
    tenants[0].roles[0]: admin
    mappingRules: [{ mappingRuleId: rule, claimName: team, claimValue: true }]
    authorizations:
      - { ownerType: user, ownerId: demo, resourceType: process-definition, resourceId: "*", permissions: [read_user_task] }
`,
  );
  expect(data).toMatchObject({
    users: [{ username: 'demo', password: 'from,variable' }],
    tenants: [{ id: 'acme', name: 'acme' }],
    mappingRules: [{ mappingRuleId: 'rule', claimValue: 'true' }],
    authorizations: [
      { ownerType: 'USER', resourceType: 'PROCESS_DEFINITION', permissionTypes: ['READ_USER_TASK'] },
    ],
  });
  expect(members).toEqual([
    'ROLE admin USER demo',
    'ROLE readonly-admin MAPPING_RULE rule',
    'ROLE readonly-admin GROUP cn=a,dc=b',
    'ROLE rpa CLIENT new',
    'TENANT acme ROLE admin',
  ]);
  expect(JSON.stringify(effective)).not.toContain('from,variable');
});

it('reads variables with and without underscores inside names', () => {
  const { data, members } = load({
    INITIALIZATION_GROUPS_0_GROUP_ID: 'sales',
    INITIALIZATION_GROUPS_0_USERS: 'a, b',
    INITIALIZATION_DEFAULTROLES_TASK_WORKER_MAPPING_RULES_0: 'rule',
    INITIALIZATION_DEFAULTROLES_READONLYADMIN_USERS_0_: 'a',
    INITIALIZATION_MAPPINGRULES_0_MAPPINGRULEID: 'rule',
    INITIALIZATION_MAPPING_RULES_0_CLAIM_NAME: 'team',
    INITIALIZATION_MAPPINGRULES_0_CLAIMVALUE: 'x',
  });
  expect(data.mappingRules).toEqual([
    { mappingRuleId: 'rule', name: 'rule', claimName: 'team', claimValue: 'x' },
  ]);
  expect(members.toSorted()).toEqual([
    'GROUP sales USER a',
    'GROUP sales USER b',
    'ROLE readonly-admin USER a',
    'ROLE task-worker MAPPING_RULE rule',
  ]);
});

it.each([
  [{ INITIALIZATION_USERS_0_USERNAME: 'demo' }, 'No password provided'],
  [{ INITIALIZATION_USERS_0_PASWORD: 'x' }, 'users.0.pasword'],
  [{ INITIALIZATION_GROUPS_0_GROUPID: 'a1', ID_VALIDATION_PATTERN: '[a-z]+' }, 'must match the pattern'],
  [{ IDVALIDATIONPATTERN: '[' }, 'id-validation-pattern'],
  [{ INITIALIZATION_AUTHORIZATIONS_0_OWNERTYPE: 'team' }, 'owner-type'],
])('stops the start for %o', (variables, problem) => {
  expect(() => load(variables)).toThrow(problem);
});

const loadReadyRoles = (yaml: string, environment: Record<string, string> = {}) => {
  const file = join(directory, 'ready-roles.yaml');
  writeFileSync(file, yaml === '' ? '' : `grevy.security.readyRoles: [${yaml}]`);
  return loadConfiguration({ file, environment }).server.gateway.settings.identityData.initialData
    ?.readyRoles;
};

it('reads ready roles from a file and from variables', () => {
  const expected = [
    { role: 'clerk', ownerType: 'USER', ownerId: 'ann', processes: ['claim', 'order'] },
    { role: 'clerk', ownerType: 'GROUP', ownerId: 'managers', processes: ['claim', 'order'] },
    { role: 'deployer', ownerType: 'MAPPING_RULE', ownerId: 'ci' },
  ];
  expect(
    loadReadyRoles(
      '{ role: clerk, processes: [claim, order], groups: [managers], users: [ann] }, { role: deployer, mappingRules: [ci], users: [] }',
    ),
  ).toEqual(expected);
  expect(
    loadReadyRoles('', {
      GREVY_SECURITY_READYROLES_0_ROLE: 'clerk',
      GREVY_SECURITY_READYROLES_0_PROCESSES: 'claim, order',
      GREVY_SECURITY_READY_ROLES_0_GROUPS_0: 'managers',
      GREVY_SECURITY_READYROLES_0_USERS: 'ann',
      GREVY_SECURITY_READYROLES_1_ROLE: 'deployer',
      GREVY_SECURITY_READYROLES_1_MAPPING_RULES: 'ci',
    }),
  ).toEqual(expected);
});

it.each([
  ['{ role: clerc, users: [ann] }', "readyRoles.0: There is no ready role 'clerc'"],
  ['{ role: clerk }', 'Name who gets the role'],
  ['{ role: clerk, users: [ann], process: [claim] }', 'readyRoles.0.process is about security'],
  ['{ role: clerk, users: [ann], processes: [] }', 'The list of processes is empty'],
  ['{ role: clerk, users: [ann], processes: "" }', 'The list of processes is empty'],
  ['{ role: clerk, users: [ann], processes: ["*"] }', "'*' is no process ID"],
  ['{ role: deployer, users: [ann], processes: [claim] }', 'cannot be limited to chosen processes'],
  ['clerk', 'readyRoles'],
])('stops the start for the ready role %s', (yaml, problem) => {
  expect(() => loadReadyRoles(yaml)).toThrow(problem);
});

it('warns of a role for a group that the settings do not create', () => {
  const { notices } = load(
    {
      INITIALIZATION_GROUPS_0_GROUPID: 'finance',
      INITIALIZATION_GROUPS_0_NAME: 'Finance',
      INITIALIZATION_DEFAULTROLES_ADMIN_GROUPS_0: 'admins',
    },
    'grevy.security.readyRoles: [{ role: clerk, groups: [finance, finanse] }]',
  );
  expect(notices.filter((each) => each.includes('the group'))).toEqual([
    expect.stringContaining("grevy.security.readyRoles.0 names the group 'finanse'"),
    expect.stringContaining("default-roles.admin names the group 'admins'"),
  ]);
});

it('warns of an empty secret, unless another source gives it a value', () => {
  const file = join(directory, 'secrets.yaml');
  writeFileSync(file, 'grevy: { management.token: "${TOKEN}", nats.password: "", nats.credentialsFile: "" }');
  const environment = {
    TOKEN: '',
    GREVY_MONITOR_SIGNIN_SESSIONSECRET: '',
    GREVY_NATS_PASSWORD: 'x',
    OTHER_SECRET: '',
  };
  expect(loadConfiguration({ file, environment }).notices).toEqual([
    expect.stringMatching(/^The secret grevy.monitor.signIn.sessionSecret .* is empty/),
    expect.stringMatching(/^The secret grevy.management.token .*secrets.yaml.* is empty/),
  ]);
});
