/** A decision definition consists of ids and names from its model, so it repeats no variable. */
import { type MaskingOf, WITHOUT_VALUES } from '../../masking/entity-masking.js';

export const DECISION_DEFINITION_MASKING: MaskingOf<'decision-definitions'> = WITHOUT_VALUES;
