/** The masking rule of RPA scripts. Nothing needs to be masked, because a search shows only their ids and names. */
import { type MaskingOf, WITHOUT_VALUES } from '../../masking/entity-masking.js';

export const RESOURCE_MASKING: MaskingOf<'resources'> = WITHOUT_VALUES;
