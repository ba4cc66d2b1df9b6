/** Users, groups, roles, tenants, mapping rules and authorizations. They are searched in the gateway's copy, not in the read model. */
import { OWNER_TYPES, RESOURCE_PERMISSIONS } from '@grevy/protocol';
import { textComparisons } from '../schema/comparisons.js';
import { eitherOf, listOf, object } from '../schema/composites.js';
import { oneOfValues } from '../schema/filter.js';
import { choice, flag, key, text } from '../schema/scalars.js';
import { named, nullable, optional, type Read } from '../schema/schema.js';
import { searchQueryPageResponse } from '../schema/search-result.js';
import { resource } from './resource.js';

const ownerType = choice(...OWNER_TYPES);
const resourceType = choice(...Object.keys(RESOURCE_PERMISSIONS));
const permissionTypes = listOf(choice(...new Set<string>(Object.values(RESOURCE_PERMISSIONS).flat())));

const EXACT = { result: text, filter: text, sort: true } as const;
const COMPARED = { result: text, filter: textComparisons, sort: true } as const;
const DESCRIPTION = { result: nullable(text) } as const;

export const userResource = resource(
  { filter: 'UserFilter', alternative: 'UserFilterFields', searchResult: 'UserResult' },
  {
    username: COMPARED,
    name: { result: nullable(text), filter: textComparisons, sort: true },
    email: { result: nullable(text), filter: textComparisons, sort: true },
  },
);

export const groupResource = resource(
  { filter: 'GroupFilter', alternative: 'GroupFilterFields', searchResult: 'GroupResult' },
  { groupId: COMPARED, name: COMPARED, description: DESCRIPTION },
);

export const roleResource = resource(
  { filter: 'RoleFilter', alternative: 'RoleFilterFields', searchResult: 'RoleResult' },
  { roleId: COMPARED, name: COMPARED, description: DESCRIPTION },
);

export const tenantResource = resource(
  { filter: 'TenantFilter', searchResult: 'TenantResult' },
  { tenantId: EXACT, name: EXACT, description: DESCRIPTION, key: { sort: true } },
);

export const mappingRuleResource = resource(
  { filter: 'MappingRuleFilter', alternative: 'MappingRuleFilterFields', searchResult: 'MappingRuleResult' },
  { mappingRuleId: COMPARED, name: COMPARED, claimName: EXACT, claimValue: EXACT },
);

export const authorizationResource = resource(
  { filter: 'AuthorizationFilter', searchResult: 'AuthorizationResult' },
  {
    authorizationKey: { result: key },
    ownerId: EXACT,
    ownerType: { result: ownerType, filter: ownerType, sort: true },
    resourceType: { result: resourceType, filter: resourceType, sort: true },
    resourceId: { result: nullable(text), sort: true },
    resourceIds: { filter: oneOfValues('resourceId') },
    resourcePropertyName: { result: nullable(text), sort: true },
    resourcePropertyNames: { filter: oneOfValues('resourcePropertyName') },
    permissionTypes: { result: permissionTypes },
  },
);

export const ownAuthorizationSearchResult = named(
  'OwnAuthorizationSearchResult',
  object({
    authorizationsEnabled: flag,
    items: listOf(authorizationResource.searchResult),
    page: searchQueryPageResponse,
  }),
);

/** The API resources for the members of a group, role or tenant. Their searches return only each member's id. */
export const userMemberResource = resource({}, { username: { result: text, sort: true } });
export const clientMemberResource = resource({}, { clientId: { result: text, sort: true } });
export const groupMemberResource = resource({}, { groupId: { result: text, sort: true } });

export type UserResult = Read<typeof userResource.searchResult>;
export type GroupResult = Read<typeof groupResource.searchResult>;
export type RoleResult = Read<typeof roleResource.searchResult>;
export type TenantResult = Read<typeof tenantResource.searchResult>;
export type MappingRuleResult = Read<typeof mappingRuleResource.searchResult>;
export type AuthorizationResult = Read<typeof authorizationResource.searchResult>;

const PROFILE = { name: optional(text), email: optional(text) };
/**
 * The request to create a user. `isSamePerson` is a Grevy extension: if it is set, the new user inherits the tasks and the
 * started instances of a deleted user with the same username.
 */
export const createUserRequest = named(
  'UserRequest',
  object({ username: text, password: text, ...PROFILE, isSamePerson: optional(flag) }),
);
export const updateUserRequest = named('UserUpdateRequest', object({ password: optional(text), ...PROFILE }));

const CONTAINER = { name: text, description: optional(text) };
export const createGroupRequest = named('GroupCreateRequest', object({ groupId: text, ...CONTAINER }));
export const createRoleRequest = named('RoleCreateRequest', object({ roleId: text, ...CONTAINER }));
export const createTenantRequest = named('TenantCreateRequest', object({ tenantId: text, ...CONTAINER }));
export const updateContainerRequest = object(CONTAINER);

const RULE = { name: text, claimName: text, claimValue: text };
export const createMappingRuleRequest = named(
  'MappingRuleCreateRequest',
  object({ mappingRuleId: text, ...RULE }),
);
export const updateMappingRuleRequest = named('MappingRuleUpdateRequest', object(RULE));

const GRANT = { ownerId: text, ownerType, resourceType, permissionTypes };
const byId = object({ ...GRANT, resourceId: text });
const byProperty = object({ ...GRANT, resourcePropertyName: text });
export const authorizationRequest = named(
  'AuthorizationRequest',
  eitherOf<typeof byId.fields, typeof byProperty.fields>(
    ['resourceId', byId],
    ['resourcePropertyName', byProperty],
  ),
);
export const authorizationCreateResult = named(
  'AuthorizationCreateResult',
  object({ authorizationKey: key }),
);
