/**
 * MULTI_INSTANCE (spec 30 §14): the input collection of a multi-instance body. The record has the body's element instance key.
 */
import { DEFAULT_TENANT_ID } from '../enums.js';
import { event } from '../schema/intents.js';
import { object } from '../schema/object.js';
import { STORED_ONLY_SINCE_8_9 } from '../schema/since.js';

export const multiInstance = object((field) => ({
  /** The JSON text of each item; empty if `isTooLarge`. */
  inputCollection: field.identifiers(),
  processInstanceKey: field.key(),
  tenantId: field.identifier(DEFAULT_TENANT_ID),
  /**
   * Whether the items are too large for a record. In that case, `sourceVariables` holds the variables from which the items can be
   * computed again (ADR 271).
   */
  isTooLarge: field.boolean(false, STORED_ONLY_SINCE_8_9),
  sourceVariables: field.identifiers(STORED_ONLY_SINCE_8_9),
}));

export const multiInstanceIntents = {
  INPUT_COLLECTION_EVALUATED: event(0),
} as const;
