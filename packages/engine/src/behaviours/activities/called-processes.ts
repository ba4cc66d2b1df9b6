/** The way from a call activity to the process that it calls, and back (spec 11 §11.9). */
import { businessIdViolation, type CallActivity, withWarnings } from '@grevy/bpmn';
import { EMPTY_DOCUMENT, VALUE_TYPES, type JsonDocument, type Key, type ValueOf } from '@grevy/protocol';
import type { ElementContext } from '../../elements/element.js';
import {
  contextOfInstance,
  requestCompletion,
  requestTermination,
  valueForProcess,
} from '../../elements/transitions.js';
import { Failure, isFailure } from '../../failure.js';
import type { Processing } from '../../kernel/processing.js';
import { BATCH_RESERVE_BYTES, DEFAULT_MAX_CALL_DEPTH, MAX_TERMINATED_CALL_DEPTH } from '../../limits.js';
import { callDepthOf } from '../../state/call-depth.js';
import { canTerminate, isTerminating } from '../../state/element-instance.js';
import { localDocument, visibleVariables } from '../../state/variable-scopes.js';
import { resolveBinding } from './bindings.js';
import { terminateOrActivateBoundaryEvent } from '../events/boundary-events.js';
import { evaluateString, evaluateTo } from '../variables/expressions.js';
import { mergeLocal } from '../variables/variables.js';

export interface Call {
  readonly definition: ValueOf<'PROCESS'>;
  /** Empty for none. */
  readonly businessId: string;
}

export function evaluateCall(context: ElementContext<CallActivity>): Call | Failure {
  const definition = findCalledProcess(context);
  if (isFailure(definition)) return definition;
  const businessId = evaluateBusinessId(context);
  return isFailure(businessId) ? businessId : { definition, businessId };
}

/** Null means no id, unless a warning shows that it was not meant, as when a variable is missing (spec 36 §6). */
function evaluateBusinessId({
  processing,
  element,
  key,
  value,
}: ElementContext<CallActivity>): string | Failure {
  const expression = element.businessId;
  if (expression === undefined) return processing.state.businessIdOf(value.processInstanceKey);
  if (expression.kind === 'static') return expression.text;
  const evaluated = evaluateTo(processing, expression, key, ['STRING', 'NULL']);
  if (isFailure(evaluated)) return evaluated;
  const { value: businessId, text, warnings } = evaluated;
  const failure = (reason: string) => new Failure('EXTRACT_VALUE_ERROR', withWarnings(reason, warnings), key);
  if (typeof businessId !== 'string') {
    return warnings.length === 0
      ? ''
      : failure(`Expected the expression '${text}' to give a business id, but it gave null.`);
  }
  const violation = businessIdViolation(businessId);
  return violation === undefined
    ? businessId
    : failure(`${violation}. It is the result of the expression '${text}'.`);
}

/** The version of the process that the call activity names; it must have a none start event. */
function findCalledProcess(context: ElementContext<CallActivity>): ValueOf<'PROCESS'> | Failure {
  const { processing, element, key, value } = context;
  const processId = evaluateString(processing, element.processId, key);
  if (isFailure(processId)) return processId;
  const tooDeep = checkCallDepth(processing, value.processInstanceKey, processId);
  if (tooDeep !== undefined) return tooDeep;
  const definitionKey = resolveBinding(context, 'process', processId, element.binding);
  if (isFailure(definitionKey)) return definitionKey;
  if (processing.state.processModel(definitionKey).noneStartEvent === undefined) {
    return new Failure(
      'CALLED_ELEMENT_ERROR',
      `Expected process with BPMN process id '${processId}' to have a none start event, but not found.`,
    );
  }
  return processing.state.processDefinitions.getOrThrow(definitionKey).value;
}

