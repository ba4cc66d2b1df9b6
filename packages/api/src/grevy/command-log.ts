/** The commands that clients have sent to change running instances. */
import { object } from '../schema/composites.js';
import { type Result, typedAs } from '../schema/result.js';
import { date, int64, integer, key, text } from '../schema/scalars.js';
import { nullable } from '../schema/schema.js';
import { actor } from './actor.js';

export const commandLogEntry = object({
  partitionId: integer,
  position: int64,
  date,
  /** Value type and intent of the record, such as `INCIDENT` and `RESOLVE`. */
  valueType: text,
  intent: text,
  /** The key of the entity that the command addressed, or null if the command had no key. */
  key: nullable(key),
  processInstanceKey: nullable(key),
  /** The sender of the command, or null if the stored command names none. */
  sentBy: nullable(actor),
  /** The result is `PENDING` until the command has been processed. */
  result: typedAs<'PENDING' | 'DONE' | 'REJECTED'>(text),
  rejectionType: nullable(text),
  rejectionReason: nullable(text),
});

export type CommandLogEntry = Result<typeof commandLogEntry>;
