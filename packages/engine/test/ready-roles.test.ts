// A ready role is a set of authorizations that an owner gets and loses together, for some processes or for all (spec 32 §5).
import { FEATURE_LEVELS, NO_KEY } from '@grevy/protocol';
import { EngineDriver } from '@grevy/test-support/engine/engine-driver';
import { expect, it, vi } from 'vitest';
import { allAssignments } from '../src/commands/identity/ready-roles.js';
import { dueReadyRoleUpgrade } from '../src/index.js';
import { MAX_IDENTITY_ENTRIES } from '../src/limits.js';

const SAM = { ownerType: 'USER', ownerId: 'sam', isExternal: true };

/** A scope is written as `*`, or as its kind and its ID. */
const scopeOf = (text: string) => {
  const [kind, id] = text === '*' ? ['all', '*'] : text.split(' ');
  return { kind, id };
};
const textOf = ({ kind, id }) => (kind === 'all' ? '*' : `${kind} ${id}`);

class Roles extends EngineDriver {
  /** @returns the scopes for which anything has changed, or the reason of the rejection */
  change(intent: string, role: string, scopes: readonly string[], owner = SAM) {
    const { reason, record } = this.send('READY_ROLE', intent, NO_KEY, {
      ...owner,
      role,
      scopes: scopes.map(scopeOf),
    });
    return reason ?? record.value.scopes.map(textOf).toSorted();
  }

  get assigned() {
    return allAssignments(this.state.identities)
      .map(({ role, scope }) => `${role} ${textOf(scope)}`)
      .toSorted();
  }

  get authorizations() {
    return [...this.state.identities.changedAfter(NO_KEY)].flatMap(([, { entity }]) =>
      entity?.type === 'AUTHORIZATION' ? entity.value : [],
    );
  }

  /** Changes the authorization for a process by hand. Without permissions, it is deleted. */
  edit(processId: string, permissionTypes: readonly string[]) {
    const stored = this.authorizations.find(
      ({ resourceType, resourceId }) => resourceType === 'PROCESS_DEFINITION' && resourceId === processId,
    );
    const intent = permissionTypes.length === 0 ? 'DELETE' : 'UPDATE';
    const { reason } = this.send('AUTHORIZATION', intent, stored.authorizationKey, {
      ...stored,
      ...SAM,
      permissionTypes,
    });
    expect(reason).toBeUndefined();
  }

  get permissions() {
    return this.authorizations
      .flatMap(({ resourceType, resourceId, permissionTypes }) =>
        permissionTypes.map((each) => `${resourceType} ${resourceId} ${each}`),
      )
      .toSorted();
  }
}

function granted(...grants: (readonly [string, ...string[]])[]) {
  const roles = new Roles();
  for (const [role, ...scopes] of grants) roles.change('GRANT', role, scopes);
  return roles;
}

it('says for which scopes a grant has changed anything', () => {
  const roles = granted(['clerk', 'process a']);

  expect(roles.change('GRANT', 'clerk', ['process a', 'process b'])).toEqual(['process b']);
  expect(roles.assigned).toEqual(['clerk process a', 'clerk process b']);
  expect(roles.permissions).toContain('PROCESS_DEFINITION b READ_PROCESS_DEFINITION');
});

it.each([
  ['an unknown role', 'GRANT', 'boss', SAM, "none named 'boss'"],
  ['an unknown owner', 'GRANT', 'clerk', { ...SAM, isExternal: false }, 'does not exist'],
  ['one process of a role for all', 'REVOKE', 'clerk', SAM, 'has it for all processes'],
])('rejects %s', (_, intent, role, owner, reason) => {
  expect(granted(['clerk', '*']).change(intent, role, ['process a'], owner)).toContain(reason);
});

it.each([
  [['process a'], ['process a'], ['process b', 'message m']],
  [['message m'], ['message m'], ['process a', 'process b']],
  [['process c', 'message a'], [], ['process a', 'process b', 'message m']],
  [['process a', 'process b'], ['message m', 'process a', 'process b'], []],
  [['*'], ['message m', 'process a', 'process b'], []],
])('revoking %j takes %j, and leaves what a grant of %j would give', (named, revoked, left) => {
  const roles = granted(['starter', 'process a', 'process b', 'message m']);
  const expected = left.length === 0 ? granted() : granted(['starter', ...left]);

  expect(roles.change('REVOKE', 'starter', named)).toEqual(revoked);
  expect([roles.assigned, roles.permissions]).toEqual([expected.assigned, expected.permissions]);
});

