/** Derives the entries of the group names table from the identity data of partition 1 (ADR 137). */
import {
  qualifiedId,
  type IdentityChange,
  type IdentityEntity,
  type Key,
  type NamedGroup,
} from '@grevy/protocol';
import type { EngineState } from '../../state/engine-state.js';

/**
 * Returns the ID and name of the user group that an identity change affects, so that they can be sent to the other partitions.
 * Returns undefined if there is nothing new to send.
 */
export function changedGroup(
  state: EngineState,
  change: IdentityChange,
  entity: IdentityEntity,
  key: Key,
): NamedGroup | undefined {
  const groupId = groupIdIn(entity);
  if (groupId === undefined) return undefined;
  const knownName = state.groupNames.nameOf(groupId);
  // Skip the change if the group is stored, but the other partitions do not know its name yet. The command GROUP_NAMES PUBLISH
  // sends all such groups later.
  if (entity.type === 'CONTAINER' && change !== 'CREATE' && knownName === undefined) return undefined;
  if (change === 'DELETE')
    return entity.type === 'CONTAINER' ? { key, groupId, name: '', isDeleted: true } : undefined;
  const group = namedGroup(state, key, groupId);
  return group.name === knownName ? undefined : group;
}

/**
 * Yields the stored groups whose names have not been distributed to the other partitions. They come in the order of the identity
 * data.
 */
export function* unpublishedGroups(state: EngineState, lastKey: Key): Generator<NamedGroup> {
  const seen = new Set<string>();
  for (const [key, { entity }] of state.identities.changedAfter(lastKey)) {
    const groupId = entity === null ? undefined : groupIdIn(entity);
    if (groupId === undefined || seen.has(groupId) || state.groupNames.nameOf(groupId) !== undefined)
      continue;
    seen.add(groupId);
    yield namedGroup(state, key, groupId);
  }
}

/**
 * Returns the ID of the group that an entity defines or refers to. A group from a token's claim need not be stored, so a
 * reference from a role, tenant or authorization is enough to show that its ID exists.
 */
function groupIdIn({ type, value }: IdentityEntity): string | undefined {
  if (type === 'CONTAINER') return value.containerType === 'GROUP' ? value.id : undefined;
  if (type === 'MEMBERSHIP') return value.memberType === 'GROUP' ? value.memberId : undefined;
  return type === 'AUTHORIZATION' && value.ownerType === 'GROUP' ? value.ownerId : undefined;
}

function namedGroup({ identities }: EngineState, key: Key, groupId: string): NamedGroup {
  const stored = identities.get(qualifiedId('GROUP', groupId));
  return { key, groupId, name: stored?.type === 'CONTAINER' ? stored.value.name : '', isDeleted: false };
}
