/** Users, groups, roles, tenants, mapping rules and authorizations, with their memberships (spec 32 §3). */
import { type AnyRecord, type AuthorizationValue, keyToText } from '@grevy/protocol';
import type { History } from '../history.js';
import { type Item, textOrNull } from '../item.js';

export const DEFAULT_ROLES = [
  'admin',
  'readonly-admin',
  'connectors',
  'rpa',
  'app-integrations',
  'task-worker',
];

/** A type and an ID, such as `GROUP:sales`. */
export type Name = `${string}:${string}`;

export interface Identities {
  /**
   * The stored entities. The default roles, the default tenant and their authorizations are missing, because no record creates
   * them.
   */
  readonly entities: Map<Name, Item>;
  memberships: readonly { readonly container: Name; readonly member: Name }[];
}

export function identitiesOf(history: History): Identities {
  const memberships = DEFAULT_ROLES.map(
    (id) => ({ container: 'TENANT:<default>', member: `ROLE:${id}` }) as const,
  );
  const identities: Identities = { entities: new Map(), memberships };
  for (const event of history.events) apply(identities, event);
  return identities;
}

function apply(identities: Identities, event: AnyRecord): void {
  const entity = entityOf(event);
  if (entity === undefined) return;
  const [id, item] = entity;
  const name: Name = `${event.valueType}:${id}`;
  if (event.intent === 'DELETED') remove(identities, name);
  else if (event.intent === 'CREATED' || event.intent === 'UPDATED') {
    identities.entities.set(name, { ...item, key: identities.entities.get(name)?.['key'] ?? event.key });
  } else if ('entityId' in event.value && 'entityType' in event.value) {
    const member: Name = `${event.value.entityType}:${event.value.entityId}`;
    const others = identities.memberships.filter((each) => each.container !== name || each.member !== member);
    identities.memberships =
      event.intent === 'ENTITY_ADDED' ? [...others, { container: name, member }] : others;
  }
}

/** Removes an entity with its memberships and authorizations, for which the log has no separate events. */
function remove(identities: Identities, name: Name): void {
  const { entities, memberships } = identities;
  identities.memberships = memberships.filter(
    ({ container, member }) => container !== name && member !== name,
  );
  for (const [each, { owner }] of entities) if (each === name || owner === name) entities.delete(each);
}

function entityOf({ valueType, value }: AnyRecord): readonly [id: string, Item] | undefined {
  switch (valueType) {
    case 'USER':
      return [
        value.username,
        { username: value.username, name: textOrNull(value.name), email: textOrNull(value.email) },
      ];
    case 'GROUP':
      return [value.groupId, { ...value, description: textOrNull(value.description) }];
    case 'ROLE':
      return [value.roleId, { ...value, description: textOrNull(value.description) }];
    case 'TENANT':
      return [value.tenantId, { ...value, description: textOrNull(value.description) }];
    case 'MAPPING_RULE':
      return [value.mappingRuleId, { ...value }];
    case 'AUTHORIZATION':
      return [keyToText(value.authorizationKey), authorizationOf(value)];
    default:
      return undefined;
  }
}

function authorizationOf(value: AuthorizationValue): Item {
  return {
    ...value,
    authorizationKey: keyToText(value.authorizationKey),
    owner: `${value.ownerType}:${value.ownerId}`,
    resourceId: textOrNull(value.resourceId),
    resourcePropertyName: textOrNull(value.resourcePropertyName),
  };
}
