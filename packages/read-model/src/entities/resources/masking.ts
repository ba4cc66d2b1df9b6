/** A search shows only the id and the names of an RPA script, so it repeats no variable. */
import { type MaskingOf, WITHOUT_VALUES } from '../../masking/entity-masking.js';

export const RESOURCE_MASKING: MaskingOf<'resources'> = WITHOUT_VALUES;
