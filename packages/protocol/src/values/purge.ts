/**
 * PURGE (spec 33 §8, ADR 154): deletes all data of all partitions, to reset a server between tests. This value type does not
 * exist in Zeebe.
 */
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
  /** The partition has deleted its state, and therefore starts no further work. */
  CLEARED: event(2),
  FLUSH: command(3),
  /** Another partition has been cleared, and all commands that it sent before it was cleared have arrived here. */
  FLUSHED: event(4),
  FINISH: command(5),
  /**
   * Ends the partition's purge: its state is deleted a second time, now together with its history. The event's key is higher than
   * the key of any earlier deployment.
   */
  PURGED: event(6),
  /** All partitions are purged. */
  COMPLETED: event(7),
  /** Asks for the running purge. The leader responds from its state, and writes nothing to the log. */
  QUERY: command(8),
  QUERIED: event(9),
} as const;
