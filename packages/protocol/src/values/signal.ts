/** SIGNAL (spec 03 §8.26): a broadcast signal. */
import { DEFAULT_TENANT_ID } from '../enums.js';
import { EMPTY_DOCUMENT } from '../json-text.js';
import { NO_KEY } from '../key.js';
import { command, event } from '../schema/intents.js';
import { object } from '../schema/object.js';
import { STORED_ONLY_SINCE_8_9 } from '../schema/since.js';

export const signal = object((field) => ({
  signalName: field.identifier(),
  variables: field.document(EMPTY_DOCUMENT),
  tenantId: field.identifier(DEFAULT_TENANT_ID),
  /**
   * Whether the sender may only update the processes in `permittedProcessIds`. It is only set in commands between partitions (ADR
   * 149).
   */
  isRestricted: field.boolean(false, STORED_ONLY_SINCE_8_9),
  permittedProcessIds: field.identifiers(STORED_ONLY_SINCE_8_9),
  /** In TRIGGER_BATCH, this field and the next are the key range of the subscriptions to trigger. */
  firstSubscriptionKey: field.key(NO_KEY, STORED_ONLY_SINCE_8_9),
  lastSubscriptionKey: field.key(NO_KEY, STORED_ONLY_SINCE_8_9),
}));

export const signalIntents = {
  BROADCAST: command(0),
  BROADCASTED: event(1),
  /**
   * Grevy's own command, which triggers some of the waiting elements if they do not all fit into one batch (spec 12 §12.13.2).
   */
  TRIGGER_BATCH: command(100, STORED_ONLY_SINCE_8_9),
} as const;
