/** Decision definitions need no masking, because they contain only ids and names from their model. */
import { type MaskingOf, WITHOUT_VALUES } from '../../masking/entity-masking.js';

export const DECISION_DEFINITION_MASKING: MaskingOf<'decision-definitions'> = WITHOUT_VALUES;
