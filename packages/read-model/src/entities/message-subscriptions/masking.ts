/** Masks message subscriptions, whose message name and correlation key may have been computed from variables. */
import { maskByInstance, type MaskingOf } from '../../masking/entity-masking.js';

export const MESSAGE_SUBSCRIPTION_MASKING: MaskingOf<'message-subscriptions'> = {
  maskRows: maskByInstance,
  searchedTexts: ['correlationKey', 'messageName'],
  unsortable: ['correlationKey'],
};
