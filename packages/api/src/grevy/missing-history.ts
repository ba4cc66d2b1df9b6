/** A period of which a partition lacks some or all history, on the server or in a backup. */
import { object } from '../schema/composites.js';
import type { Result } from '../schema/result.js';
import { date, integer } from '../schema/scalars.js';
import { nullable } from '../schema/schema.js';

export const missingHistory = object({
  partitionId: integer,
  /** The start of the period, or null if the period reaches back to the beginning of the history. */
  from: nullable(date),
  until: date,
});

export type MissingHistory = Result<typeof missingHistory>;
