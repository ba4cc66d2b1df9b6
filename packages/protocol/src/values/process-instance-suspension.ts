/**
 * PROCESS_INSTANCE_SUSPENSION (spec 36 §2, ADR 221): a process instance is suspended or resumed, and work is deferred while it is
 * suspended.
 */
import { DEFAULT_TENANT_ID } from '../enums.js';
import { NO_KEY } from '../key.js';
import type { Infer } from '../schema/description.js';
import { command, event } from '../schema/intents.js';
import { object } from '../schema/object.js';
import { STORED_ONLY_SINCE_1_1, STORED_ONLY_SINCE_8_10 } from '../schema/since.js';
import { compensationSubscription } from './compensation-subscription.js';
import { conditionalSubscription } from './conditional-subscription.js';
import { job } from './job.js';
import { processInstanceBatch } from './process-instance-batch.js';
import { processInstance } from './process-instance.js';
import { processMessageSubscription } from './process-message-subscription.js';
import { signal } from './signal.js';
import { timer } from './timer.js';

/**
 * The value types of the engine's own commands that are deferred until the instance resumes. Their order is stored, so only
 * append to this table.
 */
const DEFERRED_VALUES = {
  PROCESS_INSTANCE: processInstance,
  PROCESS_INSTANCE_BATCH: processInstanceBatch,
  TIMER: timer,
  CONDITIONAL_SUBSCRIPTION: conditionalSubscription,
  COMPENSATION_SUBSCRIPTION: compensationSubscription,
  PROCESS_MESSAGE_SUBSCRIPTION: processMessageSubscription,
  /** A signal command is deferred only if the partition has reached the feature level GREVY_1_1. */
  SIGNAL: signal,
  /** A job's result is deferred only if the partition has reached the feature level GREVY_2_1. */
  JOB: job,
} as const;

export type DeferredValueType = keyof typeof DEFERRED_VALUES;

export const processInstanceSuspension = object((field) => ({
  /** The key of the process instance. A client's command needs no other field to identify the instance. */
  processInstanceKey: field.key(NO_KEY),
  processDefinitionKey: field.key(NO_KEY),
  bpmnProcessId: field.identifier(''),
  tenantId: field.identifier(DEFAULT_TENANT_ID),
  /** Whether the instances that this one has called, directly or not, are suspended or resumed with it. */
  includesCalledInstances: field.boolean(false),
  /** The username or client id of the sender; empty without authentication. */
  actor: field.identifier(''),
  /**
   * In COMMAND_DEFERRED, the key of the command that the suspension has deferred; the next two fields hold its intent and value.
   * A RELEASE command runs deferred commands after a resumption. If a RELEASE continues the work of an earlier one, this field is
   * the key of the last COMMAND_DEFERRED event to release.
   */
  commandKey: field.key(NO_KEY, STORED_ONLY_SINCE_8_10),
  commandIntent: field.identifier('', STORED_ONLY_SINCE_8_10),
  commandValue: field.variant(DEFERRED_VALUES, STORED_ONLY_SINCE_8_10),
  /** In CONDITIONS_DEFERRED, the conditional subscriptions whose variables have changed. */
  subscriptionKeys: field.keys(STORED_ONLY_SINCE_8_10),
  /**
   * In a RELEASE command, the key of the next job to release. It is set if an earlier RELEASE could not release all of the
   * resumed instance's jobs.
   */
  nextJobKey: field.key(NO_KEY, STORED_ONLY_SINCE_8_10),
  /** In COMMAND_DEFERRED, the time at which the command was deferred. */
  deferredMs: field.long(0, STORED_ONLY_SINCE_1_1),
}));

export type ProcessInstanceSuspensionValue = Infer<typeof processInstanceSuspension>;

export const processInstanceSuspensionIntents = {
  SUSPEND: command(0),
  SUSPENDED: event(1),
  RESUME: command(2),
  RESUMED: event(3),
  /** CONTINUE_SUSPENDING and CONTINUE_RESUMING handle the called instances that did not fit into the previous batch. */
  CONTINUE_SUSPENDING: command(4, STORED_ONLY_SINCE_8_10),
  CONTINUE_RESUMING: command(5, STORED_ONLY_SINCE_8_10),
  COMMAND_DEFERRED: event(6, STORED_ONLY_SINCE_8_10),
  CONDITIONS_DEFERRED: event(7, STORED_ONLY_SINCE_8_10),
  /** After an instance has resumed, releases the next batch of the jobs and commands that its suspension held back. */
  RELEASE: command(8, STORED_ONLY_SINCE_8_10),
  /** A job of the resumed instance is released. The record has the job's key. */
  JOB_RELEASED: event(9, STORED_ONLY_SINCE_8_10),
  /** A deferred command is released. The record has the key of its COMMAND_DEFERRED event. */
  COMMAND_RELEASED: event(10, STORED_ONLY_SINCE_8_10),
} as const;
