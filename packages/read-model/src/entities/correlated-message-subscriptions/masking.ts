/** Masks correlations, whose message name and correlation key may have been computed from variables. */
import { maskByInstance, type MaskingOf } from '../../masking/entity-masking.js';

export const CORRELATION_MASKING: MaskingOf<'correlated-message-subscriptions'> = {
  maskRows: maskByInstance,
  searchedTexts: ['correlationKey', 'messageName'],
  unsortable: ['correlationKey'],
};
