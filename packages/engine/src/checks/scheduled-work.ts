/** Lists the kinds of scheduled work, and determines whether the command for a piece of work could take effect (ADR 266). */
import { NO_KEY, type Key } from '@grevy/protocol';
import { waitsForEvent } from '../behaviours/events/event-triggers.js';
import type { EngineState } from '../state/engine-state.js';
import { instanceOfTimer } from '../state/timers.js';
import type { DueCheck } from './due-command.js';
import { dueJobBackoffs, dueJobTimeouts } from './due-jobs.js';
import { expiredIdempotencyKeys } from './idempotency-key-expiry.js';
import { expiredMessages } from './message-expiry.js';
import { dueTimers } from './timers.js';

export interface ScheduledWork {
  /** The time from which this work is due, in epoch milliseconds. */
  readonly dueDate: number;
  /** The instance that the work belongs to, or NO_KEY for a message, an idempotency key or a start timer. */
  readonly processInstanceKey: Key;
  /**
   * Whether the engine would reject or drop the command that performs this work. This can change only when an event is written
   * for the work's process instance.
   */
  readonly isBlocked: boolean;
}

export interface ScheduledKind {
  readonly findDue: DueCheck;
  /** Returns the work for a key, or undefined if no work of this kind is scheduled for it. */
  readonly workOf: (state: EngineState, key: Key) => ScheduledWork | undefined;
}

/** The kinds of scheduled work, keyed by the intent of their commands. */
export const SCHEDULED_KINDS = {
  TIME_OUT: {
    findDue: dueJobTimeouts,
    workOf(state, key) {
      const job = state.jobs.get(key);
      return job?.state === 'ACTIVATED'
        ? work(state, job.value.deadline + 1, job.value.processInstanceKey)
        : undefined;
    },
  },
  RECUR_AFTER_BACKOFF: {
    findDue: dueJobBackoffs,
    workOf(state, key) {
      const job = state.jobs.get(key);
      return job?.backingOff === true
        ? work(state, job.value.recurringTime + 1, job.value.processInstanceKey)
        : undefined;
    },
  },
  TRIGGER: {
    findDue: dueTimers,
    workOf(state, key) {
      const timer = state.timers.get(key);
      if (timer === undefined || timer.isSuspended) return undefined;
      const { dueDate, elementInstanceKey, targetElementId } = timer.value;
      const element = state.elementInstances.get(elementInstanceKey);
      const isAwaited =
        element === undefined
          ? elementInstanceKey === NO_KEY
          : waitsForEvent(state, element, targetElementId);
      return work(state, dueDate, instanceOfTimer(timer.value), isAwaited);
    },
  },
  EXPIRE: {
    findDue: expiredMessages,
    workOf(state, key) {
      const message = state.messages.table.get(key);
      return message && work(state, message.value.deadline, NO_KEY);
    },
  },
  RELEASE: {
    findDue: expiredIdempotencyKeys,
    workOf(state, key) {
      const taken = state.idempotencyKeys.table.get(key);
      return taken && work(state, taken.deadline, NO_KEY);
    },
  },
} as const satisfies Readonly<Record<string, ScheduledKind>>;

function work(state: EngineState, dueDate: number, processInstanceKey: Key, isAwaited = true): ScheduledWork {
  return {
    dueDate,
    processInstanceKey,
    isBlocked: !isAwaited || state.bannedInstances.has(processInstanceKey),
  };
}
