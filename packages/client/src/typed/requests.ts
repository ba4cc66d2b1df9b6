/**
 * The client's request types, narrowed to the ids and variables of the user's BPMN models. If no types were generated from the
 * models, these are the plain request types of the gRPC protocol.
 */
// oxlint-disable typescript/no-redundant-type-constituents -- the generated types are empty in this package
import type * as messages from '@grevy/protocol/gateway-messages/client';
import type { Variables } from '../json-mapper.js';
import type { CorrelateMessageRequest } from '../rest/message-correlation.js';
import type {
  DecisionInput,
  JobTypes,
  MessageVariables,
  ProcessTypes,
  SignalVariables,
} from './model-types.js';
import type { ElementId, ErrorCode, IfTyped, JobType, Unchecked } from './names.js';
import type { AnyVariables } from './variables.js';

/** A request whose variables may be an object. */
export type WithVariables<R extends { readonly variables?: string }> = Omit<R, 'variables'> & {
  readonly variables?: Variables;
};

/** A request in which `Fields` replace the fields of the same names. Without generated types, the request is unchanged. */
export type Checked<Request, Fields> = IfTyped<Omit<Request, keyof Fields> & Readonly<Fields>, Request>;

/** A request with typed variables. Its field `variables` is required if any variable is required. */
type Sending<Request extends { readonly variables?: string }, V, Fields = unknown> = IfTyped<
  Checked<Omit<Request, 'variables'>, Fields> &
    (Record<string, never> extends V ? { readonly variables?: V } : { readonly variables: V }),
  WithVariables<Request>
>;

export type WithAnyVariables<R extends { readonly variables?: string }> = Sending<R, AnyVariables>;

export type Creation<P extends string> = Sending<
  messages.CreateProcessInstanceRequest,
  ProcessTypes<P>['start'] | Unchecked,
  {
    bpmnProcessId?: P;
    startInstructions?: readonly { readonly elementId?: ProcessTypes<P>['elementId'] }[];
    runtimeInstructions?: readonly {
      readonly terminate?: { readonly afterElementId?: ProcessTypes<P>['elementId'] };
    }[];
  }
> & {
  /**
   * A key that makes starting the instance safe to repeat, so the client retries the request. A repeated request gets the
   * original response, for 24 hours by default.
   */
  readonly idempotencyKey?: string | undefined;
};

export type Publication<M extends string> = Sending<
  messages.PublishMessageRequest,
  MessageVariables<M>,
  { name?: M }
>;

export type Correlation<M extends string> = Sending<
  CorrelateMessageRequest,
  MessageVariables<M>,
  { name: M }
>;

export type Broadcast<S extends string> = Sending<
  messages.BroadcastSignalRequest,
  SignalVariables<S>,
  { signalName?: S }
>;

export type Evaluation<D extends string> = Sending<
  messages.EvaluateDecisionRequest,
  DecisionInput<D>,
  { decisionId?: D }
>;

export type Activation<Request> = Checked<
  Request,
  { type?: JobType; fetchVariable?: readonly JobTypes<keyof Grevy.JobTypes & string>['variableName'][] }
>;

export type ThrownError = Sending<messages.ThrowErrorRequest, AnyVariables, { errorCode?: ErrorCode }>;

export type Modification = Checked<
  messages.ModifyProcessInstanceRequest,
  {
    activateInstructions?: readonly Checked<messages.ActivateInstruction, { elementId?: ElementId }>[];
    terminateInstructions?: readonly Checked<messages.TerminateInstruction, { elementId?: ElementId }>[];
    moveInstructions?: readonly Checked<
      messages.MoveInstruction,
      { sourceElementId?: ElementId; targetElementId?: ElementId }
    >[];
  }
>;

/**
 * A migration request with generated types. The source element of a mapping is not type-checked, because it belongs to an older
 * version of the process.
 */
export type Migration = Checked<
  messages.MigrateProcessInstanceRequest,
  {
    migrationPlan?: Checked<
      messages.MigrationPlan,
      {
        mappingInstructions?: readonly Checked<
          messages.MappingInstruction,
          { targetElementId?: ElementId }
        >[];
      }
    >;
  }
>;
