/** Which identities are built in, and how far the authorizations of a ready role reach. */
import { keyToText, makeKey } from '@grevy/protocol';
import { expect, it } from 'vitest';
import { isDefaultAuthorizationKey, isDefaultContainer } from '../src/default-identities.js';
import { ALL_SCOPE, grantsOfReadyRole, READY_ROLE_IDS, scopesOf, takesScope } from '../src/ready-roles.js';
import {
  assignmentOfEntity,
  authorizationsOfAssignment,
  entityOfAssignment,
  mergedAuthorizations,
} from '../src/role-assignments.js';

const ORDER = { kind: 'process', id: 'order' } as const;
const CLERK = { ownerType: 'USER', ownerId: 'ada', role: 'clerk', scope: ORDER } as const;

it.each([
  ['ROLE', 'admin', true],
  ['TENANT', '<default>', true],
  ['ROLE', 'sales', false],
  ['ROLE', '<default>', false],
  ['GROUP', 'admin', false],
  ['TENANT', 'admin', false],
] as const)('the %s %s is built in: %s', (type, id, expected) => {
  expect(isDefaultContainer(type, id)).toBe(expected);
});

it('takes no stored authorization for a built-in one', () => {
  expect(['1', keyToText(makeKey(1, 0))].map(isDefaultAuthorizationKey)).toEqual([true, false]);
});

it.each([
  [{}, [ALL_SCOPE]],
  [{ processes: [] }, []],
  [{ processes: ['order', 'order'], messages: ['paid'] }, [ORDER, { kind: 'message', id: 'paid' }]],
])('the choice %j has the scopes %j', (chosen, scopes) => {
  expect(scopesOf(chosen)).toEqual(scopes);
});

it.each([
  [
    'process',
    'PROCESS_DEFINITION',
    ['requester', 'clerk', 'support', 'operator', 'starter', 'worker', 'backend'],
  ],
  ['decision', 'DECISION_DEFINITION', ['support', 'operator']],
  ['message', 'MESSAGE', ['support', 'operator', 'worker', 'backend']],
] as const)('a role for one %s reaches no other process, decision, message or file', (kind, type, roles) => {
  const reached = roles
    .flatMap((role) => grantsOfReadyRole(role, { kind, id: 'one' }))
    .filter(({ resourceType }) => /DEFINITION|MESSAGE|RESOURCE/.test(resourceType))
    .map(({ resourceType, resource }) => `${resourceType} ${resource}`);

  expect(READY_ROLE_IDS.filter((role) => takesScope(role, kind))).toEqual(roles);
  expect([...new Set(reached)]).toEqual([`${type} one`]);
});

it.each([
  [/^(AUTHORIZATION|USER|GROUP|ROLE|TENANT|MAPPING_RULE|SECRET)\.|SYSTEM.UPDATE|RESOURCE.DELETE/, []],
  [/^USER_TASK.* \*$/, []],
  [/RESOURCE.CREATE/, ['deployer']],
  [/READ_PROCESS_INSTANCE|READ_USER_TASK/, ['support', 'operator', 'backend']],
  [/(MODIFY|DELETE|SUSPEND|MIGRATE)_PROCESS_INSTANCE/, ['operator']],
  [/CANCEL_PROCESS_INSTANCE|(CLAIM|COMPLETE|UPDATE)_USER_TASK/, ['operator', 'backend']],
  [/UPDATE_PROCESS_INSTANCE \*/, ['operator', 'worker', 'backend']],
  [/candidate/, ['clerk']],
])('permissions that match %s belong to %j', (pattern, roles) => {
  const holders = READY_ROLE_IDS.filter((role) =>
    grantsOfReadyRole(role, ALL_SCOPE).some(({ resourceType, permissions, resource }) =>
      permissions.some((permission) => pattern.test(`${resourceType}.${permission} ${resource}`)),
    ),
  );

  expect(holders).toEqual(roles);
});

it('stores an assignment as an authorization that allows nothing', () => {
  const entity = entityOfAssignment(CLERK);

  expect(entity.value.permissionTypes).toEqual([]);
  expect(assignmentOfEntity(entity)).toEqual(CLERK);
});

it.each([
  { resourceType: 'USER_TASK' },
  { resourcePropertyName: 'auditor all' },
  { resourcePropertyName: 'clerk form' },
])('takes an authorization with %j for no assignment', (change) => {
  const { type, value } = entityOfAssignment(CLERK);

  expect(assignmentOfEntity({ type, value: { ...value, ...change } })).toBeUndefined();
});

it('grants user tasks by property and processes by ID', () => {
  const first = (type: string) =>
    authorizationsOfAssignment(CLERK).find(({ resourceType }) => resourceType === type);

  expect(first('USER_TASK')).toMatchObject({
    ownerId: 'ada',
    resourceId: '',
    resourcePropertyName: 'assignee',
  });
  expect(first('PROCESS_DEFINITION')).toMatchObject({ resourceId: 'order', resourcePropertyName: '' });
});

it('merges permissions only for the same owner and resource', () => {
  const reads = { ...authorizationsOfAssignment(CLERK)[0], permissionTypes: ['READ'] };
  const updates = { ...reads, permissionTypes: ['UPDATE'] };
  const others = [
    { ...reads, ownerId: 'bob' },
    { ...reads, ownerType: 'CLIENT' },
    { ...reads, resourceId: 'other' },
  ];

  const merged = mergedAuthorizations([reads, updates, updates, ...others]);

  expect([...merged.values()]).toEqual([{ ...reads, permissionTypes: ['READ', 'UPDATE'] }, ...others]);
});

it('lets every ready role be given for everything', () => {
  expect(READY_ROLE_IDS.filter((role) => !takesScope(role, 'all'))).toEqual([]);
});
