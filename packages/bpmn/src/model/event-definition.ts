/** The definitions of what events catch or throw. Their `type` is the event type in records. */
import type { CompiledExpression, Expression } from './expression.js';
import type { JobDefinition } from './job-definition.js';
import type { TimerDefinition } from './timer-definition.js';

export type CatchEventDefinition =
  | NoneEventDefinition
  | MessageCatchDefinition
  | TimerEventDefinition
  | SignalEventDefinition
  | ConditionalEventDefinition
  | ErrorCatchDefinition
  | EscalationCatchDefinition
  | LinkEventDefinition
  | CompensationCatchDefinition;

export type ThrowEventDefinition =
  | NoneEventDefinition
  | MessageThrowDefinition
  | SignalEventDefinition
  | ErrorThrowDefinition
  | EscalationThrowDefinition
  | TerminateEventDefinition
  | CompensationThrowDefinition;

export interface NoneEventDefinition {
  readonly type: 'NONE';
}

export interface MessageCatchDefinition {
  readonly type: 'MESSAGE';
  readonly message: MessageDefinition;
}

export interface MessageDefinition {
  /** The name, which must evaluate to a string. */
  readonly name: Expression;
  /**
   * The correlation key, which must evaluate to a string or a number. It is undefined if the message has no `zeebe:subscription`,
   * as for the start event of a process.
   */
  readonly correlationKey: Expression | undefined;
}

export interface TimerEventDefinition {
  readonly type: 'TIMER';
  readonly timer: TimerDefinition;
}

export interface SignalEventDefinition {
  readonly type: 'SIGNAL';
  /** The name, which must evaluate to a string. */
  readonly name: Expression;
}

export interface ConditionalEventDefinition {
  readonly type: 'CONDITIONAL';
  readonly condition: CompiledExpression;
  /** The kinds of variable writes that trigger an evaluation of the condition: `create` or `update`. An empty list means both. */
  readonly variableEvents: readonly string[];
}

export interface ErrorCatchDefinition {
  readonly type: 'ERROR';
  /** The error code to catch. An empty string catches every error. */
  readonly errorCode: string;
}

export interface EscalationCatchDefinition {
  readonly type: 'ESCALATION';
  /** The escalation code to catch. An empty string catches every escalation. */
  readonly escalationCode: string;
}

export interface LinkEventDefinition {
  readonly type: 'LINK';
  readonly name: string;
}

export interface MessageThrowDefinition {
  readonly type: 'MESSAGE';
  /**
   * The job with which a worker sends the message. An event with neither a job nor a `publication` does nothing. That includes
   * `zeebe:publishMessage` in a model that still has the oldest semantics (level 1).
   */
  readonly job: JobDefinition | undefined;
  readonly publication: MessagePublication | undefined;
}

/** A message that the engine publishes by itself: `zeebe:publishMessage`. */
export interface MessagePublication {
  /** The message name, which must evaluate to a string. */
  readonly name: Expression;
  /** The correlation key. Like the message id, it must evaluate to a string or a number. */
  readonly correlationKey: Expression;
  readonly messageId: Expression | undefined;
  /** The time to live, which must evaluate to a duration or a number of milliseconds. */
  readonly timeToLive: Expression | undefined;
}

export interface ErrorThrowDefinition {
  readonly type: 'ERROR';
  /** The error code, which must evaluate to a string. */
  readonly errorCode: Expression;
}

export interface EscalationThrowDefinition {
  readonly type: 'ESCALATION';
  /** The escalation code, which must evaluate to a string. */
  readonly escalationCode: Expression;
}

export interface TerminateEventDefinition {
  readonly type: 'TERMINATE';
}

export interface CompensationCatchDefinition {
  readonly type: 'COMPENSATION';
}

export interface CompensationThrowDefinition {
  readonly type: 'COMPENSATION';
  /** The activity to compensate. If undefined, all activities of the scope are compensated. */
  readonly activityId: string | undefined;
}
