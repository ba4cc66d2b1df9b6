/** The steps of a scenario. Each is one external input to a process, such as a simulation produces. */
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
      /** The instance's business id, which expressions can read. */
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
      /** The timer start events to pause before the clock advances, so that they start no more instances. */
      readonly pausedSchedules?: readonly { readonly bpmnProcessId: string; readonly elementId: string }[];
    }
  | ({ readonly kind: 'updateRetries'; readonly retries: number } & JobPlace)
  /** Resolves the incident at an element, which retries the failed step. */
  | { readonly kind: 'resolveIncident'; readonly elementId: string }
  | {
      readonly kind: 'setVariables';
      /** The id of the process itself, or of an active element. */
      readonly elementId: string;
      readonly isLocal: boolean;
      readonly variables: VariablesText;
    }
  | ({ readonly kind: 'modify' } & Modification)
  | { readonly kind: 'cancel'; readonly skipListeners?: true };

/**
 * The kinds of steps that a simulation can produce. `Step` has further kinds, which are kept only because they are part of the
 * public API.
 */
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

/** A process instance modification: the elements to activate and to terminate. */
export interface Modification {
  readonly activate: readonly {
    readonly elementId: string;
    /**
     * If the target element is a joining gateway, the element whose token is moved there. It is needed because a join treats a
     * moved token differently from a newly activated one.
     */
    readonly movedFrom?: ElementPlace;
    /** The active scope in which the element is activated, if one was chosen. */
    readonly ancestor: ElementPlace | undefined;
    readonly variables: readonly {
      /** The id of the scope that gets the variables. An empty id means the process. */
      readonly scopeId: string;
      readonly variables: VariablesText;
    }[];
  }[];
  readonly terminate: readonly ElementPlace[];
}

export interface ElementPlace {
  readonly elementId: string;
  /** Selects one of several active instances of the element, counted from 1 in the order of activation. */
  readonly number: number;
}

export interface JobPlace {
  readonly elementId: string;
  /** Selects one of the jobs that wait at the element, counted from 1 in the order of creation. */
  readonly number: number;
}
