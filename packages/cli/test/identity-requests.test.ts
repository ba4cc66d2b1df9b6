// What the commands for users and permissions request and print. identity.system.test.ts runs them against a server.
import { beforeEach, describe, expect, it } from 'vitest';
import { addIdentityCommands } from '../src/identity/identity-commands.js';
import { MAX_LISTED_ROWS } from '../src/limits.js';
import { mockRest } from './mock-api.js';
import { giveInput, mockTerminal } from './mock-process.js';
import { expectTranscript, printedJson, programWith, record, takeTranscript } from './transcript.js';

const SECURITY = 'GET /grevy/identity/security';
const ACCESS = 'GET /grevy/identity/access?ownerType=USER&ownerId=ann';
const UNCHECKED = '! Nothing is checked on this server…';
const ANN = { ownerType: 'USER', ownerId: 'ann' };
const ORDER = [{ kind: 'process', id: 'order' }];
const STORED = {
  ...ANN,
  authorizationKey: '2251799813685249',
  resourceType: 'GROUP',
  resourceId: 'a',
  permissionTypes: ['READ', 'UPDATE'],
};
const SALES = { ownerType: 'GROUP', ownerId: 'sales' };
const MEMBERSHIPS = [
  { memberType: 'USER', memberId: 'ann', containerType: 'GROUP', containerId: 'sales' },
  { memberType: 'GROUP', memberId: 'sales', containerType: 'ROLE', containerId: 'admin' },
];
const pageOf = (...items) => ({ items, page: { totalItems: items.length, endCursor: 'next' } });
const grevy = programWith(addIdentityCommands);
let routes;

mockTerminal();
beforeEach(() => {
  routes = {
    [SECURITY]: { method: 'none', ownMemberships: MEMBERSHIPS },
    [ACCESS]: {
      memberships: MEMBERSHIPS,
      authorizations: [STORED, { ...STORED, ...SALES }],
      readyRoles: [
        { ...ANN, role: 'clerk', scopes: ORDER, isComplete: true },
        { ...SALES, role: 'worker', scopes: ORDER, isComplete: false },
      ],
      isIncomplete: true,
    },
    'GET /users/ann': { username: 'ann', name: 'Ann', email: null },
    'GET /tenants/a': { tenantId: 'a', name: 'Old', description: 'Kept' },
    'POST /grevy/ready-roles': ({ ownerId }) => ({ changedScopes: ownerId === 'ann' ? ORDER : [] }),
    'POST /grevy/ready-roles/revocation': ({ processes }) => ({ changedScopes: processes ? ORDER : [] }),
  };
  mockRest((route, body) => {
    if (!/^GET|search$/.test(route)) record('>', route, body);
    const response = routes[route] ?? pageOf();
    return typeof response === 'function' ? response(body) : response;
  });
});

it.each([
  ['user create ann --name A', 'POST /users {"username":"ann","name":"A","email":"","password":" pä "}'],
  ['tenant create a --same-tenant', 'POST /tenants {"tenantId":"a",…,"isSameTenant":true}'],
  ['user create ann --same-person', 'POST /users {"username":"ann",…,"isSamePerson":true}'],
  ['user create ann --first-admin', 'POST /setup/user {"username":"ann",…,"password":" pä "}'],
  ['user update ann --password', 'PUT /users/ann {"name":"","email":"","password":" pä "}'],
  ['user update ann --email e', 'PUT /users/ann {"name":"","email":"e"}'],
  ['group create a', 'POST /groups {"groupId":"a","name":"a","description":""}'],
  ['tenant update a --name New', 'PUT /tenants/a {"name":"New","description":"Kept"}'],
  ['tenant update a --description=', 'PUT /tenants/a {"name":"Old","description":""}'],
  ['user delete bob', 'DELETE /users/bob'],
  ['user delete ann --yes', 'DELETE /users/ann'],
  ['role delete admin', 'DELETE /roles/admin'],
  ['role remove admin --group sales --yes', 'DELETE /roles/admin/groups/sales'],
  ['tenant add a --mapping-rule b', 'PUT /tenants/a/mapping-rules/b'],
])('%s sends %s', async (line, request) => {
  giveInput(' pä \r\n');
  await grevy(line);
  expectTranscript(`> ${request}\n…ed the …'${line.split(' ')[2]}'.`);
});

