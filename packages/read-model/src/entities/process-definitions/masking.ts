/** A process definition consists of ids and names from its model, so it repeats no variable. */
import { type MaskingOf, WITHOUT_VALUES } from '../../masking/entity-masking.js';

export const PROCESS_DEFINITION_MASKING: MaskingOf<'process-definitions'> = WITHOUT_VALUES;
