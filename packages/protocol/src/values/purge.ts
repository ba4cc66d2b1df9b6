/** PURGE (spec 33 §8, ADR 154): all data of all partitions is deleted, between two tests. The value type is Grevy's own. */
import { NO_KEY } from '../key.js';
import type { Infer } from '../schema/description.js';
import { command, event } from '../schema/intents.js';
import { object } from '../schema/object.js';

/** The partition that receives the purge request and coordinates the other partitions. */
export const PURGE_PARTITION_ID = 1;

export const purge = object((field) => ({
  /** The number of the purge, counted from 1. In QUERIED, the number of the running purge, or 0. */
  changeId: field.long(0),
  /**
   * In FLUSH, the key of the CLEAR command that led to this FLUSH. That CLEAR is acknowledged once all partitions have received
   * the FLUSH.
   */
  clearKey: field.key(NO_KEY),
  /** In CLEARED and PURGED, the position of the command that caused the event. */
  commandPosition: field.long(0),
}));
export type PurgeValue = Infer<typeof purge>;

export const purgeIntents = {
  PURGE: command(0),
  CLEAR: command(1),
  /** The state is deleted, so the partition starts nothing more. */
  CLEARED: event(2),
  FLUSH: command(3),
  /** Another partition has been cleared, and all commands that it had sent to this partition before that have arrived. */
  FLUSHED: event(4),
  FINISH: command(5),
  /**
   * The partition's state is deleted again, this time together with the history, which ends its purge. The event's key is higher
   * than the key of anything deployed before.
   */
  PURGED: event(6),
  /** All partitions are purged. */
  COMPLETED: event(7),
  /** Asks for the running purge. The leader responds from its state, and writes nothing to the log. */
  QUERY: command(8),
  QUERIED: event(9),
} as const;
