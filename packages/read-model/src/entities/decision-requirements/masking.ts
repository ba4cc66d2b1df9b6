/** A decision requirements graph consists of ids and names from its model, so it repeats no variable. */
import { type MaskingOf, WITHOUT_VALUES } from '../../masking/entity-masking.js';

export const DECISION_REQUIREMENTS_MASKING: MaskingOf<'decision-requirements'> = WITHOUT_VALUES;
