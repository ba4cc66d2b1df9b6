/**
 * The masking rule of batch operations. Nothing needs to be masked, because they show only counts and a state, and not their
 * filter.
 */
import { type MaskingOf, WITHOUT_VALUES } from '../../masking/entity-masking.js';

export const BATCH_OPERATION_MASKING: MaskingOf<'batch-operations'> = WITHOUT_VALUES;
