/**
 * A process instance modification whose moves the engine checks for conflicts of tokens, and its dry run. A move from an element
 * without tokens is accepted, and does nothing.
 */
import { listOf, object } from '../schema/composites.js';
import type { Result } from '../schema/result.js';
import { integer, text } from '../schema/scalars.js';
import { optional } from '../schema/schema.js';
import { BATCH_MODIFICATION_FIELDS, MODIFICATION_FIELDS } from '../types/process-instances.js';

/** A conflict that repeats, skips or strands work rejects a move, unless this list has its ID. */
const acceptedConflictIds = optional(listOf(text), []);

export const checkedModification = object({ ...MODIFICATION_FIELDS, acceptedConflictIds });

export const checkedBatchModification = object({ ...BATCH_MODIFICATION_FIELDS, acceptedConflictIds });

/**
 * The numbers of activated and terminated elements. A moved token counts in both numbers, and enclosing scopes are not counted.
 */
export const modificationResult = object({ activatedElements: integer, terminatedElements: integer });

export const modificationDryRun = object({
  movedTokens: integer,
  /** All conflicts that the moves would cause, whether the request accepts them or not. */
  conflicts: listOf(object({ id: text, message: text })),
});

export type ModificationResult = Result<typeof modificationResult>;
export type ModificationDryRun = Result<typeof modificationDryRun>;
