/** PURGE (spec 33 §8, ADR 154): all data of all partitions is deleted, between two tests. The value type is Grevy's own. */
import { NO_KEY } from '../key.js';
import type { Infer } from '../schema/description.js';
import { command, event } from '../schema/intents.js';
import { object } from '../schema/object.js';

/** It takes the request and coordinates the others. */
export const PURGE_PARTITION_ID = 1;

export const purge = object((field) => ({
  /** Purges are numbered from 1. QUERIED: the one that is running, or 0. */
  changeId: field.long(0),
  /** FLUSH: the key of the CLEAR that is acknowledged when all partitions have the FLUSH. */
  clearKey: field.key(NO_KEY),
  /** CLEARED and PURGED: the position of the command that has caused the event. */
  commandPosition: field.long(0),
}));
export type PurgeValue = Infer<typeof purge>;

export const purgeIntents = {
  PURGE: command(0),
  CLEAR: command(1),
  /** The state is deleted, so the partition starts nothing more. */
  CLEARED: event(2),
  FLUSH: command(3),
  /** Everything that the sender had sent before it was cleared has arrived. */
  FLUSHED: event(4),
  FINISH: command(5),
  /** The state is deleted for the last time, and the history with it. Its key is higher than that of anything deployed before. */
  PURGED: event(6),
  /** All partitions are purged. */
  COMPLETED: event(7),
  /** The leader responds from its state, without a record. */
  QUERY: command(8),
  QUERIED: event(9),
} as const;
