/** USER, GROUP, ROLE, TENANT, MAPPING_RULE and AUTHORIZATION (spec 32 §6). Only partition 1 has these records. */
import { NO_KEY } from '../key.js';
import type { Infer, Words } from '../schema/description.js';
import { changeIntents, command, event } from '../schema/intents.js';
import { object } from '../schema/object.js';
import { STORED_ONLY_SINCE_1_5, STORED_ONLY_SINCE_2_0, STORED_ONLY_SINCE_8_9 } from '../schema/since.js';
import { expectedFields } from './expected-fields.js';

export type ContainerType = 'GROUP' | 'ROLE' | 'TENANT';

/** The types of entities that can be a member or own an authorization. A client is only an ID, and is not stored anywhere. */
export type OwnerType = 'USER' | 'CLIENT' | 'MAPPING_RULE' | 'GROUP' | 'ROLE';

/** The owner types in stored order. Only append to this list. */
export const OWNER_TYPES = ['USER', 'CLIENT', 'MAPPING_RULE', 'GROUP', 'ROLE'] as const;
/** The container types in stored order. Only append to this list. */
export const CONTAINER_TYPES = ['GROUP', 'ROLE', 'TENANT'] as const;

export const user = object((field) => ({
  username: field.identifier(),
  /** An update that leaves `name`, `email` or `passwordHash` empty keeps the stored value of that field. */
  name: field.string(''),
  email: field.string(''),
  passwordHash: field.string('', STORED_ONLY_SINCE_8_9),
  /**
   * Whether this username is already used by user tasks (`TASKS`) or as the starter of process instances (`REQUESTS`). A new user
   * with the name would inherit these. The field is only set in CREATE (ADR 205).
   */
  usernameUse: field.enumeration(['NONE', 'TASKS', 'REQUESTS'], 'NONE', STORED_ONLY_SINCE_1_5),
  /** In UPDATE, the fields among `name` and `email` whose stored value is removed if the command leaves them empty. */
  clearedFields: field.identifiers(STORED_ONLY_SINCE_2_0),
  expected: expectedFields(field),
}));
export type UserValue = Infer<typeof user>;
export type UsernameUse = UserValue['usernameUse'];

export const userIntents = {
  ...changeIntents,
  /** Creates the user as a member of the role `admin`, if that role has never had a member. */
  CREATE_INITIAL_ADMIN: command(6),
} as const;

const containerFields = (field: Words) => ({
  name: field.string(''),
  description: field.string(''),
  /** The member that is added or removed. */
  entityId: field.identifier(''),
  entityType: field.enumeration(['UNSPECIFIED', ...OWNER_TYPES], 'UNSPECIFIED'),
  /** Whether the member is managed outside Grevy, so that it need not exist in the identity data. */
  isExternal: field.boolean(false, STORED_ONLY_SINCE_8_9),
  expected: expectedFields(field),
});

export const group = object((field) => ({ groupId: field.identifier(), ...containerFields(field) }));
export const role = object((field) => ({ roleId: field.identifier(), ...containerFields(field) }));
export const tenant = object((field) => ({
  tenantId: field.identifier(),
  ...containerFields(field),
  /**
   * Whether a former tenant has left data under this ID, which the members of a new one would get. It is `POSSIBLE` if the gateway
   * could not search, or if the data may have been written without a tenant. The field is only set in CREATE.
   */
  formerUse: field.enumeration(['NONE', 'POSSIBLE', 'CERTAIN'], 'NONE', STORED_ONLY_SINCE_2_0),
}));
export type GroupValue = Infer<typeof group>;
export type RoleValue = Infer<typeof role>;
export type TenantValue = Infer<typeof tenant>;
export type FormerUse = TenantValue['formerUse'];
export type ContainerValue = GroupValue | RoleValue | TenantValue;

export const containerIntents = {
  ...changeIntents,
  ADD_ENTITY: command(6),
  ENTITY_ADDED: event(7),
  REMOVE_ENTITY: command(8),
  ENTITY_REMOVED: event(9),
} as const;

export function containerIdOf(value: ContainerValue): string {
  if ('groupId' in value) return value.groupId;
  return 'roleId' in value ? value.roleId : value.tenantId;
}

export function containerValue(
  containerType: (typeof CONTAINER_TYPES)[number],
  id: string,
  fields: Partial<Omit<GroupValue, 'groupId'>>,
): ContainerValue {
  if (containerType === 'GROUP') return group.create({ ...fields, groupId: id });
  return containerType === 'ROLE'
    ? role.create({ ...fields, roleId: id })
    : tenant.create({ ...fields, tenantId: id });
}

export const mappingRule = object((field) => ({
  mappingRuleId: field.identifier(),
  name: field.string(''),
  claimName: field.string(''),
  claimValue: field.string(''),
  expected: expectedFields(field),
}));
export type MappingRuleValue = Infer<typeof mappingRule>;

/** The value of an AUTHORIZATION record. Resource types and permissions are stored by name, so their table may be reordered. */
export const authorization = object((field) => ({
  authorizationKey: field.key(NO_KEY),
  ownerType: field.enumeration(OWNER_TYPES, 'USER'),
  ownerId: field.identifier(''),
  resourceType: field.identifier(''),
  /** An authorization has either a `resourceId` or a `resourcePropertyName`. The other field is empty. */
  resourceId: field.identifier(''),
  resourcePropertyName: field.identifier(''),
  permissionTypes: field.identifiers(),
  /** Whether the owner is managed outside Grevy, so that it need not exist in the identity data. */
  isExternal: field.boolean(false, STORED_ONLY_SINCE_8_9),
  expected: expectedFields(field),
}));
export type AuthorizationValue = Infer<typeof authorization>;
