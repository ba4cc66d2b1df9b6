/** The commands that change one user, group, role, tenant, mapping rule, membership or authorization (spec 32 §3, §6). */
import { ADMIN_ROLE_ID } from '@grevy/identity';
import {
  entityOfValue,
  idOfEntity,
  recordOfEntity,
  type IdentityChange,
  type IdentityEntity,
  type IdentityValueType,
  type Key,
} from '@grevy/protocol';
import type { Processing } from '../../kernel/processing.js';
import { unmetExpectation } from '../expected-fields.js';
import { distributeGroupNames } from '../group-names/change.js';
import { changedGroup } from '../group-names/named-groups.js';
import type { CommandHandler } from '../handler.js';
import { inheritanceOf, trackDeletion } from './deleted-entries.js';
import { formatEntity, violationOf } from './rules.js';

const EVENTS = { CREATE: 'CREATED', UPDATE: 'UPDATED', DELETE: 'DELETED' } as const;

function changeIdentity<V extends IdentityValueType>(change: IdentityChange): CommandHandler<V> {
  return {
    process(processing, { value }) {
      const isExternal = 'isExternal' in value && value.isExternal;
      const entity = entityOfValue({ ...value, expected: '' });
      const violation =
        violationOf(processing.state.identities, change, entity, isExternal) ??
        inheritanceOf(processing.state, value);
      if (violation !== undefined)
        return processing.rejectAndRespond(violation.rejectionType, violation.reason);
      const unmet = unmetExpectation(`the ${formatEntity(entity)}`, {
        expected: value.expected,
        stored: processing.state.identities.get(idOfEntity(entity))?.value ?? {},
        requested: value,
      });
      if (unmet !== undefined) return processing.rejectWith(unmet);
      const [valueType, intent, key, changed] = writeChange(processing, change, entity);
      if (change === 'DELETE') trackDeletion(processing, entity);
      const group = changedGroup(processing.state, change, entity, key);
      if (group !== undefined) distributeGroupNames(processing, key, 'CHANGE', [group]);
      processing.respond(valueType, intent, key, changed);
    },
  };
}

export function identityHandlers<V extends IdentityValueType>(): Record<IdentityChange, CommandHandler<V>> {
  return {
    CREATE: changeIdentity('CREATE'),
    UPDATE: changeIdentity('UPDATE'),
    DELETE: changeIdentity('DELETE'),
  };
}

export function containerHandlers<V extends IdentityValueType>() {
  const handlers = identityHandlers<V>();
  return { ...handlers, ADD_ENTITY: handlers.CREATE, REMOVE_ENTITY: handlers.DELETE };
}

/**
 * Creates the first administrator. This is allowed only if the admin role has never had a member, so that removing the last
 * administrator does not open the cluster to a stranger.
 */
export const createInitialAdmin: CommandHandler<'USER'> = {
  process(processing, { value }) {
    const { identities } = processing.state;
    if (identities.summary.hasHadAdministrator) {
      const reason = `Expected to create the first administrator, but the role '${ADMIN_ROLE_ID}' has had a member before`;
      return processing.rejectAndRespond('INVALID_STATE', reason);
    }
    const user = { type: 'USER', value } as const;
    const violation = violationOf(identities, 'CREATE', user, false);
    if (violation !== undefined)
      return processing.rejectAndRespond(violation.rejectionType, violation.reason);
    processing.respond(...writeChange(processing, 'CREATE', user));
    writeChange(processing, 'CREATE', {
      type: 'MEMBERSHIP',
      value: {
        containerType: 'ROLE',
        containerId: ADMIN_ROLE_ID,
        memberType: 'USER',
        memberId: value.username,
      },
    });
  },
};

/** Writes the event of a validated change, and returns its value type, intent, key and value. */
export function writeChange(processing: Processing, change: IdentityChange, entity: IdentityEntity) {
  const key = processing.newKey();
  const stored = processing.state.identities.get(idOfEntity(entity));
  const { valueType, value } = recordOfEntity(entityOfEvent(change, entity, stored, key));
  const ofMember = change === 'CREATE' ? 'ENTITY_ADDED' : 'ENTITY_REMOVED';
  const intent = entity.type === 'MEMBERSHIP' ? ofMember : EVENTS[change];
  processing.event(valueType, intent, key, value);
  return [valueType, intent, key, value] as const;
}

function entityOfEvent(
  change: IdentityChange,
  entity: IdentityEntity,
  stored: IdentityEntity | undefined,
  key: Key,
): IdentityEntity {
  const { type, value } = entity;
  if (change === 'DELETE') return stored ?? entity;
  if (type === 'AUTHORIZATION' && change === 'CREATE')
    return { type, value: { ...value, authorizationKey: key } };
  if (type !== 'USER') return entity;
  if (stored?.type !== 'USER') return { type, value: { ...value, usernameUse: 'NONE' } };
  const given = (name: 'name' | 'email' | 'passwordHash') =>
    value[name] === '' && !value.clearedFields.includes(name) ? stored.value[name] : value[name];
  return {
    type,
    value: {
      ...value,
      name: given('name'),
      email: given('email'),
      passwordHash: given('passwordHash'),
      clearedFields: [],
    },
  };
}
