/** The events of users, groups, roles, tenants, mapping rules and authorizations (spec 32 §6). */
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
