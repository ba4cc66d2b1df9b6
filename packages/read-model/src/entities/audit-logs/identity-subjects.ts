/** Describes a change of the identity data in an entry of the audit log. */
import { formatScopes } from '@grevy/identity';
import {
  DEFAULT_TENANT_ID,
  entityOfValue,
  formatAuditDescription,
  type IdentityValue,
  keyFromText,
  keyToText,
  type ReadyRoleValue,
} from '@grevy/protocol';
import { keyOrNull } from '../../projection/tables.js';
import type { AuditRow } from './row.js';

/**
 * Returns the audit log columns that say which user, group, role or other identity entity was changed. These entities belong to
 * no tenant, so the entry is filed under the default tenant.
 */
export function subjectOfIdentity(identity: IdentityValue): Partial<AuditRow> {
  const { type, value } = entityOfValue(identity);
  const about = (id: string) => ({ tenantId: DEFAULT_TENANT_ID, entityKey: entityKeyOfId(id) });
  switch (type) {
    case 'USER':
      return about(value.username);
    case 'CONTAINER':
      return about(value.id);
    case 'MAPPING_RULE':
      return about(value.mappingRuleId);
    case 'MEMBERSHIP':
      return { ...about(value.containerId), assignee: value.memberId, assigneeType: value.memberType };
    case 'AUTHORIZATION': {
      const { ownerId, ownerType, permissionTypes, resourceType, resourceId, resourcePropertyName } = value;
      const key = { tenantId: DEFAULT_TENANT_ID, entityKey: keyOrNull(value.authorizationKey) };
      // A command that deletes an authorization carries only the authorization's key, and no owner.
      if (ownerId === '') return key;
      const description = `${permissionTypes.join(', ')} on ${resourceType} ${resourceId || resourcePropertyName}`;
      return { ...key, assignee: ownerId, assigneeType: ownerType, description };
    }
  }
}

export function subjectOfReadyRole(
  value: Omit<ReadyRoleValue, 'isExternal' | 'confirmedScopes'>,
): Partial<AuditRow> {
  const { ownerType, ownerId, role, scopes } = value;
  return {
    tenantId: DEFAULT_TENANT_ID,
    entityKey: role,
    assignee: ownerId,
    assigneeType: ownerType,
    description: formatAuditDescription({
      kind: 'Ready role',
      detail: `${role} for ${formatScopes(scopes)}`,
    }),
  };
}

/**
 * Converts an id to the form in which an audit entry stores its entity's key. Returns null for an empty id, which occurs in
 * commands that name no entity.
 */
export function entityKeyOfId(id: string): number | string | null {
  return id === '' ? null : storedEntityKey(id);
}

/**
 * Converts an entity key or id to its stored form. An id that looks like a key is stored as a number like a key, because a search
 * filter does not say whether its value is a key or an id.
 */
export function storedEntityKey(text: string): number | string {
  const key = keyFromText(text);
  return key !== undefined && keyToText(key) === text ? key : text;
}
