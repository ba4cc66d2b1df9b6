/** The events of users, groups, roles, tenants, mapping rules and authorizations (spec 32 §6). */
import { entityOfAssignment } from '@grevy/identity';
import { entityOfValue, idOfEntity, type IdentityValue, type Key } from '@grevy/protocol';
import type { EngineState } from '../state/engine-state.js';
import type { Applier } from './applier.js';

function identitySet(state: EngineState, key: Key, value: IdentityValue): void {
  state.identities.put(key, entityOfValue(value));
}

function identityDeleted(state: EngineState, key: Key, value: IdentityValue): void {
  state.identities.delete(key, idOfEntity(entityOfValue(value)));
}

export const initialEntriesRemembered: Applier<'IDENTITY_SETUP'> = (state, _key, { rememberedIds }) => {
  state.initialEntries.remember(rememberedIds);
};

/**
 * Stores the assignment of a predefined role. A role can be limited to scopes, such as single processes. Each scope is stored as
 * a separate entry under the key of its event, so an event has exactly one scope.
 */
export const readyRoleAssigned: Applier<'READY_ROLE'> = (state, key, { scopes: [scope], ...value }) => {
  if (scope !== undefined) state.identities.put(key, entityOfAssignment({ ...value, scope }));
};

export const readyRoleUnassigned: Applier<'READY_ROLE'> = (state, key, { scopes: [scope], ...value }) => {
  if (scope !== undefined) state.identities.delete(key, idOfEntity(entityOfAssignment({ ...value, scope })));
};

export const IDENTITY_APPLIERS = {
  CREATED: [identitySet],
  UPDATED: [identitySet],
  DELETED: [identityDeleted],
} as const;

export const CONTAINER_APPLIERS = {
  ...IDENTITY_APPLIERS,
  ENTITY_ADDED: [identitySet],
  ENTITY_REMOVED: [identityDeleted],
} as const;

export const readyRolesUpgraded: Applier<'READY_ROLE'> = (state) => {
  state.identities.markReadyRolesUpgraded();
};
