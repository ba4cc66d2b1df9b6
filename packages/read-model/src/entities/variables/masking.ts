/** A variable is hidden if its name is masked, or if it repeats the value of a masked variable. */
import { maskByInstance, type MaskingOf } from '../../masking/entity-masking.js';

export const VARIABLE_MASKING: MaskingOf<'variables'> = {
  maskRows: maskByInstance,
  searchedTexts: ['value'],
  unsortable: [],
};