it('leaves the permissions that another role of the owner needs too', () => {
  const roles = granted(['clerk', 'process a'], ['requester', 'process a']);

  roles.change('REVOKE', 'requester', ['*']);

  expect(roles.permissions).toEqual(granted(['clerk', 'process a']).permissions);
});

it('revokes a process that was granted by name beside all processes', () => {
  const roles = granted(['clerk', '*'], ['clerk', 'process a']);
  expect([roles.change('REVOKE', 'clerk', ['process a']), roles.assigned]).toEqual([
    ['process a'],
    ['clerk *'],
  ]);
});

it('revokes a role whose authorizations were edited, and leaves what was added by hand', () => {
  const roles = granted(['clerk', 'process a', 'process b']);
  roles.edit('a', []);
  roles.edit('b', ['READ_PROCESS_DEFINITION', 'CANCEL_PROCESS_INSTANCE']);

  expect(roles.change('REVOKE', 'clerk', ['*'])).toEqual(['process a', 'process b']);
  expect([roles.assigned, roles.permissions]).toEqual([[], ['PROCESS_DEFINITION b CANCEL_PROCESS_INSTANCE']]);
});

it.each([
  ['GRANT', 'process b', 'CREATE'],
  ['REVOKE', 'process a', 'DELETE'],
])(
  'lets a sender %s a role for the %s only with the permission to %s authorizations',
  (intent, scope, needed) => {
    const roles = granted(['clerk', 'process a']);
    const changeWith = (permissions: readonly string[]) => {
      const AUTHORIZATION = Object.fromEntries(
        permissions.map((each) => [each, { resourceIds: ['*'], properties: [] }]),
      );
      const given = { kind: 'granted', grants: { AUTHORIZATION }, username: 'ann', groups: [] };
      roles.sender = { kind: 'user', name: 'ann', permissions: given };
      return roles.change(intent, 'clerk', [scope]);
    };

    changeWith(['CREATE', 'UPDATE', 'DELETE'].filter((each) => each !== needed));
    expect([roles.responses.at(-1).rejectionType, roles.assigned]).toEqual([
      'FORBIDDEN',
      ['clerk process a'],
    ]);
    expect(changeWith([needed])).toEqual([scope]);
  },
);

it('upgrades older roles once, and restores no authorization that was deleted by hand', () => {
  const roles = new Roles();
  roles.change('GRANT', 'operator', ['process a', 'process b']);
  roles.edit('a', ['READ_PROCESS_INSTANCE']);
  roles.edit('b', []);
  roles.restartOnLogOf(FEATURE_LEVELS.HARDENING);
  const upgrade = dueReadyRoleUpgrade(roles.state);
  const onProcesses = () => roles.permissions.filter((each) => each.startsWith('PROCESS_DEFINITION'));

  roles.receive([upgrade]);
  expect(onProcesses()).toEqual([
    'PROCESS_DEFINITION a READ_PROCESS_INSTANCE',
    'PROCESS_DEFINITION a SUSPEND_PROCESS_INSTANCE',
  ]);

  roles.edit('a', ['READ_PROCESS_INSTANCE']);
  roles.receive([upgrade]);
  expect(onProcesses()).toEqual(['PROCESS_DEFINITION a READ_PROCESS_INSTANCE']);
  expect(roles.records.at(-1).rejectionReason).toBe(
    'Expected to upgrade the ready roles, but they are up to date',
  );
});

it('grants a role only if all its entries fit under the limit of identity data', () => {
  const roles = granted(['clerk', 'process a']);
  // A further process takes one assignment and one authorization.
  const grantWithRoomFor = (entries: number) => {
    vi.spyOn(roles.state.identities, 'size', 'get').mockReturnValue(MAX_IDENTITY_ENTRIES - entries);
    return roles.change('GRANT', 'clerk', ['process b']);
  };

  expect(grantWithRoomFor(1)).toBe(
    'Expected to grant a ready role, but the limit of 250000 entries of identity data is reached',
  );
  expect(roles.assigned).toEqual(['clerk process a']);
  expect(grantWithRoomFor(2)).toEqual(['process b']);
});
