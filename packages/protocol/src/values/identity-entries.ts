/**
 * IDENTITY_SETUP and IDENTITY_QUERY: the identity data as a list of entries. Partition 1 stores the data and receives its initial
 * data in this form, and gateways copy it in this form (ADR 145). No record format shows these value types, because they contain
 * password hashes.
 */
import { NO_KEY } from '../key.js';
import type { Infer, VariantOf } from '../schema/description.js';
import { command, event } from '../schema/intents.js';
import { object } from '../schema/object.js';
import {
  STORED_ONLY_SINCE_1_2,
  STORED_ONLY_SINCE_1_6,
  STORED_ONLY_SINCE_2_0,
  STORED_ONLY_SINCE_2_1,
  STORED_ONLY_SINCE_HARDENING,
} from '../schema/since.js';
import {
  authorization,
  CONTAINER_TYPES,
  mappingRule,
  OWNER_TYPES,
  user,
  type AuthorizationValue,
} from './identity.js';

const container = object((field) => ({
  containerType: field.enumeration(CONTAINER_TYPES),
  id: field.identifier(),
  name: field.string(''),
  description: field.string(''),
}));

const membership = object((field) => ({
  containerType: field.enumeration(CONTAINER_TYPES),
  containerId: field.identifier(),
  memberType: field.enumeration(OWNER_TYPES),
  memberId: field.identifier(),
}));

/** The types of identity entities. Their order is stored, so only append to this table. */
export const IDENTITY_ENTITIES = {
  USER: user,
  CONTAINER: container,
  MAPPING_RULE: mappingRule,
  MEMBERSHIP: membership,
  AUTHORIZATION: authorization,
};
export type IdentityEntity = VariantOf<typeof IDENTITY_ENTITIES>;

export const identityEntry = object((field) => ({
  entity: field.variant(IDENTITY_ENTITIES),
  /** The key of the event that created the entity. */
  creationKey: field.key(NO_KEY),
}));
export type IdentityEntry = Infer<typeof identityEntry>;

/**
 * Prefixes the ID of a user, client, mapping rule, group, role or tenant with its type, which makes it unique among all entities.
 */
export function qualifiedId(type: string, id: string): string {
  return `${type}:${id}`;
}

/** Returns the qualified IDs of the entities that a membership or an authorization refers to. */
export function partiesOf({ type, value }: IdentityEntity): readonly string[] {
  if (type === 'AUTHORIZATION') return [qualifiedId(value.ownerType, value.ownerId)];
  if (type !== 'MEMBERSHIP') return [];
  return [qualifiedId(value.containerType, value.containerId), qualifiedId(value.memberType, value.memberId)];
}

/** The resource type of the entries that record who has one of Grevy's predefined ("ready") roles (ADR 205). */
export const ROLE_ASSIGNMENT_TYPE = 'READY_ROLE';

/** Returns a string made of an authorization's owner and resource. No two authorizations may have the same one. */
export function subjectOfAuthorization(value: AuthorizationValue): string {
  const { ownerType, ownerId, resourceType, resourceId, resourcePropertyName } = value;
  return JSON.stringify([ownerType, ownerId, resourceType, resourceId, resourcePropertyName]);
}

/** Returns the ID of an entity. Two entities with the same ID are versions of the same entity. */
export function idOfEntity({ type, value }: IdentityEntity): string {
  switch (type) {
    case 'USER':
      return qualifiedId(type, value.username);
    case 'CONTAINER':
      return qualifiedId(value.containerType, value.id);
    case 'MAPPING_RULE':
      return qualifiedId(type, value.mappingRuleId);
    case 'MEMBERSHIP':
      return JSON.stringify([value.containerType, value.containerId, value.memberType, value.memberId]);
    case 'AUTHORIZATION':
      return value.resourceType === ROLE_ASSIGNMENT_TYPE
        ? qualifiedId(ROLE_ASSIGNMENT_TYPE, subjectOfAuthorization(value))
        : qualifiedId(type, String(value.authorizationKey));
  }
}

export const identitySetup = object((field) => ({
  /**
   * In a command, the initial data in the order of its creation. In ADDED and in the response, the entries that were added,
   * without password hashes.
   */
  entries: field.listOf(identityEntry),
  /** The reasons why entries could not be created. It is only set in the event. */
  problems: field.identifiers(),
  /**
   * A token with which an operator asks for deleted entries of the initial identity data to be created again. APPLY recreates
   * them only the first time that the partition sees this token.
   */
  restoreToken: field.string('', STORED_ONLY_SINCE_HARDENING),
  /** In a REMEMBERED event, the IDs of the configured initial entries (users, roles and so on) that must not be created again. */
  rememberedIds: field.identifiers(STORED_ONLY_SINCE_HARDENING),
  /** Nothing sets or reads these two fields, but stored logs have them. */
  grantsStarter: field.boolean(false, STORED_ONLY_SINCE_1_2),
  grantsSupport: field.boolean(false, STORED_ONLY_SINCE_1_6),
  /** Whether the restore token stays unused, because a further APPLY command with more of the initial data needs it. */
  keepsToken: field.boolean(false, STORED_ONLY_SINCE_2_0),
  /** Whether the APPLY command grants the role `backend`. The flag keeps the command from a leader that does not know that role. */
  grantsBackend: field.boolean(false, STORED_ONLY_SINCE_2_1),
}));
export type IdentitySetupValue = Infer<typeof identitySetup>;

export const identitySetupIntents = {
  /** Only stored logs have this command, with the initial entries that were missing. It is processed like APPLY. */
  INITIALIZE: command(0),
  INITIALIZED: event(1),
  /**
   * Applies the initial identity data from the settings. All entries are sent, not only the missing ones, so that the partition
   * can remember them and does not recreate one that is deleted later (ADR 145). Existing users are sent without a password hash.
   */
  APPLY: command(2, STORED_ONLY_SINCE_HARDENING),
  REMEMBERED: event(3, STORED_ONLY_SINCE_HARDENING),
  /** An entry from the settings was added to existing identity data. The audit log shows this event. */
  ADDED: event(4, STORED_ONLY_SINCE_HARDENING),
} as const;

/**
 * Synchronizes a gateway's copy of the identity data. The query states the version of the copy, and the result has the newer
 * entries and the version that they lead to.
 */
export const identityQuery = object((field) => ({
  /**
   * Identifies the data's generation, which changes with each new leader and each deletion. A result of a different generation
   * replaces the gateway's whole copy, unless it has `deletedIds`.
   */
  generation: field.string(''),
  /** The key of the newest change that the gateway's copy of the identity data contains. */
  lastKey: field.key(NO_KEY),
  entries: field.listOf(identityEntry),
  /** In a result, whether another page follows. */
  hasMore: field.boolean(false),
  /** The IDs of all entries that were deleted since the query's generation. The gateway removes them before it adds `entries`. */
  deletedIds: field.identifiers(STORED_ONLY_SINCE_2_0),
}));
export type IdentityQueryValue = Infer<typeof identityQuery>;

/** The intents of IDENTITY_QUERY, which are never written to a log. */
export const identityQueryIntents = { QUERY: command(0), QUERIED: event(1) } as const;
