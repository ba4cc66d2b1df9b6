/**
 * Tells whether a missing identity entry, such as a user, was deleted or never existed. This keeps deleted initial data from
 * being recreated (ADR 145), and the ID of a deleted user or tenant from being reused by accident (ADR 205).
 */
import {
  entityOfValue,
  type IdentityEntity,
  type IdentityValue,
  NO_KEY,
  partiesOf,
  VALUE_TYPES,
} from '@grevy/protocol';
import { errorMessageOf } from '@grevy/protocol/error-reason';
import type { Processing } from '../../kernel/processing.js';
import type { EngineState } from '../../state/engine-state.js';
import { initialIdOf, TRACKING_ID } from '../../state/initial-entries.js';
import { formatChange, type Violation } from './rules.js';

/** Whether the state has deletions that were not recorded. If so, any missing entry may have been deleted. */
export function hasUntrackedDeletions({ identities, initialEntries, purges }: EngineState): boolean {
  const { lastChangeKey, lastDeletionKey } = identities.summary;
  // A purge of all data also sets `lastDeletionKey`, so only deletions after the last purge count.
  const hasDeletions = lastChangeKey !== NO_KEY && lastDeletionKey > purges.value.purgedKey;
  return hasDeletions && !initialEntries.has(TRACKING_ID);
}

/**
 * Stores a marker that deletions of identity entries are recorded from now on. Without it, a recorded deletion would look like an
 * unrecorded one.
 */
export function trackDeletions(processing: Processing): void {
  rememberEntries(processing, []);
}

/**
 * Records that an identity entity was deleted. For a user or a tenant it also stores the ID, because tasks and process instances
 * remain under that ID.
 */
export function trackDeletion(processing: Processing, entity: IdentityEntity): void {
  const { type, value } = entity;
  const leavesData = type === 'USER' || (type === 'CONTAINER' && value.containerType === 'TENANT');
  rememberEntries(processing, leavesData ? [initialIdOf(entity)] : []);
}

/**
 * Rejects a new user or tenant that would inherit the data of a deleted one with the same ID. If an instance was started under a
 * username, such a user must have existed. A task proves less, because it can be assigned to a user who is created later. So
 * tasks, like the possible use of a tenant ID, cause a rejection only if the deletion is on record.
 */
export function inheritanceOf({ initialEntries }: EngineState, value: IdentityValue): Violation | undefined {
  const use = 'usernameUse' in value ? value.usernameUse : 'formerUse' in value ? value.formerUse : 'NONE';
  const entity = entityOfValue(value);
  const isProven = use === 'REQUESTS' || use === 'CERTAIN';
  if (use === 'NONE' || (!isProven && !initialEntries.has(initialIdOf(entity)))) return undefined;
  const kind = entity.type === 'USER' ? 'FORMER_USER' : 'FORMER_TENANT';
  return {
    rejectionType: 'ALREADY_EXISTS',
    reason: errorMessageOf(kind, formatChange('CREATE', entity)),
  };
}

export function rememberEntries(processing: Processing, ids: readonly string[]): void {
  const { initialEntries } = processing.state;
  const rememberedIds = [...new Set([TRACKING_ID, ...ids])].filter((id) => !initialEntries.has(id));
  if (rememberedIds.length === 0) return;
  const value = VALUE_TYPES.IDENTITY_SETUP.value.create({ rememberedIds });
  processing.event('IDENTITY_SETUP', 'REMEMBERED', NO_KEY, value);
}

/**
 * Whether an identity entry is missing because it was deleted. A membership or an authorization also counts as deleted if its
 * user, group or other party was deleted. Recreating such an entry would give its rights to a later user or group of the same
 * name.
 */
export function wasDeleted({ initialEntries, identities }: EngineState, entity: IdentityEntity): boolean {
  if (initialEntries.has(initialIdOf(entity))) return true;
  return partiesOf(entity).some((id) => initialEntries.has(id) && identities.get(id) === undefined);
}
