/** A worker may repeat the value of a variable in an error or in the reason of a denial. */
import { maskByInstance, type MaskingOf } from '../../masking/entity-masking.js';

export const JOB_MASKING: MaskingOf<'jobs'> = {
  maskRows: maskByInstance,
  searchedTexts: ['errorMessage', 'errorCode', 'deniedReason'],
  unsortable: ['errorMessage', 'deniedReason'],
};
