// What a caller has through its mapping rules, groups and roles (spec 32 §3), and how claims are found.
import { expect, it } from 'vitest';
import { isClaimPath, valuesInClaim } from '../src/auth/claim-path.js';
import { resolveCaller } from '../src/auth/resolve-caller.js';

const named = (id: string, name = id) => ({ id, name, description: '' });
const member = (text: string) => {
  const [memberType, memberId, containerType, containerId] = text.split(' ');
  return { memberType, memberId, containerType, containerId };
};
const reads = (ownerType: string, ownerId: string) => ({
  ...{ ownerType, ownerId, resourceType: 'MESSAGE' },
  ...{ resource: { id: `of-${ownerId}` }, permissionTypes: ['READ'] },
});

const DATA = {
  users: [],
  groups: [named('sales', 'Sales team'), named('hr')],
  roles: [named('clerk')],
  tenants: [named('north'), named('south')],
  roleAssignments: [],
  mappingRules: [{ mappingRuleId: 'staff', name: '', claimName: 'kinds', claimValue: 'staff' }],
  memberships: [
    'MAPPING_RULE staff GROUP sales',
    'USER mia GROUP hr',
    'GROUP sales ROLE clerk',
    'ROLE clerk TENANT north',
    'CLIENT mia TENANT south',
  ].map(member),
  authorizations: [
    reads('USER', 'mia'),
    reads('MAPPING_RULE', 'staff'),
    reads('GROUP', 'sales'),
    reads('ROLE', 'clerk'),
    reads('USER', 'clerk'),
  ],
};
const MIA = { kind: 'user', name: 'mia' };

it('gives a user what its mapping rules, their groups and their roles have', () => {
  expect(resolveCaller(DATA, { sender: MIA, claims: { kinds: ['guest', 'staff'] } })).toEqual({
    groupIds: ['sales', 'hr'],
    roleIds: ['clerk'],
    tenants: [named('north')],
    permissions: {
      kind: 'granted',
      username: 'mia',
      groups: ['sales', 'hr'],
      grants: {
        MESSAGE: { READ: { resourceIds: ['of-mia', 'of-staff', 'of-sales', 'of-clerk'], properties: [] } },
      },
    },
  });
});

it.each(['guest', 'staff-candidate', 'Staff'])('applies no mapping rule to the claim value %s', (kinds) => {
  expect(resolveCaller(DATA, { sender: MIA, claims: { kinds } }).groupIds).toEqual(['hr']);
});

it.each([
  [7, '7', true],
  [true, 'true', true],
  [null, 'null', false],
  [{}, '[object Object]', false],
])('compares the claim value %j with the rule for "%s": %s', (kinds, claimValue, isMatch) => {
  const mappingRules = [{ ...DATA.mappingRules[0], claimValue }];
  const { groupIds } = resolveCaller({ ...DATA, mappingRules }, { sender: MIA, claims: { kinds } });
  expect(groupIds).toEqual(isMatch ? ['sales', 'hr'] : ['hr']);
});

it.each([
  ['support', 'process', 'order', 'order', ['order']],
  ['support', 'process', 'order', '*', ['order']],
  ['support', 'all', '*', '*', ['*']],
  ['support', 'all', '*', 'order', undefined],
  ['support', 'process', 'order', 'refund', undefined],
  ['support', 'decision', 'order', '*', undefined],
  ['clerk', 'process', 'order', 'order', undefined],
])('lets %s for %s %s, who may read %s, repair %j', (role, kind, id, readId, repaired) => {
  const roleAssignments = [{ ownerType: 'USER', ownerId: 'mia', role, scope: { kind, id } }];
  const reading = { resourceType: 'PROCESS_DEFINITION', permissionTypes: ['READ_PROCESS_INSTANCE'] };
  const authorizations = [{ ...reads('USER', 'mia'), ...reading, resource: { id: readId } }];
  const { permissions } = resolveCaller({ ...DATA, roleAssignments, authorizations }, { sender: MIA });
  expect(permissions.repairedProcessIds).toEqual(repaired);
});

it('gives the members of a group neither the role nor the tenant with the same ID', () => {
  const memberships = ['USER mia GROUP clerk', 'USER mia GROUP north'].map(member);
  expect(resolveCaller({ ...DATA, memberships }, { sender: MIA })).toMatchObject({
    roleIds: [],
    tenants: [],
  });
});

it('takes the groups of the claim instead of the stored ones', () => {
  const caller = resolveCaller(DATA, { sender: MIA, claims: {}, groupIds: ['sales', 'unknown'] });
  expect(caller).toMatchObject({ groupIds: ['sales', 'unknown'], roleIds: ['clerk'] });
});

it('gives a client nothing of the user with the same name', () => {
  expect(resolveCaller(DATA, { sender: { kind: 'client', name: 'mia' }, claims: {} })).toEqual({
    groupIds: [],
    roleIds: [],
    tenants: [named('south')],
    permissions: { kind: 'granted', username: undefined, groups: [], grants: {} },
  });
});

it.each([
  ['https://example.com/roles', ['a', 'b']],
  ["$['https://example.com/roles'][1]", ['b']],
  ['org.name', ['acme']],
  ['$.org["name"]', ['acme']],
  ['$.org.teams[*].id', [1, 2]],
  ['$.org.constructor', []],
  ['$..name', []],
])('finds the claim %s', (path, values) => {
  const claims = {
    'https://example.com/roles': ['a', 'b'],
    org: { name: 'acme', teams: [{ id: 1 }, { id: 2 }] },
  };
  expect(valuesInClaim(claims, path)).toEqual(values);
  expect(isClaimPath(path)).toBe(path !== '$..name');
});
