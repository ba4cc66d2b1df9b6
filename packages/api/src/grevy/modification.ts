/** The result of a process instance modification. A move from an element without tokens is accepted, and does nothing. */
import { object } from '../schema/composites.js';
import type { Result } from '../schema/result.js';
import { integer } from '../schema/scalars.js';

/**
 * The numbers of activated and terminated elements. A moved token counts in both numbers, and enclosing scopes are not counted.
 */
export const modificationResult = object({ activatedElements: integer, terminatedElements: integer });

export type ModificationResult = Result<typeof modificationResult>;