it.each([
  ['user create bob', '2 The password is empty…', ' \n'],
  ['user create bob', '2 …must be one line.', 'a\nb'],
  ['password', '2 …must have two lines…', 'a\n'],
  ['password', '2 …must have two lines…', 'a\nb\nc'],
  ['user update ann', '2 Name what to change…'],
  ['user update ann --name A --email=', '2 …but not removed'],
  ['user delete ann', '2 This ends your own role admin…'],
  ['group remove sales --user ann', '2 This ends your own role admin…'],
  ['role add a', '2 Name a member…'],
  ['grant clerc --user ann', "2 There is no ready role 'clerc'…"],
  ['grant clerk', '2 Name an owner…'],
  ['authorization grant CAKE a READ --user ann', "2 There is no resource type 'CAKE'…"],
  ['authorization grant GROUP a b READ --user ann', "2 GROUP has no permission 'b'…"],
  ['authorization grant GROUP a READ', '2 Name one owner…'],
  ['authorization list --user ann --role b', '2 Name one owner…'],
  ['authorization revoke GROUP a READ DELETE --user ann', '1 …has not been granted DELETE on…'],
  ['authorization revoke GROUP b --user ann', '1 …has not been granted anything on…'],
])('%s changes nothing, and exits with %s', async (line, failure, input = '') => {
  giveInput(input);
  await grevy(line);
  expectTranscript(`exit ${failure}`);
});

it.each([
  ['old\rnew\rnew\r', '> PUT /grevy/password {"currentPassword":"old","newPassword":"new"}\nChanged…'],
  ['old\rnew\rnow\r', 'exit 1 The two passwords differ…'],
  ['old\rnew\r', 'exit 1 Nothing was changed'],
])('asks twice for a new password, and does not echo %j', async (typed, outcome) => {
  giveInput(typed, true);
  await grevy('password --request-timeout 1m');
  expectTranscript(`! Current password:\n! New password:\n! Repeat it:\n${outcome}`);
});

it('asks at a terminal for the password of a user, and before the own role admin ends', async () => {
  process.stderr.isTTY = true;
  giveInput('a\ra\r', true);
  await grevy('user create bob');
  expectTranscript('! New password:\n! Repeat it:\n> POST /users {…"password":"a"}\nCreated…');
  giveInput('y\n', true);
  await grevy('user delete ann');
  expect(takeTranscript().join()).toMatch(/own role admin.*DELETE \/users\/ann/);
});

it('adds to and takes from the stored authorization', async () => {
  for (const line of ['grant group a delete,', 'revoke GROUP a READ', 'revoke GROUP a'])
    await grevy(`authorization ${line} --user ann --request-timeout 1m`);
  expectTranscript(`
    > PUT /authorizations/2251799813685249 {…"permissionTypes":["READ","UPDATE","DELETE"]}
    Granted to the user 'ann' on group 'a': delete.
    ${UNCHECKED}
    > PUT /authorizations/2251799813685249 {…"permissionTypes":["UPDATE"]}
    Revoked from the user 'ann' on group 'a': view….
    ${UNCHECKED}
    > DELETE /authorizations/2251799813685249
    Revoked from the user 'ann' on group 'a': view…, ….
    ${UNCHECKED}`);
});

it('lists roles and authorizations', async () => {
  routes['POST /roles/search'] = pageOf({ roleId: 'admin', name: 'Admin' }, { roleId: 'b', name: null });
  routes['POST /authorizations/search'] = pageOf({ ...STORED, ...SALES });
  for (const line of ['role list', 'authorization list', 'authorization list --user ann --limit 1'])
    await grevy(line);
  expectTranscript(`
    ID | NAME | BUILT IN
    admin | Admin | yes
    b
    OWNER | TYPE | RESOURCE | PERMISSIONS
    group 'sales' | GROUP | a | READ UPDATE
    OWNER | TYPE | RESOURCE | PERMISSIONS
    user 'ann' | GROUP | a | READ UPDATE
    ! …1 of 2 …
    ! …that you may not read are left out.`);
});

