/**
 * The contract between the life cycle, which all elements share (lifecycle.ts), and one BPMN element.
 *
 * The life cycle writes the records, applies the mappings, opens and closes subscriptions and takes the flows
 * (spec 10 §2.3). An element has only those hooks in which it differs. A hook that cannot go on because of the user's
 * model or data returns a Failure: the life cycle raises the incident and the element stays where it is. Resolving the
 * incident repeats the activation or completion from its beginning.
 */
import type { ExecutableProcess, FlowNode, SequenceFlow } from '@grevy/bpmn';
import type { Key, ValueOf, RestoredElement } from '@grevy/protocol';
import type { Failure } from '../failure.js';
import type { Processing } from '../kernel/processing.js';

export type ProcessInstanceValue = ValueOf<'PROCESS_INSTANCE'>;

/** An element that can have instances: every part of a process except its sequence flows. */
export type ExecutableElement = ExecutableProcess | FlowNode;

/** One element instance while one command is processed. */
export interface ElementContext<E extends ExecutableElement = ExecutableElement> {
  readonly processing: Processing;
  readonly process: ExecutableProcess;
  readonly element: E;
  readonly key: Key;
  /** The record value; all events of one element instance share it. */
  readonly value: ProcessInstanceValue;
  readonly elements: ElementRegistry;
  /**
   * The values that this element had evaluated in the original process instance. It is set only while a restart of that instance
   * recreates the element.
   */
  readonly restored?: RestoredElement;
}

/** The way in which an element continues once it is activated. */
export type Continuation =
  /** Wait until a job, an event or the element's children complete or terminate it. */
  | 'wait'
  /** Complete through a follow-up command, which is processed after the commands that are already queued. */
  | 'complete'
  /** Complete at once, while the activation is processed, without a follow-up command. */
  | 'completeAtOnce'
  /** Complete at once, while the activation is processed, and take only these outgoing flows. */
  | { readonly flows: readonly SequenceFlow[] };

/**
 * A callback that runs after an element's ELEMENT_COMPLETED event. It replaces the usual next step, which is to take the outgoing
 * flows or to end the path.
 */
export type Departure = () => void;

/**
 * The hooks of one kind of element, listed in the order in which they are called.
 * @typeParam Evaluated the result of `evaluate`, which is passed to the other hooks of the activation
 */
export interface ElementProcessor<E extends ExecutableElement = ExecutableElement, Evaluated = unknown> {
  /** Evaluates the element's own expressions. It is the only hook of the activation that can fail. */
  evaluate?(context: ElementContext<E>): Evaluated | Failure;
  /**
   * When the subscriptions to the element's catch events are opened: on its activation, or by its start event. The shared life
   * cycle always closes them.
   */
  readonly subscribes?: 'onActivation' | 'byStartEvent';
  /** Writes the element's own records, after its subscriptions are opened and before ELEMENT_ACTIVATED. */
  beforeActivated?(context: ElementContext<E>, evaluated: Evaluated): void;
  /** Returns the value of ELEMENT_ACTIVATED, if it has more fields than the value of the element's other events. */
  activatedValue?(context: ElementContext<E>, evaluated: Evaluated): ProcessInstanceValue;
  afterActivated(context: ElementContext<E>, evaluated: Evaluated): Continuation;

  /** The first step after ELEMENT_COMPLETING. */
  beforeOutputMappings?(context: ElementContext<E>): void;
  /** Called just before ELEMENT_COMPLETED is written, while the element instance and its variables still exist. */
  beforeCompleted?(context: ElementContext<E>): Departure | Failure | undefined;

  /** Whether a terminating element resolves its incident after ELEMENT_TERMINATED instead of before it (spec 10 §3.5.2). */
  readonly resolvesIncidentLast?: boolean;
  /** Terminates the element's contents, and ensures that ELEMENT_TERMINATED follows. */
  terminate?(context: ElementContext<E>): void;
}

/**
 * What a scope does next when one of its paths has ended. This is decided before the path's last element writes
 * ELEMENT_COMPLETED, so that a failure can still raise an incident on that element.
 */
export type PathEnd =
  /** Complete the scope, unless something else is active in it. */
  | 'completeWhenIdle'
  /** Activate the next inner instance of a sequential multi-instance activity. */
  | 'activateNext'
  /** Terminate the scope's remaining children and complete the scope, because its completion condition is met. */
  | 'endScope';

/**
 * The hooks of an element that contains others: a process, any kind of sub-process, or a multi-instance body.
 * @typeParam End the result of `beforePathCompletes`, which is passed to `afterPathCompleted`
 */
export interface ContainerProcessor<
  E extends ExecutableElement = ExecutableElement,
  Evaluated = unknown,
  End = PathEnd,
> extends ElementProcessor<E, Evaluated> {
  /** Called after a child's ELEMENT_ACTIVATING has been written, before its activation continues. */
  beforeChildActivates(context: ElementContext<E>, child: ElementContext): Failure | undefined;
  /** Called before the last element of a path writes ELEMENT_COMPLETED. A multi-instance body collects its output here. */
  beforePathCompletes(context: ElementContext<E>, child: ElementContext): End | Failure;
  /** Called after the last element of a path has completed. */
  afterPathCompleted(context: ElementContext<E>, end: End): void;
  /** Called after a child has terminated. */
  afterChildTerminated(context: ElementContext<E>, child: ElementContext): void;
}

export type AnyContainerProcessor = ContainerProcessor<ExecutableElement, unknown, unknown>;

/** Lets elements look up each other's processors without importing them. */
export interface ElementRegistry {
  processorOf(element: ExecutableElement): ElementProcessor;
  containerProcessorOf(element: ExecutableElement): AnyContainerProcessor;
}
