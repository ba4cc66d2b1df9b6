/**
 * Describes how the REST API presents each of the six kinds of identity data, such as users and groups: its URL path, its
 * resource, and the rows that a caller may read.
 */
import {
  authorizationResource,
  type AuthorizationResult,
  groupResource,
  mappingRuleResource,
  type Resource,
  roleResource,
  tenantResource,
  userResource,
  type UserResult,
} from '@grevy/api';
import { isConfinedToOwnTenants } from '@grevy/gateway';
import type { Container, IdentityData } from '@grevy/identity';
import { type Access, hasAccessToTenant, type IdentityValueType, isInScope, scopeOf } from '@grevy/protocol';
import { KEY_LENGTH } from '../rows.js';
import type { Row } from './search-in-memory.js';

export interface IdentityRow extends Row {
  readonly id: string;
}

interface IdentityKind {
  /** The plural name of the kind in URL paths. */
  readonly plural: string;
  readonly idName: string;
  readonly resource: Resource;
  rowsOf(data: IdentityData): readonly IdentityRow[];
}

export const IDENTITY_KINDS: Readonly<Record<IdentityValueType, IdentityKind>> = {
  USER: {
    plural: 'users',
    idName: 'username',
    resource: userResource,
    rowsOf: ({ users }) => users.map((user) => rowOf(user.username, userResult(user))),
  },
  GROUP: containerKind('groups', 'groupId', groupResource),
  ROLE: containerKind('roles', 'roleId', roleResource),
  TENANT: containerKind('tenants', 'tenantId', tenantResource),
  MAPPING_RULE: {
    plural: 'mapping-rules',
    idName: 'mappingRuleId',
    resource: mappingRuleResource,
    rowsOf: ({ mappingRules }) =>
      mappingRules.map(({ mappingRuleId, name, claimName, claimValue }) =>
        rowOf(mappingRuleId, { mappingRuleId, name, claimName, claimValue }),
      ),
  },
  AUTHORIZATION: {
    plural: 'authorizations',
    idName: 'authorizationKey',
    resource: authorizationResource,
    rowsOf: ({ authorizations }) => authorizations.map(authorizationRow),
  },
};

export function readableRows(
  type: IdentityValueType,
  data: IdentityData,
  access: Access,
): readonly IdentityRow[] {
  return IDENTITY_KINDS[type].rowsOf(data).filter(({ id }) => mayReadIdentity(type, id, access));
}

/**
 * Returns whether the caller may know that an identity entity exists. A caller that is confined to its own tenants sees only
 * those tenants, and no other entities.
 */
export function isVisible(type: IdentityValueType, id: string, access: Access): boolean {
  return !isConfinedToOwnTenants(access) || (type === 'TENANT' && hasAccessToTenant(access, id));
}

export function mayReadIdentity(type: IdentityValueType, id: string, access: Access): boolean {
  return isInScope(scopeOf(access.permissions, type, 'READ'), id) && isVisible(type, id, access);
}

export function rowOf(id: string, item: Row['item']): IdentityRow {
  return { id, position: id, item };
}

export function authorizationRow(authorization: IdentityData['authorizations'][number]): IdentityRow {
  const id = authorization.authorizationKey;
  return { id, position: id.padStart(KEY_LENGTH, '0'), item: authorizationResult(authorization) };
}

/** Builds the response for a user. It copies the fields one by one, so that neither a password nor its hash can leak. */
export function userResult(user: {
  readonly username: string;
  readonly name?: string | undefined;
  readonly email?: string | undefined;
}): UserResult {
  return { username: user.username, name: textOrNull(user.name), email: textOrNull(user.email) };
}

export function authorizationResult({
  resource,
  ...fields
}: IdentityData['authorizations'][number]): AuthorizationResult {
  return {
    ...fields,
    resourceId: 'id' in resource ? resource.id : null,
    resourcePropertyName: 'property' in resource ? resource.property : null,
  };
}

export function containerResult(idName: string, { id, name, description }: Container): Row['item'] {
  return { [idName]: id, name, description: textOrNull(description) };
}

function textOrNull(text = ''): string | null {
  return text === '' ? null : text;
}

function containerKind(
  plural: 'groups' | 'roles' | 'tenants',
  idName: string,
  resource: Resource,
): IdentityKind {
  const rowsOf = (data: IdentityData) =>
    // The lists are in order of creation, which is also the order of keys, so the index serves as the sort key.
    data[plural].map((each, key) => ({ ...rowOf(each.id, containerResult(idName, each)), unshown: { key } }));
  return { plural, idName, resource, rowsOf };
}
