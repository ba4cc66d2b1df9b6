/** Converts between identity entities and the records that change them (spec 32 §6). */
import type { IdentityEntity } from './values/identity-entries.js';
import {
  type AuthorizationValue,
  containerIdOf,
  type ContainerType,
  type ContainerValue,
  containerValue,
  type MappingRuleValue,
  type UserValue,
} from './values/identity.js';

export type IdentityValueType = 'USER' | 'MAPPING_RULE' | 'AUTHORIZATION' | ContainerType;
export type IdentityValue = UserValue | MappingRuleValue | AuthorizationValue | ContainerValue;

export type IdentityChange = 'CREATE' | 'UPDATE' | 'DELETE';

/**
 * Returns the entity that a record value describes. A group, role or tenant record that names a member describes that membership.
 */
export function entityOfValue(value: IdentityValue): IdentityEntity {
  if ('username' in value) return { type: 'USER', value };
  if ('mappingRuleId' in value) return { type: 'MAPPING_RULE', value };
  if ('authorizationKey' in value) return { type: 'AUTHORIZATION', value };
  const { name, description, entityType: memberType, entityId: memberId } = value;
  const containerType = 'groupId' in value ? 'GROUP' : 'roleId' in value ? 'ROLE' : 'TENANT';
  const id = containerIdOf(value);
  return memberType === 'UNSPECIFIED'
    ? { type: 'CONTAINER', value: { containerType, id, name, description } }
    : { type: 'MEMBERSHIP', value: { containerType, containerId: id, memberType, memberId } };
}

export function recordOfEntity({ type, value }: IdentityEntity): {
  readonly valueType: IdentityValueType;
  readonly value: IdentityValue;
} {
  if (type === 'CONTAINER') {
    const { containerType, id, name, description } = value;
    return { valueType: containerType, value: containerValue(containerType, id, { name, description }) };
  }
  if (type !== 'MEMBERSHIP') return { valueType: type, value };
  const { containerType, containerId, memberType: entityType, memberId: entityId } = value;
  return {
    valueType: containerType,
    value: containerValue(containerType, containerId, { entityType, entityId }),
  };
}

/** Formats an entity for messages, as in `mapping rule 'admins'`. */
export function formatIdentity(type: string, id: string): string {
  return `${type.toLowerCase().replace('_', ' ')} '${id}'`;
}
