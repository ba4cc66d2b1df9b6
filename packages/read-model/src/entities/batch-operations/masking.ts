/** A batch operation shows counts and a state, but not its filter, so it repeats no variable. */
import { type MaskingOf, WITHOUT_VALUES } from '../../masking/entity-masking.js';

export const BATCH_OPERATION_MASKING: MaskingOf<'batch-operations'> = WITHOUT_VALUES;
