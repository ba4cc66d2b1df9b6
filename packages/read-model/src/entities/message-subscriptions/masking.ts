/** An expression may take the message name and the correlation key of a subscription from variables. */
import { maskByInstance, type MaskingOf } from '../../masking/entity-masking.js';

export const MESSAGE_SUBSCRIPTION_MASKING: MaskingOf<'message-subscriptions'> = {
  maskRows: maskByInstance,
  searchedTexts: ['correlationKey', 'messageName'],
  unsortable: ['correlationKey'],
};
