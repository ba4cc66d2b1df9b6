/** GLOBAL_LISTENER and GLOBAL_LISTENER_BATCH (spec 31 §6): task listeners that all native user tasks have. */
import type { Infer } from '../schema/description.js';
import { command, event } from '../schema/intents.js';
import { object } from '../schema/object.js';

export const TASK_LISTENER_EVENTS = ['creating', 'assigning', 'updating', 'completing', 'canceling'] as const;
export type TaskListenerEvent = (typeof TASK_LISTENER_EVENTS)[number];

export const globalListener = object((field) => ({
  id: field.identifier(),
  /** The job type. */
  type: field.identifier(''),
  /** The events that the listener handles: some of `TASK_LISTENER_EVENTS`, or the single entry `all`. */
  eventTypes: field.identifiers(),
  retries: field.int(3),
  /** Whether the listener runs after the listeners that the model declares. */
  afterNonGlobal: field.boolean(false),
  /** Listeners with a higher priority run first. */
  priority: field.int(50),
  /** Where the listener was defined. The indexes of these names are stored, so only append to the list. */
  source: field.enumeration(['API', 'CONFIGURATION'], 'API'),
}));
export type GlobalListenerValue = Infer<typeof globalListener>;

/** The complete list of listeners from the configuration, which replaces the previously configured listeners. */
export const globalListenerBatch = object((field) => ({ listeners: field.listOf(globalListener) }));

export const globalListenerBatchIntents = {
  CONFIGURE: command(0),
  CONFIGURED: event(1),
} as const;
