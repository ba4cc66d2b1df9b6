/** Users, groups, roles, tenants, mapping rules and authorizations. They are searched in the gateway's copy, not in the read model. */
import { OWNER_TYPES, RESOURCE_PERMISSIONS } from '@grevy/protocol';
import { textComparisons } from '../schema/comparisons.js';
import { eitherOf, type Fields, listOf, namedObject, object } from '../schema/composites.js';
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

export const ownAuthorizationSearchResult = namedObject('OwnAuthorizationSearchResult', {
  authorizationsEnabled: flag,
  items: listOf(authorizationResource.searchResult),
  page: searchQueryPageResponse,
});

/** The API resources for the members of a group, role or tenant. Their searches return only each member's id. */
export const userMemberResource = resource({}, { username: { result: text, sort: true } });
export const clientMemberResource = resource({}, { clientId: { result: text, sort: true } });
export const groupMemberResource = resource({}, { groupId: { result: text, sort: true } });

export type UserResult = Read<typeof userResource.searchResult>;
export type MappingRuleResult = Read<typeof mappingRuleResource.searchResult>;
export type AuthorizationResult = Read<typeof authorizationResource.searchResult>;

/** A Grevy extension of an update: the fields as the caller has read them. The update is rejected if they have changed since. */
const expecting = <F extends Fields>(fields: F) => ({
  ...fields,
  expected: optional(object(fields, 'refused')),
});

const PROFILE = { name: optional(text), email: optional(text) };
/**
 * The request to create a user. `isSamePerson` is a Grevy extension: if it is set, the new user inherits the tasks and the
 * started instances of a deleted user with the same username.
 */
export const createUserRequest = namedObject('UserRequest', {
  username: text,
  password: text,
  ...PROFILE,
  isSamePerson: optional(flag),
});
/** A blank field keeps its value, unless `clearedFields`, a Grevy extension, names it. */
export const updateUserRequest = namedObject('UserUpdateRequest', {
  password: optional(text),
  ...expecting(PROFILE),
  clearedFields: optional(listOf(choice('name', 'email'))),
});

const CONTAINER = { name: text, description: optional(text) };
export const createGroupRequest = namedObject('GroupCreateRequest', { groupId: text, ...CONTAINER });
export const createRoleRequest = namedObject('RoleCreateRequest', { roleId: text, ...CONTAINER });
/** `isSameTenant` is a Grevy extension: if it is set, the new tenant inherits the data of a deleted tenant with the same ID. */
export const createTenantRequest = namedObject('TenantCreateRequest', {
  tenantId: text,
  ...CONTAINER,
  isSameTenant: optional(flag),
});
export const updateContainerRequest = object(expecting(CONTAINER));

const RULE = { name: text, claimName: text, claimValue: text };
export const createMappingRuleRequest = namedObject('MappingRuleCreateRequest', {
  mappingRuleId: text,
  ...RULE,
});
export const updateMappingRuleRequest = namedObject('MappingRuleUpdateRequest', expecting(RULE));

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
export const authorizationCreateResult = namedObject('AuthorizationCreateResult', { authorizationKey: key });
