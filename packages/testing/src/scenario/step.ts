/** What reaches a process from outside, one thing after the other: what a simulation does. */
import type { ActorOption } from '../actor.js';

/** A JSON object as text: numbers keep their digits. */
export type VariablesText = string;

export type Step =
  | ({
      readonly kind: 'start';
      readonly processId: string;
      readonly variables: VariablesText;
      /** Elements to begin at, instead of the start event. */
      readonly at?: readonly string[];
      /** Elements after which the instance is terminated. */
      readonly until?: readonly string[];
      /** Expressions can read it. */
      readonly businessId?: string;
    } & ActorOption)
  | ({
      readonly kind: 'complete';
      readonly variables: VariablesText;
      readonly result?: AdHocDecision;
    } & JobPlace &
      ActorOption)
  /** A task listener denies the change of its task. */
  | ({ readonly kind: 'deny'; readonly deniedReason: string } & JobPlace)
  /** A client activates elements in an ad-hoc sub-process. */
  | ({ readonly kind: 'activateElements' } & ElementPlace &
      Omit<AdHocDecision, 'isCompletionConditionFulfilled'>)
  | ({
      readonly kind: 'fail';
      readonly errorMessage: string;
      readonly retries: number;
      readonly retryBackOffMs: number;
      readonly variables: VariablesText;
    } & JobPlace)
  | ({
      readonly kind: 'throwError';
      readonly errorCode: string;
      readonly errorMessage: string;
      readonly variables: VariablesText;
    } & JobPlace)
  | {
      readonly kind: 'publish';
      readonly name: string;
      readonly correlationKey: string;
      readonly variables: VariablesText;
      readonly timeToLiveMs: number;
      readonly businessId?: string;
    }
  | { readonly kind: 'assignBusinessId'; readonly businessId: string }
  | { readonly kind: 'broadcast'; readonly signalName: string; readonly variables: VariablesText }
  | { readonly kind: 'evaluateConditional'; readonly variables: VariablesText }
  | {
      readonly kind: 'advance';
      readonly durationMs: number;
      /** Timer start events that are paused first, so that they start no instances from then on. */
      readonly pausedSchedules?: readonly { readonly bpmnProcessId: string; readonly elementId: string }[];
    }
  | ({ readonly kind: 'updateRetries'; readonly retries: number } & JobPlace)
  /** Tries again what has failed at an element. */
  | { readonly kind: 'resolveIncident'; readonly elementId: string }
  | {
      readonly kind: 'setVariables';
      /** The process itself, or an element that is active. */
      readonly elementId: string;
      readonly isLocal: boolean;
      readonly variables: VariablesText;
    }
  | ({ readonly kind: 'modify' } & Modification)
  | { readonly kind: 'cancel'; readonly skipListeners?: true };

/** No simulation takes the other steps. They remain because `Step` and `stepText` are public. */
export type SimulatedStep = Exclude<
  Step,
  { readonly kind: 'deny' | 'assignBusinessId' | 'updateRetries' | 'resolveIncident' | 'modify' | 'cancel' }
>;

/** What the worker of an ad-hoc sub-process decides. */
export interface AdHocDecision {
  readonly activateElements: readonly { readonly elementId: string; readonly variables: VariablesText }[];
  readonly isCompletionConditionFulfilled: boolean;
  readonly isCancelRemainingInstances: boolean;
}

/** Which elements somebody activates and terminates by hand. */
export interface Modification {
  readonly activate: readonly {
    readonly elementId: string;
    /** The token that is moved there, if the element is a join: a join treats a move and an activation differently. */
    readonly movedFrom?: ElementPlace;
    /** The active scope in which it is activated, if one was chosen. */
    readonly ancestor: ElementPlace | undefined;
    readonly variables: readonly {
      /** The process if it is empty. */
      readonly scopeId: string;
      readonly variables: VariablesText;
    }[];
  }[];
  readonly terminate: readonly ElementPlace[];
}

export interface ElementPlace {
  readonly elementId: string;
  /** Which one if several are active, in the order of their activation, from 1. */
  readonly number: number;
}

export interface JobPlace {
  readonly elementId: string;
  /** Which one of the jobs that wait there, in the order of their creation, from 1. */
  readonly number: number;
}
