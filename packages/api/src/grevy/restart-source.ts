/**
 * The history's facts about an instance that is to start again (ADR 320). The read model gives it to the gateway's plan. It has
 * unmasked values, so no response may contain it.
 */
import type { BpmnElementType, ErrorType, JobKind, JobListenerEventType } from '@grevy/protocol';
import type { RestartPoint } from './restart.js';

/** The value is JSON text, or null if the history has kept only its beginning. */
export type SourceVariables = readonly (readonly [name: string, value: string | null])[];

export interface RestartSource {
  readonly from: RestartPoint;
  readonly startedBy: string;
  readonly businessId: string;
  readonly tags: readonly string[];
  /** Why the history cannot be relied on; null if it can. */
  readonly gap: string | null;
  readonly isMigrated: boolean;
  readonly wasSuspended: boolean;
  readonly hasRuntimeInstructions: boolean;
  /** Null unless the source itself went on from the cancellation of another instance. */
  readonly continuation: { readonly hasFirstVariables: boolean } | null;
  readonly firstVariables: SourceVariables;
  /** Null if the instance ended before it had an element. The variables are those that an event has brought. */
  readonly firstElement: {
    readonly elementId: string;
    readonly type: BpmnElementType;
    readonly variables: SourceVariables;
  } | null;
  /** Null unless a message with a correlation key has started the source. The holder runs now, and has the same key. */
  readonly messageLock: { readonly holderKey: string | null } | null;
  /** The position at which the cancellation began. */
  readonly position: number;
  /** The process comes first, and every scope before its content. Loops and ad-hoc sub-processes are listed without content. */
  readonly elements: readonly CanceledElement[];
  readonly runs: readonly ElementRuns[];
  readonly flows: readonly { readonly elementId: string; readonly taken: number; readonly since: number }[];
  /** A JSON list of the values that masks need to recognize the copies. */
  readonly repeatedValues: string;
  /** Missing if a broker of 1.6 has read the source. */
  readonly details?: SourceDetails;
}

export interface SourceDetails {
  /** The time at which the cancellation began, or at which the instance completed. */
  readonly stoppedMs: number;
  /** The position of the last migration; 0 for none, and null if the audit log lacks it. */
  readonly migratedAt: number | null;
  /** A restart before 1.7 has restored the elements before this position, without noting how far they had come. */
  readonly unknownProgressBefore: number;
  /** The names of the variables that were written during a suspension that lasted until the cancellation; null if unknown. */
  readonly changedWhileSuspended: readonly string[] | null;
  /** The listeners that a worker has had because of the cancellation, also in called instances. */
  readonly cancelListeners: readonly { readonly elementId: string; readonly jobType: string }[];
  /** The steps that had finished inside each canceled loop, call activity or ad-hoc sub-process, whose key is the owner. */
  readonly finishedSteps: readonly { readonly owner: number; readonly elementId: string }[];
  /** The messages that the canceled elements have waited for, also inside loops and called instances. */
  readonly awaitedMessages: readonly AwaitedMessage[];
  /** The activities that the source has itself taken over from a restart, followed by its own element instances. */
  readonly steps: readonly SourceStep[];
  /** Whether `steps` has reached its limit. */
  readonly hasMoreSteps: boolean;
}

export interface AwaitedMessage {
  readonly elementId: string;
  readonly messageName: string;
  readonly correlationKey: string;
}

/** An instance of an activity, a scope or a boundary event. These show what can still be compensated. */
export interface SourceStep {
  readonly key: number;
  readonly scopeKey: number;
  readonly elementId: string;
  /** The position of its completion; 0 if the source has taken it over, and null if it has not completed. */
  readonly completedAt: number | null;
}

/** What has happened on any partition since the source stopped. */
export interface SinceCancellation {
  /** The first other root instance of the process that has started with the same business ID. */
  readonly sameBusinessId: readonly string[];
  readonly newestVersion: number;
  readonly messages: readonly (Omit<AwaitedMessage, 'correlationKey'> & { readonly isBuffered: boolean })[];
}

/** An element instance that was active when the cancellation began. */
export interface CanceledElement {
  readonly key: number;
  /** Null for the process. */
  readonly scopeKey: number | null;
  readonly elementId: string;
  readonly type: BpmnElementType;
  readonly since: number;
  readonly variables: SourceVariables;
  /** The flow of each token at a join. Null if a release before 1.6 has projected the cancellation. */
  readonly sequenceFlowIds: readonly string[] | null;
  /** Whether something else was terminating the element already; null if that is unknown. */
  readonly wasTerminating: boolean | null;
  readonly jobs: readonly SourceJobs[];
  readonly incident: { readonly errorType: ErrorType; readonly isOfJob: boolean } | null;
  readonly userTask: { readonly isCompleted: boolean; readonly assignee: string } | null;
  readonly called: 'COMPLETED' | 'TERMINATED' | null;
  readonly subscriptions: readonly {
    readonly elementId: string;
    readonly messageName: string;
    readonly correlationKey: string;
    readonly hasReceived: boolean;
  }[];
  /** The last completion of each user task in the element. The username is null if the audit log lacks it. */
  readonly completions: readonly { readonly elementId: string; readonly username: string | null }[];
}

/** The jobs of one kind and event of an element instance. */
export interface SourceJobs {
  readonly kind: JobKind;
  readonly eventType: JobListenerEventType;
  readonly completed: number;
  readonly open: number;
  /** How many of the open ones a worker has had. */
  readonly activated: number;
}

/** The instances of one element in one scope. */
export interface ElementRuns {
  /** Null for all scopes that are not among the canceled elements. */
  readonly scopeKey: number | null;
  readonly elementId: string;
  /** False for elements that ended before a migration. */
  readonly isOfVersion: boolean;
  readonly activated: number;
  readonly completed: number;
  /** Positions; 0 for none. */
  readonly lastActivation: number;
  readonly lastCompletion: number;
}
