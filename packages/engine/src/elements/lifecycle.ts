/**
 * The life cycle that all elements share (spec 10 §2.3), with the hooks of element.ts in their places.
 *
 *     ELEMENT_ACTIVATING   loop variables, input mappings
 *                          start listeners
 *                          `evaluate`, subscriptions, `beforeActivated`
 *     ELEMENT_ACTIVATED    `afterActivated`
 *     ELEMENT_COMPLETING   `beforeOutputMappings`, the result, output mappings, subscriptions are closed
 *                          end listeners
 *                          `beforeCompleted`, the compensation subscription
 *     ELEMENT_COMPLETED    outgoing flows, or the end of the path
 *
 * The start listeners of a multi-instance body are the `beforeAll` listeners, and process.ts calls the `cancel` listeners.
 * A listener is a job, so the element rests there until COMPLETE_EXECUTION_LISTENER lets it go on (spec 30 §5.2).
 * When an incident is resolved, the activation or completion is run again without repeating its first record.
 */
import type { SequenceFlow } from '@grevy/bpmn';
import type { ErrorType } from '@grevy/protocol';
import { terminateOrActivateBoundaryEvent } from '../behaviours/events/boundary-events.js';
import { isAbandoned } from '../behaviours/activities/called-processes.js';
import { terminateIfSkipped } from '../behaviours/activities/skipped-rows.js';
import { releaseThrowEvent } from '../behaviours/events/compensation-handlers.js';
import { recordCompletion } from '../behaviours/events/compensation-subscriptions.js';
import {
  activateInterruptingEventSubProcess,
  awaitsConditionalEventSubProcess,
} from '../behaviours/events/event-sub-processes.js';
import { subscribeToEvents, unsubscribeFromEvents } from '../behaviours/events/event-subscriptions.js';
import { startNextListener } from '../behaviours/jobs/execution-listeners.js';
import { raiseIncident, resolveElementIncident } from '../behaviours/incidents/incidents.js';
import { fireInclusiveJoins } from '../behaviours/tokens/inclusive-join.js';
import { cancelJobOf } from '../behaviours/jobs/jobs.js';
import { interruptAfter } from '../behaviours/instances/runtime-instructions.js';
import { applyInputMappings, applyOutputMappings } from '../behaviours/variables/variable-mappings.js';
import { isFailure, type Failure } from '../failure.js';
import type { ElementContext, ElementProcessor } from './element.js';
import {
  contextOfInstance,
  flowScopeOf,
  informScopeOfTermination,
  isFlowNode,
  requestCompletion,
  takeSequenceFlow,
  writeTerminated,
} from './transitions.js';

/** Runs the steps of an activation that follow ELEMENT_ACTIVATING. */
export function continueActivation(context: ElementContext): void {
  if (isAbandoned(context)) {
    context.processing.event('PROCESS_INSTANCE', 'ELEMENT_TERMINATING', context.key, context.value);
    writeTerminated(context);
    return;
  }
  if (!terminateIfSkipped(context))
    raiseIfFailed(context, beginActivation(context) ?? finishActivation(context));
}

/** Runs the steps of a completion that follow ELEMENT_COMPLETING. */
export function continueCompletion(context: ElementContext, resolvedError?: ErrorType): void {
  raiseIfFailed(context, complete(context, processorOf(context), resolvedError));
}

/** Starts the next listener or, after the last listener, finishes the activation, completion or termination. */
export function continueAfterListener(context: ElementContext): void {
  const { state } = context.processing.state.instanceOf(context.key);
  if (state === 'ELEMENT_TERMINATING') return processorOf(context).terminate?.(context);
  const isActivating = state === 'ELEMENT_ACTIVATING';
  const failure = isActivating ? finishActivation(context) : finishCompletion(context, processorOf(context));
  raiseIfFailed(context, failure);
}

/** Runs the steps of a termination that follow ELEMENT_TERMINATING. They cannot fail. */
export function continueTermination(context: ElementContext): void {
  const { processing, key } = context;
  const processor = processorOf(context);
  cancelJobOf(context);
  unsubscribeFromEvents(context);
  if (processor.resolvesIncidentLast === true) {
    writeTerminated(context);
    resolveElementIncident(processing, key);
    informScopeOfTermination(context);
    return;
  }
  resolveElementIncident(processing, key);
  if (processor.terminate === undefined) terminateOrActivateBoundaryEvent(context);
  else processor.terminate(context);
}

