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
  /** Some of `TASK_LISTENER_EVENTS`, or `all` alone. */
  eventTypes: field.identifiers(),
  retries: field.int(3),
  /** Whether it runs after the listeners of the model. */
  afterNonGlobal: field.boolean(false),
  /** A higher one runs first. */
  priority: field.int(50),
  /** The order is stored: append only. */
  source: field.enumeration(['API', 'CONFIGURATION'], 'API'),
}));
export type GlobalListenerValue = Infer<typeof globalListener>;

export const globalListenerIntents = {
  CREATE: command(0),
  CREATED: event(1),
  UPDATE: command(2),
  UPDATED: event(3),
  DELETE: command(4),
  DELETED: event(5),
} as const;

/** All listeners of the configuration; they replace those that it had before. */
export const globalListenerBatch = object((field) => ({ listeners: field.listOf(globalListener) }));

export const globalListenerBatchIntents = {
  CONFIGURE: command(0),
  CONFIGURED: event(1),
} as const;
