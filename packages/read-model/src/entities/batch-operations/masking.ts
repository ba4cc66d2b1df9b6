/** Batch operations need no masking: they show counts and a state, but not their filter. */
import { type MaskingOf, WITHOUT_VALUES } from '../../masking/entity-masking.js';

export const BATCH_OPERATION_MASKING: MaskingOf<'batch-operations'> = WITHOUT_VALUES;