/** Creates the element's local variables: the loop variables from a multi-instance body, and then the input mappings. */
function beginActivation(context: ElementContext): Failure | undefined {
  if (!isFlowNode(context)) return undefined;
  const scope = contextOfInstance(context, flowScopeOf(context));
  const container = context.elements.containerProcessorOf(scope.element);
  return container.beforeChildActivates(scope, context) ?? applyInputMappings(context);
}

function finishActivation(context: ElementContext): Failure | undefined {
  if (startNextListener(context, 'start')) return undefined;
  const { processing, key, value } = context;
  const processor = processorOf(context);
  const evaluated = processor.evaluate?.(context);
  if (isFailure(evaluated)) return evaluated;
  const failure = processor.subscribes === 'onActivation' ? subscribeToEvents(context) : undefined;
  if (failure !== undefined) return failure;
  processor.beforeActivated?.(context, evaluated);
  const activated = processor.activatedValue?.(context, evaluated) ?? value;
  processing.event('PROCESS_INSTANCE', 'ELEMENT_ACTIVATED', key, activated);

  const continuation = processor.afterActivated(context, evaluated);
  if (continuation === 'wait') return undefined;
  if (continuation === 'complete') {
    requestCompletion(context);
    return undefined;
  }
  processing.event('PROCESS_INSTANCE', 'ELEMENT_COMPLETING', key, value);
  return continuation === 'completeAtOnce'
    ? complete(context, processor)
    : completeAndLeave(context, continuation.flows);
}

function complete(
  context: ElementContext,
  processor: ElementProcessor,
  resolvedError?: ErrorType,
): Failure | undefined {
  processor.beforeOutputMappings?.(context);
  const failure = isFlowNode(context) ? applyOutputMappings(context, resolvedError) : undefined;
  if (failure !== undefined) return failure;
  unsubscribeFromEvents(context);
  // Close any incident that the process element itself still has, such as one from suspended conditional events or an oversized
  // command.
  if (!isFlowNode(context)) resolveElementIncident(context.processing, context.key);
  return finishCompletion(context, processor);
}

function finishCompletion(context: ElementContext, processor: ElementProcessor): Failure | undefined {
  if (startNextListener(context, 'end')) return undefined;
  const departure = processor.beforeCompleted?.(context);
  if (isFailure(departure)) return departure;
  if (departure === undefined) return completeAndLeave(context, outgoingFlowsOf(context));
  if (writeCompleted(context)) departure();
  return undefined;
}

/** Writes ELEMENT_COMPLETED and takes the flows. If there are none, the path ends here and the scope may complete. */
function completeAndLeave(context: ElementContext, flows: readonly SequenceFlow[]): Failure | undefined {
  if (flows.length > 0) {
    if (writeCompleted(context)) for (const flow of flows) takeSequenceFlow(context, flow);
    return undefined;
  }
  const compensated = context.processing.state.compensationSubscriptions.ofHandler(context.key);
  if (compensated !== undefined) {
    // A completed compensation handler does not end a path of its scope, because it has no token of its own. The token waits at
    // the compensation throw event, which is notified instead.
    if (writeCompleted(context)) releaseThrowEvent(context.processing, compensated, 'COMPLETED');
    return undefined;
  }
  const scope = contextOfInstance(context, flowScopeOf(context));
  const container = context.elements.containerProcessorOf(scope.element);
  const end = container.beforePathCompletes(scope, context);
  if (isFailure(end)) return end;
  if (!writeCompleted(context)) return undefined;
  if (awaitsConditionalEventSubProcess(scope)) activateInterruptingEventSubProcess(scope);
  else container.afterPathCompleted(scope, end);
  if (context.process.hasInclusiveJoin) fireInclusiveJoins(context.processing, scope.key);
  return undefined;
}

/**
 * Writes ELEMENT_COMPLETED, and returns whether the token continues. A runtime instruction may terminate the process instance
 * here.
 */
function writeCompleted(context: ElementContext): boolean {
  recordCompletion(context);
  context.processing.event('PROCESS_INSTANCE', 'ELEMENT_COMPLETED', context.key, context.value);
  return !interruptAfter(context);
}

function outgoingFlowsOf(context: ElementContext): readonly SequenceFlow[] {
  return isFlowNode(context) ? context.element.outgoing : [];
}

function processorOf({ elements, element }: ElementContext): ElementProcessor {
  return elements.processorOf(element);
}

function raiseIfFailed(context: ElementContext, failure: Failure | undefined): void {
  if (failure !== undefined) raiseIncident(context, failure);
}
