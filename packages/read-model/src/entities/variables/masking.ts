/**
 * Masks variables: a variable with a masked name is hidden whole, and in any other variable the parts that repeat a masked value
 * are hidden.
 */
import { maskByInstance, type MaskingOf } from '../../masking/entity-masking.js';

export const VARIABLE_MASKING: MaskingOf<'variables'> = {
  maskRows: maskByInstance,
  searchedTexts: ['value'],
  unsortable: [],
};
