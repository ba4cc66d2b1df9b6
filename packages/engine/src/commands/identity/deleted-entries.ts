/**
 * Tells whether a missing identity entry, such as a user, was deleted or never existed. This keeps deleted initial data from
 * being recreated (ADR 145), and a deleted user's name from being reused by accident (ADR 205).
 */
import { NO_KEY, qualifiedId, VALUE_TYPES, type IdentityEntity } from '@grevy/protocol';
import type { Processing } from '../../kernel/processing.js';
import type { EngineState } from '../../state/engine-state.js';
import { initialIdOf, TRACKING_ID } from '../../state/initial-entries.js';
import { formatChange, type Violation } from './rules.js';

/** Whether an older version has deleted entries. It did not record which, so any missing entry may have been deleted. */
export function hasUntrackedDeletions({ identities, initialEntries, purges }: EngineState): boolean {
  const { lastChangeKey, lastDeletionKey } = identities.summary;
  // A purge of all data also sets `lastDeletionKey`, so only deletions after the last purge count.
  const hasDeletions = lastChangeKey !== NO_KEY && lastDeletionKey > purges.status.purgedKey;
  return hasDeletions && !initialEntries.has(TRACKING_ID);
}

/**
 * Stores a marker that deletions of identity entries are recorded from now on. Without it, a deletion by this release would look
 * like an unrecorded deletion by an older release.
 */
export function trackDeletions(processing: Processing): void {
  rememberEntries(processing, []);
}

/**
 * Records that an identity entity was deleted. For a user it also stores the username, because the user's tasks and started
 * process instances remain under that name.
 */
export function trackDeletion(processing: Processing, entity: IdentityEntity): void {
  rememberEntries(processing, entity.type === 'USER' ? [initialIdOf(entity)] : []);
}

/**
 * Rejects a new user who would inherit the tasks or process instances of a deleted user with the same name. If an instance was
 * started under the name, such a user must have existed. A task proves less, because it can be assigned to a user who is created
 * later. So tasks cause a rejection only if the user's deletion is on record.
 */
export function inheritanceOf(
  { initialEntries }: EngineState,
  entity: IdentityEntity,
): Violation | undefined {
  const use = entity.type === 'USER' ? entity.value.usernameUse : 'NONE';
  if (use === 'NONE' || (use === 'TASKS' && !initialEntries.has(initialIdOf(entity)))) return undefined;
  return {
    rejectionType: 'ALREADY_EXISTS',
    reason:
      `Expected to ${formatChange('CREATE', entity)}, but a former user had that name, whose tasks and requests the new one would get. ` +
      'Choose another username, or confirm that it is the same person (isSamePerson)',
  };
}

export function rememberEntries(processing: Processing, ids: readonly string[]): void {
  const { featureLevel, initialEntries } = processing.state;
  const rememberedIds = [...new Set([TRACKING_ID, ...ids])].filter((id) => !initialEntries.has(id));
  if (rememberedIds.length === 0 || !featureLevel.has('HARDENING')) return;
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

function partiesOf({ type, value }: IdentityEntity): readonly string[] {
  if (type === 'AUTHORIZATION') return [qualifiedId(value.ownerType, value.ownerId)];
  if (type !== 'MEMBERSHIP') return [];
  return [qualifiedId(value.containerType, value.containerId), qualifiedId(value.memberType, value.memberId)];
}
