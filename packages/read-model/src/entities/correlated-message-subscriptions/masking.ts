/** An expression may take the message name and the correlation key of a correlation from variables. */
import { maskByInstance, type MaskingOf } from '../../masking/entity-masking.js';

export const CORRELATION_MASKING: MaskingOf<'correlated-message-subscriptions'> = {
  maskRows: maskByInstance,
  searchedTexts: ['correlationKey', 'messageName'],
  unsortable: ['correlationKey'],
};
