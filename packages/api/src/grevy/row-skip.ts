/** The request that skips a row of a multi-instance loop, and its result (spec 11 §11.8.7). */
import { object } from '../schema/composites.js';
import type { Result } from '../schema/result.js';
import { flag, int64, integer, key, text } from '../schema/scalars.js';
import { nullable, optional } from '../schema/schema.js';

/** The body of `POST /grevy/element-instances/{key}/row-skip`. Without `item` and `path`, it means the row around that element. */
export const rowSkipRequest = object(
  {
    /** The number of the row's item, counted from 1. */
    item: optional(integer),
    /** The row's path in its list, such as `payments[3]`. */
    path: optional(text),
    /** The ID of the multi-instance activity. It is needed only if several loops run around or inside the element. */
    loopId: optional(text),
    operationReference: optional(int64),
  },
  'refused',
);

export const rowSkipResult = object({
  loopId: text,
  item: integer,
  /** The row's path in its list, or null if an expression has computed the row. */
  path: nullable(text),
  /** The process instance in which the loop runs. */
  processInstanceKey: key,
  /** Whether the row was running or had failed. Its finished steps are not undone. */
  hasStarted: flag,
});

export type RowSkipResult = Result<typeof rowSkipResult>;
