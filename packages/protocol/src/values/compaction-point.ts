/** COMPACTION_POINT (ADR 278): no later record refers to a value before this one, so the log can be compacted up to here. */
import { command, event } from '../schema/intents.js';
import { object } from '../schema/object.js';

export const compactionPoint = object((field) => ({
  /** In MARKED, the log position of the event itself. */
  position: field.long(0),
  /** In MARK, random text that fills up the current block of a replicated log. */
  padding: field.string(''),
}));

export const compactionPointIntents = { MARK: command(0), MARKED: event(1) } as const;
