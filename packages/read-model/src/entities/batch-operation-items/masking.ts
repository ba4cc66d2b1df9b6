/** The error message of a batch item may repeat the value of a variable. */
import { maskByInstance, type MaskingOf } from '../../masking/entity-masking.js';

export const BATCH_ITEM_MASKING: MaskingOf<'batch-operation-items'> = {
  maskRows: maskByInstance,
  searchedTexts: [],
  unsortable: ['errorMessage'],
};
