/**
 * GROUP_NAMES (ADR 137): the IDs and names of groups, which partition 1 gives to all partitions so that they can resolve the
 * candidate groups of user tasks. The value type is Grevy's own.
 */
import { NO_KEY } from '../key.js';
import type { Infer } from '../schema/description.js';
import { command, event } from '../schema/intents.js';
import { object } from '../schema/object.js';
import { STORED_ONLY_SINCE_HARDENING } from '../schema/since.js';

const namedGroup = object((field) => ({
  /** The key of the identity event from which the entry comes. */
  key: field.key(NO_KEY),
  groupId: field.identifier(),
  /** The group's name. It is empty for a group that is not stored, but is only mentioned in a membership or an authorization. */
  name: field.string(''),
  isDeleted: field.boolean(false),
}));
export type NamedGroup = Infer<typeof namedGroup>;

/** The reasons for which group names are distributed. Their indexes are stored, so only append to this list. */
const ORIGINS = ['CHANGE', 'UPGRADE', 'END_OF_UPGRADE'] as const;

export const groupNames = object((field) => ({
  groups: field.listOf(namedGroup, STORED_ONLY_SINCE_HARDENING),
  /** Why the groups are sent. After an upgrade, the existing groups are sent in pages, and the last page has `END_OF_UPGRADE`. */
  origin: field.enumeration(ORIGINS, 'CHANGE'),
  /** The key at which the previous page has ended. The paged commands PUBLISH and RESOLVE continue after it. */
  lastKey: field.key(NO_KEY),
  /**
   * In RESOLVE, the user task key at which to stop. Tasks from this key on had their group names replaced with IDs when they were
   * created.
   */
  endKey: field.key(NO_KEY),
}));
export type GroupNamesValue = Infer<typeof groupNames>;

export const groupNamesIntents = {
  /** Partition 1 sends this command to the other partitions. */
  CHANGE: command(0),
  CHANGED: event(1),
  /** A newly added partition has received a copy of the group names. */
  CREATED: event(2),
  /** Partition 1 distributes a page of the stored groups whose names the other partitions lack. */
  PUBLISH: command(3),
  PUBLISHED: event(4),
  /** A partition replaces group names with IDs in one page of the user tasks that are stored with names. */
  RESOLVE: command(5),
  RESOLVED: event(6),
  /**
   * Replaces group names with IDs in the candidate groups of the user task with the event's key. If a change of that task is
   * waiting for listeners, its groups are replaced too.
   */
  TASK_RESOLVED: event(7),
} as const;
