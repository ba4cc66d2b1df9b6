/** Element instances need no masking, because they contain only ids, names from their model, a state and dates. */
import { type MaskingOf, WITHOUT_VALUES } from '../../masking/entity-masking.js';

export const ELEMENT_INSTANCE_MASKING: MaskingOf<'element-instances'> = WITHOUT_VALUES;