it('shows what a user may do, and through what', async () => {
  await grevy('user show ann');
  expectTranscript(`
    Username: ann
    Name: Ann
    MEMBER OF | THROUGH
    group 'sales'
    role 'admin' | group 'sales'
    READY ROLE | THROUGH | FOR
    clerk | the process 'order'
    worker | group 'sales' | the process 'order'
    worker: Some of its permissions were removed…
    ON | THROUGH | MAY
    group 'a' | view…
    group 'a' | group 'sales' | view…
    …that you may not read are left out.
    ${UNCHECKED}`);
  await grevy('user show ann --json');
  expect(printedJson()).toEqual({ ...routes['GET /users/ann'], ...routes[ACCESS] });
});

it.each([
  [
    'user show ann',
    { memberships: [], readyRoles: [], authorizations: [] },
    'Username: ann\nName: Ann\nNo permissions.',
  ],
  ['user show ann', 403, 'Username: ann\nName: Ann\n…shown to those who may read authorizations.'],
  ['user show ann', 500, 'exit 1 No (CODE)'],
  ['tenant show <default>', 500, 'Built in…\nNo members.'],
  ['group members a', 500, '! No members.'],
  ['group members a --json', 500, '{\n"items": []\n}'],
  ['revoke clerk --user ann', 403, '> POST …\n…has not been granted the ready role clerk.'],
])('%s, when the query of permissions returns %j', async (line, access, expected) => {
  Object.assign(routes, { [ACCESS]: access, [SECURITY]: { checksPermissions: true } });
  await grevy(line);
  expectTranscript(expected);
});

it('lists the members of every type', async () => {
  routes['POST /groups/a/users/search'] = pageOf({ username: 'ann' });
  routes['POST /groups/a/clients/search'] = pageOf({ clientId: 'shop' });
  await grevy('group members a');
  expectTranscript('TYPE | MEMBER\nuser | ann\nclient | shop');
});

it('prints the members that were added before one failed', async () => {
  routes['PUT /groups/a/users/bob'] = 404;
  await grevy('group add a --user ann --user bob --user cy --json');
  expect(printedJson()).toEqual({ items: [{ type: 'USER', id: 'ann' }] });
});

it('grants a ready role to each owner, and warns of what is not deployed', async () => {
  routes['POST /process-definitions/search'] = ({
    filter: { isLatestVersion, processDefinitionId = 'order' },
  }) => (isLatestVersion && processDefinitionId === 'order' ? pageOf({ processDefinitionId }) : pageOf());
  await grevy(
    'grant operator --user ann --client b --process order --process odrer --decision risk --decision *',
  );
  expectTranscript(`
    > POST /grevy/ready-roles {"role":"operator","ownerType":"USER","ownerId":"ann","processes":["order","odrer"],"decisions":["risk","*"]}
    Granted the ready role operator for … to the user 'ann'.
    > POST /grevy/ready-roles {…"ownerType":"CLIENT","ownerId":"b"…}
    The client 'b' already has the ready role operator…
    ! Warning: there is no process 'odrer' that you may see. Did you mean 'order'?
    ! Warning: there is no decision 'risk' that you may see. The role applies once it is deployed.
    ! To allow publishing a message, add --message with its name.
    ${UNCHECKED}`);
});

it.each([
  ['operator', ''],
  ['clerk --process order', ''],
  ['operator --process order --message paid', '! To show a decision…with its ID.'],
])('grant %s advises %j to a caller who may not search', async (words, advice) => {
  routes['POST /process-definitions/search'] = 403;
  await grevy(`grant ${words} --user ann`);
  expectTranscript(`> POST …\nGranted …\n${advice}\n${UNCHECKED}`);
});

