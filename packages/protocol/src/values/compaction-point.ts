/**
 * COMPACTION_POINT (ADR 278) marks a position up to which the log can be compacted, because no record after it refers to a value
 * that is stored before it.
 */
import { command, event } from '../schema/intents.js';
import { object } from '../schema/object.js';

export const compactionPoint = object((field) => ({
  /** In MARKED, the log position of the event itself. */
  position: field.long(0),
  /**
   * Random filler text in a MARK command. It fills up the replicated log's current storage block, so that later records go into a
   * new block.
   */
  padding: field.string(''),
}));

export const compactionPointIntents = { MARK: command(0), MARKED: event(1) } as const;
