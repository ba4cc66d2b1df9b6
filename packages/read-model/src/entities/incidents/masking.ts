/** Masks incidents, whose message may contain the value of a variable. */
import { maskByInstance, type MaskingOf } from '../../masking/entity-masking.js';

export const INCIDENT_MASKING: MaskingOf<'incidents'> = {
  maskRows: maskByInstance,
  searchedTexts: ['errorMessage'],
  unsortable: ['errorMessage'],
};
