/** Stores how far a partition has got with the latest purge, which deletes all data of the cluster (ADR 154). */
import { NO_KEY } from '@grevy/protocol';
import { object } from '@grevy/protocol/schema';

export const purgeStatus = object((field) => ({
  /** The change ids of the last CLEARED, PURGED and COMPLETED events. Each is 0 if there has been no such event. */
  clearedId: field.long(0),
  purgedId: field.long(0),
  completedId: field.long(0),
  /** The key of the last PURGED event. */
  purgedKey: field.key(NO_KEY),
  /** The log position of the command that last deleted the state. */
  commandPosition: field.long(0),
}));
