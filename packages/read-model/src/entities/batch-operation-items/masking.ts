/** Masks batch operation items, whose error message may contain the value of a variable. */
import { maskByInstance, type MaskingOf } from '../../masking/entity-masking.js';

export const BATCH_ITEM_MASKING: MaskingOf<'batch-operation-items'> = {
  maskRows: maskByInstance,
  searchedTexts: [],
  unsortable: ['errorMessage'],
};
