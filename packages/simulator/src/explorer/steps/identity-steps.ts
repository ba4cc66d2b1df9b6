/**
 * Generates the identity data of a scenario (the initial users, memberships and permissions, and later changes), and picks the
 * caller of each request.
 */
import { READY_ROLE_IDS } from '@grevy/identity';
import { ADMINISTRATOR, type Installation, type Json } from '../product.js';
import type { Action } from '../scenario.js';
import { drawGrant, oneOf, type ResourceIds } from './identity-grants.js';
import {
  CANDIDATE_GROUPS,
  GROUPS,
  ROLE_IDS,
  STORED_TENANT_IDS,
  tenantIdsOf,
  USERNAMES,
} from './identity-names.js';

type Container = 'groups' | 'roles' | 'tenants';
type Member = 'users' | 'groups' | 'roles';

const PARAMETERS = { users: 'username', groups: 'groupId', roles: 'roleId', tenants: 'tenantId' } as const;
const GROUP_IDS = GROUPS.map(({ groupId }) => groupId);
/** The default roles that users may get. `admin` is left out, because its members would pass every check. */
const DEFAULT_ROLE_IDS = [
  'task-worker',
  'task-worker',
  'readonly-admin',
  'connectors',
  'rpa',
  'app-integrations',
];
/** The share of calls that the administrator makes. They move a scenario forward, while most calls of other users are denied. */
const SHARE_OF_ADMINISTRATOR = 0.5;

export class IdentitySteps {
  readonly #random: () => number;
  readonly #installation: Installation;
  readonly #resourceIds: ResourceIds;

  constructor(random: () => number, installation: Installation, resourceIds: ResourceIds) {
    this.#random = random;
    this.#installation = installation;
    this.#resourceIds = resourceIds;
  }

