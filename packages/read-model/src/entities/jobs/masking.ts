/** Masks jobs, because a worker may put the value of a variable into an error message or the reason for a denial. */
import { maskByInstance, type MaskingOf } from '../../masking/entity-masking.js';

export const JOB_MASKING: MaskingOf<'jobs'> = {
  maskRows: maskByInstance,
  searchedTexts: ['errorMessage', 'errorCode', 'deniedReason'],
  unsortable: ['errorMessage', 'deniedReason'],
};
