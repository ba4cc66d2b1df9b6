/** Makes one version of the identity data from the stored entities and the defaults. */
import { assignmentOfEntity, type IdentityData, isDefaultContainer, type Membership } from '@grevy/identity';
import {
  type AuthorizationValue,
  type ContainerType,
  type IdentityEntity,
  keyToText,
  type PermissionType,
  RESOURCE_PERMISSIONS,
  USER_TASK_PROPERTIES,
} from '@grevy/protocol';
import { DEFAULT_IDENTITY_DATA, RESOURCE_TYPES } from './default-roles.js';

export const CONTAINER_LISTS = {
  GROUP: 'groups',
  ROLE: 'roles',
  TENANT: 'tenants',
} as const satisfies Record<ContainerType, keyof IdentityData>;

export function identityDataOf(entities: readonly IdentityEntity[]): IdentityData {
  const defaults = DEFAULT_IDENTITY_DATA;
  const data = {
    users: [...defaults.users],
    groups: [...defaults.groups],
    roles: [...defaults.roles],
    tenants: [...defaults.tenants],
    mappingRules: [...defaults.mappingRules],
    memberships: [...defaults.memberships],
    authorizations: [...defaults.authorizations],
    roleAssignments: entities.map(assignmentOfEntity).filter((each) => each !== undefined),
  };
  for (const { type, value } of entities) {
    if (type === 'USER') data.users.push(value);
    else if (type === 'CONTAINER') data[CONTAINER_LISTS[value.containerType]].push(value);
    else if (type === 'MAPPING_RULE') data.mappingRules.push(value);
    else if (type === 'AUTHORIZATION') data.authorizations.push(...authorizationsOf(value));
    else if (!isDefaultMembership(value)) data.memberships.push(value);
  }
  return data;
}

/** Whether a membership is built in: every default role is a member of the default tenant. */
export function isDefaultMembership({
  containerType,
  containerId,
  memberType,
  memberId,
}: Membership): boolean {
  return (
    containerType === 'TENANT' &&
    memberType === 'ROLE' &&
    isDefaultContainer(containerType, containerId) &&
    isDefaultContainer(memberType, memberId)
  );
}

/**
 * Converts a stored authorization. Resource types and permissions that only a newer version knows are dropped, so they grant
 * nothing.
 */
function authorizationsOf(value: AuthorizationValue): IdentityData['authorizations'] {
  const resourceType = RESOURCE_TYPES.find((each) => each === value.resourceType);
  const property = USER_TASK_PROPERTIES.find((each) => each === value.resourcePropertyName);
  if (resourceType === undefined || (property === undefined && value.resourceId === '')) return [];
  const known: readonly PermissionType[] = RESOURCE_PERMISSIONS[resourceType];
  return [
    {
      authorizationKey: keyToText(value.authorizationKey),
      ownerType: value.ownerType,
      ownerId: value.ownerId,
      resourceType,
      resource: property === undefined ? { id: value.resourceId } : { property },
      permissionTypes: value.permissionTypes.flatMap((name) => known.filter((each) => each === name)),
    },
  ];
}