  /**
   * Returns the actions that create the initial identity data. They precede the first deployment, which may refer to a tenant or
   * a group.
   */
  opening(): readonly Action[] {
    const { hasAuthorizations, hasTenants } = this.#installation;
    const groups = GROUPS.map((group) => call('POST /groups', {}, group));
    const tenants = (hasTenants ? STORED_TENANT_IDS : []).flatMap((tenantId) => [
      call('POST /tenants', {}, { tenantId, name: tenantId }),
      membership('PUT', 'tenants', tenantId, 'users', ADMINISTRATOR),
    ]);
    if (!hasAuthorizations) return [...groups, ...tenants];
    return [
      ...groups,
      ...tenants,
      ...ROLE_IDS.map((roleId) => call('POST /roles', {}, { roleId, name: roleId })),
      ...USERNAMES.map(creationOfUser),
      ...(hasTenants ? USERNAMES.flatMap((username) => this.#tenantsOf(username)) : []),
      ...Array.from({ length: 6 }, () => this.#membership('PUT')),
      ...Array.from({ length: 12 }, () => this.#authorization()),
      ...Array.from({ length: 2 }, () => this.#readyRole('')),
    ];
  }

  /** Generates a random change of the identity data. The product may reject it, for example if a membership already exists. */
  change(): Action {
    const groupId = this.#oneOf(GROUP_IDS);
    const roleId = this.#oneOf(ROLE_IDS);
    const changes: readonly (() => Action)[] = [
      ...Array.from({ length: 6 }, () => () => this.#authorization()),
      ...Array.from({ length: 3 }, () => () => this.#membership('PUT')),
      ...Array.from({ length: 3 }, () => () => this.#membership('DELETE')),
      ...['', '', '/revocation', '/revocation'].map((path) => () => this.#readyRole(path)),
      () => this.#passwordChange(),
      () => call('PUT /groups/{groupId}', { groupId }, { name: this.#oneOf(CANDIDATE_GROUPS) }),
      () => call('DELETE /groups/{groupId}', { groupId }),
      () => call('POST /groups', {}, { groupId, name: groupId }),
      () => call('DELETE /roles/{roleId}', { roleId }),
      () => call('POST /roles', {}, { roleId, name: roleId }),
    ];
    return this.#oneOf(changes)();
  }

  caller(): string {
    if (!this.#installation.hasAuthorizations) return ADMINISTRATOR;
    return this.#random() < SHARE_OF_ADMINISTRATOR ? ADMINISTRATOR : this.#oneOf(USERNAMES);
  }

  #tenantsOf(username: string): readonly Action[] {
    return tenantIdsOf(this.#installation)
      .filter(() => this.#random() < 0.7)
      .map((tenantId) => membership('PUT', 'tenants', tenantId, 'users', username));
  }

  #membership(method: 'PUT' | 'DELETE'): Action {
    const container = this.#oneOf<Container>(
      this.#installation.hasTenants ? ['groups', 'groups', 'roles', 'roles', 'tenants'] : ['groups', 'roles'],
    );
    const members: Readonly<Record<Container, readonly Member[]>> = {
      groups: ['users'],
      roles: ['users', 'users', 'groups'],
      tenants: ['users', 'groups', 'roles'],
    };
    const member = this.#oneOf(members[container]);
    const containerIds: Readonly<Record<Container, readonly string[]>> = {
      groups: GROUP_IDS,
      roles: this.#random() < 0.5 ? ROLE_IDS : DEFAULT_ROLE_IDS,
      tenants: tenantIdsOf(this.#installation),
    };
    return membership(method, container, this.#oneOf(containerIds[container]), member, this.#idOf(member));
  }

  #authorization(): Action {
    return call(
      'POST /authorizations',
      {},
      { ...this.#owner(), ...drawGrant(this.#random, this.#resourceIds) },
    );
  }

  /** Generates a request that grants a predefined role or, with the path `/revocation`, revokes it. */
  #readyRole(path: string): Action {
    const role = this.#oneOf(READY_ROLE_IDS);
    const processIds = this.#resourceIds.PROCESS_DEFINITION ?? [];
    const isForAll = role === 'deployer' || processIds.length === 0 || this.#random() < 0.25;
    const scopes = isForAll ? {} : { processes: [this.#oneOf(processIds)] };
    return call(`POST /grevy/ready-roles${path}`, {}, { role, ...this.#owner(), ...scopes });
  }

  /** Generates a password change. The new password is again the username, so that later calls still authenticate. */
  #passwordChange(): Action {
    const caller = this.caller();
    const body = { currentPassword: this.#random() < 0.7 ? caller : 'wrong', newPassword: caller };
    return { kind: 'call', caller, request: { api: 'rest', operation: 'PUT /grevy/password', body } };
  }

  #owner(): { readonly ownerType: string; readonly ownerId: string } {
    const owner = this.#oneOf<Member>(['users', 'users', 'users', 'groups', 'roles']);
    return {
      ownerType: { users: 'USER', groups: 'GROUP', roles: 'ROLE' }[owner],
      ownerId: this.#idOf(owner),
    };
  }

  #idOf(member: Member): string {
    return this.#oneOf<string>({ users: USERNAMES, groups: GROUP_IDS, roles: ROLE_IDS }[member]);
  }

  #oneOf<Item>(items: readonly Item[]): Item {
    return oneOf(this.#random, items);
  }
}

/**
 * Returns the actions that create a user for a predefined role. The user is named after the role, has it for all processes, and
 * is in every tenant.
 */
export function userWithReadyRole(role: string, installation: Installation): readonly Action[] {
  return [
    creationOfUser(role),
    call('POST /grevy/ready-roles', {}, { role, ownerType: 'USER', ownerId: role }),
    ...tenantIdsOf(installation).map((tenantId) => membership('PUT', 'tenants', tenantId, 'users', role)),
  ];
}

function creationOfUser(username: string): Action {
  return call('POST /users', {}, { username, password: username });
}

function membership(
  method: 'PUT' | 'DELETE',
  container: Container,
  containerId: string,
  member: Member,
  memberId: string,
): Action {
  return call(`${method} /${container}/{${PARAMETERS[container]}}/${member}/{${PARAMETERS[member]}}`, {
    [PARAMETERS[container]]: containerId,
    [PARAMETERS[member]]: memberId,
  });
}

/** Builds a REST call by the administrator. */
export function call(operation: string, path: Readonly<Record<string, string>>, body?: Json): Action {
  const request = {
    api: 'rest' as const,
    operation,
    ...(Object.keys(path).length === 0 ? {} : { path }),
    ...(body === undefined ? {} : { body }),
  };
  return { kind: 'call', caller: ADMINISTRATOR, request };
}
