/** Users, groups, roles, tenants, mapping rules and authorizations, as plain data (spec 32 §3). */
import type {
  ContainerType,
  OwnerType,
  PermissionType,
  ResourceType,
  UserTaskProperty,
} from '@grevy/protocol';
import type { ReadyRoleId, RoleScope } from './ready-roles.js';

export interface User {
  readonly username: string;
  readonly name: string;
  readonly email: string;
  /** The hash of the user's password. Only gateways read it; it appears in no response and in no exported record. */
  readonly passwordHash: string;
}

/** A group, a role or a tenant: something that has members. */
export interface Container {
  readonly id: string;
  readonly name: string;
  readonly description: string;
}

/** A mapping rule matches a token whose claim equals `claimValue`, or is a list that contains that value. */
export interface MappingRule {
  readonly mappingRuleId: string;
  readonly name: string;
  readonly claimName: string;
  readonly claimValue: string;
}

export interface Membership {
  readonly containerType: ContainerType;
  readonly containerId: string;
  readonly memberType: OwnerType;
  readonly memberId: string;
}

export interface Authorization {
  readonly ownerType: OwnerType;
  readonly ownerId: string;
  readonly resourceType: ResourceType;
  readonly resource: { readonly id: string } | { readonly property: UserTaskProperty };
  readonly permissionTypes: readonly PermissionType[];
}

/**
 * Records that a user, group or other owner was granted a predefined ("ready") role. The record allows nothing by itself; the
 * owner also receives the role's authorizations.
 */
export interface RoleAssignment {
  readonly ownerType: OwnerType;
  readonly ownerId: string;
  readonly role: ReadyRoleId;
  readonly scope: RoleScope;
}

/** One version of all identity data, including the default roles and the default tenant. It is replaced, never changed. */
export interface IdentityData {
  readonly users: readonly User[];
  readonly groups: readonly Container[];
  readonly roles: readonly Container[];
  readonly tenants: readonly Container[];
  readonly mappingRules: readonly MappingRule[];
  readonly memberships: readonly Membership[];
  readonly authorizations: readonly (Authorization & { readonly authorizationKey: string })[];
  readonly roleAssignments: readonly RoleAssignment[];
}
