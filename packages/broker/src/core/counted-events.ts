/** Defines which events the metrics count individually, and their labels (spec 15 §12.1, spec 13 §12). */
import type { AnyRecord } from '@grevy/protocol';

/**
 * Counts an event as soon as it is produced, before it is durable. Keeping events until their commit would cost CPU cache misses
 * and garbage collection.
 */
export type CountEvent = (event: AnyRecord) => void;

/** Returns the metric label for an element's intent. This runs for most events, and a `switch` is faster than a lookup table. */
export function elementActionOf(intent: string): string | undefined {
  switch (intent) {
    case 'ELEMENT_ACTIVATED':
      return 'activated';
    case 'ELEMENT_COMPLETED':
      return 'completed';
    case 'ELEMENT_TERMINATED':
      return 'terminated';
    default:
      return undefined;
  }
}

export const JOB_ACTIONS: Readonly<Record<string, string | undefined>> = {
  CREATED: 'created',
  COMPLETED: 'completed',
  TIMED_OUT: 'timed out',
  FAILED: 'failed',
  CANCELED: 'canceled',
  ERROR_THROWN: 'error thrown',
};

export const USER_TASK_ACTIONS: Readonly<Record<string, string | undefined>> = {
  CREATED: 'created',
  ASSIGNED: 'assigned',
  UPDATED: 'updated',
  COMPLETED: 'completed',
  CANCELED: 'canceled',
  ASSIGNMENT_DENIED: 'assignment denied',
  UPDATE_DENIED: 'update denied',
  COMPLETION_DENIED: 'completion denied',
};

/** Whether the metrics count this kind of event individually. */
export function isCountedEvent(record: AnyRecord): boolean {
  if (record.recordType !== 'EVENT') return false;
  switch (record.valueType) {
    case 'PROCESS_INSTANCE':
      return elementActionOf(record.intent) !== undefined;
    case 'JOB':
      return record.intent in JOB_ACTIONS;
    case 'USER_TASK':
      return record.intent in USER_TASK_ACTIONS;
    case 'PROCESS_INSTANCE_CREATION':
    case 'JOB_BATCH':
    case 'INCIDENT':
    case 'DECISION_EVALUATION':
      return true;
    default:
      return false;
  }
}