it('says that an owner still has a role after its revocation', async () => {
  await grevy('revoke worker --user ann --process order');
  await grevy('revoke clerk --user ann --message paid');
  expectTranscript(`
    > POST /grevy/ready-roles/revocation {"role":"worker",…,"processes":["order"]}
    Revoked the ready role worker for the process 'order' from the user 'ann'.
    ! The user 'ann' still has it for the process 'order', through the group 'sales'.
    ${UNCHECKED}
    > POST …
    The user 'ann' has not been granted the ready role clerk for the message 'paid'.
    ! The user 'ann' still has it for the process 'order'.
    ${UNCHECKED}`);
});

it.each(['', ' --user bob'])(
  'prints the granted roles as JSON, also if a later owner fails (%j)',
  async (more) => {
    routes['POST /process-definitions/search'] = 403;
    routes['POST /grevy/ready-roles'] = ({ ownerId }) => (ownerId === 'ann' ? { changedScopes: ORDER } : 404);
    await grevy(`grant worker --json --process order --user ann${more}`);
    expect(printedJson()).toEqual({
      items: [{ role: 'worker', owner: { type: 'USER', id: 'ann' }, changedScopes: ORDER }],
    });
  },
);

it.each([
  ['user create --help', /<username> Create a user, with a password/],
  ['tenant show --help', /<id> Show a tenant Options/],
  ['mapping-rule create a', /required option '--claim-name/],
])('%s explains the command', async (line, text) => {
  await grevy(line);
  expect(takeTranscript().join(' ')).toMatch(text);
});

it('asks for further members after a full page, and prints no incomplete list', async () => {
  routes['POST /groups/a/users/search'] = ({ page }) =>
    page.after === 'next' ? 500 : pageOf(...Array(MAX_LISTED_ROWS).fill({}));
  await grevy('group members a');
  expectTranscript('exit 1 No (CODE)');
});

describe('with a provider', () => {
  const ANA = {
    username: 'u4',
    name: 'Ana',
    email: 'ana@example.com',
    signInDate: '2026',
    departureDate: null,
  };
  const DOUBLE = { ...ANA, username: 'Ana', name: null, email: null, signInDate: null };
  const RULE = {
    memberType: 'MAPPING_RULE',
    memberId: 'admins',
    containerType: 'ROLE',
    containerId: 'admin',
  };

  beforeEach(() => {
    routes[SECURITY] = {
      method: 'oidc',
      isApiProtected: true,
      checksPermissions: true,
      ownMemberships: [RULE],
    };
    routes['POST /grevy/people/search'] = { items: [DOUBLE, ANA] };
    routes['GET /mapping-rules/admins'] = { name: 'Admins', claimName: 'groups', claimValue: 'it' };
    for (const id of ['Ana', 'u4']) routes[ACCESS.replace('ann', id)] = routes[ACCESS];
  });

  async function sends(line: string): Promise<boolean> {
    await grevy(line);
    return takeTranscript().some((each) => each.startsWith('> '));
  }

  it.each(['grant clerk', 'role add admin', 'authorization grant GROUP * READ'])(
    '%s needs a confirmation for a username with which nobody has signed in',
    async (command) => {
      await grevy(`${command} --user Ana`);
      expectTranscript(
        "exit 2 Nobody …'Ana'… Did you mean 'u4' (Ana, ana@example.com)? Use 'Ana' anyway? Confirm with --yes",
      );
      expect([await sends(`${command} --user Ana --yes`), await sends(`${command} --user u4`)]).toEqual([
        true,
        true,
      ]);
    },
  );

  it('asks before it changes the claim of the rule that makes the caller an administrator', async () => {
    await grevy('mapping-rule update admins --claim-value ops');
    expectTranscript('exit 2 This ends your own role admin, unless …');
    expect(await sends('mapping-rule update admins --claim-value ops --yes')).toBe(true);
    expect(await sends('mapping-rule update admins --name IT')).toBe(true);
  });
});
