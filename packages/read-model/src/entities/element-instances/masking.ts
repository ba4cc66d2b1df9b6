/** An element instance consists of ids, names from its model, a state and dates, so it repeats no variable. */
import { type MaskingOf, WITHOUT_VALUES } from '../../masking/entity-masking.js';

export const ELEMENT_INSTANCE_MASKING: MaskingOf<'element-instances'> = WITHOUT_VALUES;
