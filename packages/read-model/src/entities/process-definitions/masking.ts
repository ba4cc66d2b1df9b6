/** Process definitions need no masking, because they contain only ids and names from their model. */
import { type MaskingOf, WITHOUT_VALUES } from '../../masking/entity-masking.js';

export const PROCESS_DEFINITION_MASKING: MaskingOf<'process-definitions'> = WITHOUT_VALUES;
