/**
 * READY_ROLE (ADR 205): grants a ready role (a predefined set of permissions) to an owner such as a user or group, or revokes it.
 * Only partition 1 has these records.
 */
import type { Infer } from '../schema/description.js';
import { command, event } from '../schema/intents.js';
import { object } from '../schema/object.js';
import { STORED_ONLY_SINCE_2_0, STORED_ONLY_SINCE_8_10 } from '../schema/since.js';
import { OWNER_TYPES } from './identity.js';

/** The kinds of scopes for which a ready role can be granted. Their indexes are stored, so only append to this list. */
export const ROLE_SCOPE_KINDS = ['all', 'process', 'decision', 'message'] as const;
export type RoleScopeKind = (typeof ROLE_SCOPE_KINDS)[number];

const scope = object((field) => ({ kind: field.enumeration(ROLE_SCOPE_KINDS), id: field.identifier() }));

export const readyRole = object((field) => ({
  ownerType: field.enumeration(OWNER_TYPES, 'USER'),
  ownerId: field.identifier(''),
  role: field.identifier(''),
  /**
   * The scopes to grant or revoke; in an event, the scopes that have changed. REVOKE with the scope `all` removes the role from
   * every scope.
   */
  scopes: field.listOf(scope),
  /** Whether the owner is managed outside Grevy, so that it need not exist in the identity data. */
  isExternal: field.boolean(false),
  /** Unless this list is empty, a REVOKE that would remove any other scope is rejected. */
  confirmedScopes: field.listOf(scope, STORED_ONLY_SINCE_2_0),
}));
export type ReadyRoleValue = Infer<typeof readyRole>;

export const readyRoleIntents = {
  GRANT: command(0),
  /** GRANTED and REVOKED are the last event of their command, and do not change the state themselves. */
  GRANTED: event(1),
  REVOKE: command(2),
  REVOKED: event(3),
  /** The owner has been given the role for one more scope. */
  ASSIGNED: event(4),
  UNASSIGNED: event(5),
  /**
   * Gives everyone who holds a ready role (a predefined set of permissions) the permissions that were added to that role for
   * Camunda 8.10 (ADR 205).
   */
  UPGRADE: command(6, STORED_ONLY_SINCE_8_10),
  UPGRADED: event(7, STORED_ONLY_SINCE_8_10),
} as const;