/** Ends a recursion that would fill the partition (spec 30 §7.4). */
function checkCallDepth(
  { state, environment }: Processing,
  callerKey: Key,
  processId: string,
): Failure | undefined {
  const { maxCallDepth = DEFAULT_MAX_CALL_DEPTH } = environment.limits;
  if (callDepthOf(state, callerKey) <= maxCallDepth) return undefined;
  return new Failure(
    'CALLED_ELEMENT_ERROR',
    `Expected to call process with BPMN process id '${processId}', but call activities have reached the maximum ` +
      `depth of ${maxCallDepth}. If the recursion is not intended, cancel the root process instance. Otherwise, ` +
      `raise the setting zeebe.broker.experimental.engine.maxProcessDepth and resolve this incident.`,
  );
}

/** Asks for the process instance; its variables are there before its first event. */
export function startCalledProcess(
  context: ElementContext<CallActivity>,
  { definition, businessId }: Call,
): void {
  const { processing } = context;
  const key = processing.newKey();
  const value = VALUE_TYPES.PROCESS_INSTANCE.value.with(valueForProcess(definition, key, context), {
    businessId,
  });
  processing.followUp('PROCESS_INSTANCE', 'ACTIVATE_ELEMENT', key, value);
  mergeLocal(processing, key, value, variablesForCalledProcess(context));
}

function variablesForCalledProcess({ processing, element, key }: ElementContext<CallActivity>): JsonDocument {
  if (element.propagateAllParentVariables) return visibleVariables(processing.state, key);
  return passesLocalVariables(element) ? localDocument(processing.state, key) : EMPTY_DOCUMENT;
}

/** Whether the called process gets the variable of this name that the call activity sees. */
export function passesVariable(
  { processing, element, key }: ElementContext<CallActivity>,
  name: string,
): boolean {
  if (element.propagateAllParentVariables) return true;
  return passesLocalVariables(element) && processing.state.localVariable(key, name) !== undefined;
}

/** The loop variables alone are not handed over, as in 8.3. */
function passesLocalVariables({ inputMappings, listeners, flowScope }: CallActivity): boolean {
  return (
    inputMappings !== undefined ||
    listeners.start.length > 0 ||
    flowScope.elementType !== 'MULTI_INSTANCE_BODY'
  );
}

/**
 * Whether the call activity of a called process has ended before the process began: its commands stood in another batch
 * than those of the call activity. The reference lets such a process run, and nobody can cancel it.
 */
export function isAbandoned(context: ElementContext): boolean {
  const { bpmnElementType, parentElementInstanceKey } = context.value;
  return bpmnElementType === 'PROCESS' && parentElementInstanceKey > 0 && callerOf(context) === undefined;
}

/** The called process has completed: its call activity completes too, or goes on terminating. */
export function completeCallingActivity(process: ElementContext): void {
  const caller = callerOf(process);
  if (caller === undefined) return;
  const instance = process.processing.state.instanceOf(caller.key);
  if (isTerminating(instance)) {
    continueTerminatingCaller(caller);
  } else if (canTerminate(instance)) {
    requestCompletion(caller);
  }
}

/** The called process has terminated: so has its call activity, if it was the one that asked for it. */
export function continueCallingActivity(process: ElementContext): void {
  const caller = callerOf(process);
  if (caller === undefined) return;
  if (isTerminating(process.processing.state.instanceOf(caller.key))) continueTerminatingCaller(caller);
}

function continueTerminatingCaller(caller: ElementContext): void {
  const { processing, key, value } = caller;
  const { state, batch } = processing;
  const depth = ++processing.terminatedCallDepth;
  if (state.hasLostDefinition(value)) {
    // Without a model, only the termination of the whole instance can end the scopes around the call activity.
    const instance = state.instanceOf(value.processInstanceKey);
    if (isTerminating(instance)) requestTermination(processing, instance);
  } else if (depth > MAX_TERMINATED_CALL_DEPTH || (depth > 1 && !batch.hasCapacityFor(BATCH_RESERVE_BYTES))) {
    processing.followUpInNextBatch('PROCESS_INSTANCE', 'CONTINUE_TERMINATING_ELEMENT', key, value);
  } else {
    terminateOrActivateBoundaryEvent(caller);
  }
}

function callerOf(process: ElementContext): ElementContext | undefined {
  const caller = process.processing.state.elementInstances.get(process.value.parentElementInstanceKey);
  return caller === undefined ? undefined : contextOfInstance(process, caller);
}
