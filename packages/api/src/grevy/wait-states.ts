/** Why a process instance waits. */
import type { JobKind, JobListenerEventType, KeptJobResult } from '@grevy/protocol';
import { object } from '../schema/composites.js';
import { type Result, typedAs } from '../schema/result.js';
import { date, document, int64, key, text } from '../schema/scalars.js';
import { nullable, optional } from '../schema/schema.js';
import type { JobPolicy } from './job-policies.js';

export const waitState = object({
  /**
   * The key of the waiting element instance. It is null for tokens that wait at a gateway, because they have no element instance.
   */
  elementInstanceKey: nullable(key),
  elementId: text,
  elementName: text,
  elementType: text,
  /** The date since which the reason has applied or the element has been active, or null if it is unknown. */
  sinceDate: nullable(date),
  reason: typedAs<WaitingReason>(document),
  /**
   * Set if this element is blocked by an incident in a called process that the caller may not read. It names the missing
   * permission.
   */
  missingPermission: optional(text),
});

export type WaitState = Result<typeof waitState>;

export const firstWaitingReason = object({
  processInstanceKey: key,
  /** The instance's first wait state, or null if the instance waits for nothing or does not exist. */
  place: nullable(waitState),
  moreReasons: int64,
});

export type FirstWaitingReason = Result<typeof firstWaitingReason>;

export interface UserTaskReason {
  readonly kind: 'USER_TASK';
  /** The key of the user task. It is also a job key only if the task is job-based. */
  readonly jobKey: string;
  readonly assignee: string | null;
  readonly candidateGroups: readonly string[];
  readonly candidateUsers: readonly string[];
  readonly dueDate: string | null;
}

/** The oldest active incident of a called instance, or of one that it has called in turn. */
export interface CalledIncident {
  readonly processInstanceKey: string;
  readonly elementId: string;
  readonly elementName: string;
  readonly errorType: string;
  readonly errorMessage: string;
}

/**
 * The most important wait state of a called instance. If that instance waits for further called instances, the innermost one that
 * the caller may read is used.
 */
export interface CalledWait {
  readonly processInstanceKey: string;
  readonly place: {
    readonly elementInstanceKey: string | null;
    readonly elementId: string;
    readonly elementName: string;
    readonly elementType: string;
    readonly sinceDate: string | null;
    readonly reason: WaitingReason;
    readonly missingPermission: string | undefined;
  };
}

interface OpenJob {
  /** The job's priority. The field is absent if the priority is 0. */
  readonly priority?: number;
  /**
   * Present once the job has been activated with a lease token. From then on, only workers that ask for lease tokens can activate
   * it.
   */
  readonly isLeased?: true;
  /** The policies that govern the job, narrowest first. Absent if there is none. */
  readonly policies?: readonly JobPolicy[];
  readonly jobKey: string;
  readonly jobType: string;
  readonly jobKind: JobKind;
  readonly listenerEventType: JobListenerEventType;
  /** The number of remaining retries. */
  readonly retries: number;
  /** The number of the job's failures. */
  readonly failures: number;
  /** The message of the last failure; empty if the job has not failed. */
  readonly errorMessage: string;
}

/** The reason why an element waits. Dates are in ISO 8601, and a `…Date` field is null if there is no such date. */
export type WaitingReason =
  | { readonly kind: 'BANNED'; readonly message: string; readonly position: number }
  /** `suspendedBy` is a username or a client id; null without authentication. */
  | { readonly kind: 'SUSPENDED'; readonly suspendedBy: string | null; readonly suspendedDate: string }
  | {
      readonly kind: 'INCIDENT';
      readonly incidentKey: string;
      readonly errorType: string;
      readonly errorMessage: string;
      readonly jobKey: string | null;
      /** How often this job has failed, earlier incidents included. */
      readonly failures: number;
      /** Active incidents with the same cause, this one included. */
      readonly incidentsOfCause: number;
    }
  /** `keptResult` is present if a worker has reported during a suspension. The job then waits for the resumption, not for a worker. */
  | ({ readonly kind: 'JOB'; readonly keptResult?: KeptJobResult } & OpenJob)
  | ({
      readonly kind: 'JOB_ACTIVATED';
      readonly worker: string;
      readonly deadline: string;
    } & OpenJob)
  | ({ readonly kind: 'JOB_BACKOFF'; readonly retryDate: string } & OpenJob)
  | UserTaskReason
  /**
   * The element waits for a timer. `targetElementId` is the boundary event, event sub-process or event that the timer triggers.
   */
  | {
      readonly kind: 'TIMER';
      readonly timerKey: string;
      readonly targetElementId: string;
      readonly dueDate: string;
      /** The number of remaining repetitions, or -1 if the timer repeats for ever. */
      readonly repetitions: number;
    }
  | {
      readonly kind: 'MESSAGE';
      readonly targetElementId: string;
      readonly messageName: string;
      readonly correlationKey: string;
    }
  | { readonly kind: 'SIGNAL'; readonly targetElementId: string; readonly signalName: string }
  | {
      readonly kind: 'CONDITION';
      readonly targetElementId: string;
      /** The condition as it is written in the model, including the leading `=`. */
      readonly condition: string;
      /** The variable events that trigger an evaluation of the condition: `create`, `update`. */
      readonly variableEvents: readonly string[];
    }
  | {
      readonly kind: 'CALLED_PROCESS';
      readonly calledProcessInstanceKey: string;
      readonly incident?: CalledIncident;
      /**
       * The wait state of the called instance. It is absent if `incident` is set. It is also given only for the first 20 call
       * activities of an instance.
       */
      readonly waitsFor?: CalledWait;
    }
  /** An ad-hoc sub-process in which nothing runs, and which has no job. */
  | { readonly kind: 'AD_HOC_ACTIVATION' }
  /**
   * A compensation throw event that waits for its compensation handlers. Each running handler has a waiting reason of its own.
   */
  | { readonly kind: 'COMPENSATION' }
  /** A parallel or inclusive gateway that some branches have not reached. */
  | {
      readonly kind: 'JOIN';
      readonly arrivedFlowIds: readonly string[];
      readonly missingFlowIds: readonly string[];
      /** Present if the gateway can never fire, because no token can arrive on these flows. */
      readonly deadlock?: { readonly unreachableFlowIds: readonly string[]; readonly repair: string };
    }
  | {
      readonly kind: 'MULTI_INSTANCE';
      readonly done: number;
      /** How many rows an operator has skipped, including future ones. It is absent if none. They do not count as `done`. */
      readonly skipped?: number;
      readonly active: number;
      readonly withIncident: number;
      /** The total number of items, or 0 if it is unknown. */
      readonly total: number;
    };
