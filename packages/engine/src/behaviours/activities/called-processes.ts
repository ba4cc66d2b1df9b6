/** Starts the process that a call activity calls, and continues the call activity when that process ends (spec 11 §11.9). */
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
  /** The business id of the called instance, or an empty string if it has none. */
  readonly businessId: string;
}

export function evaluateCall(context: ElementContext<CallActivity>): Call | Failure {
  const definition = findCalledProcess(context);
  if (isFailure(definition)) return definition;
  const businessId = evaluateBusinessId(context);
  return isFailure(businessId) ? businessId : { definition, businessId };
}

/**
 * Evaluates the business id of the called instance. A null result means no id, unless the evaluation also gave a warning, for
 * example about a missing variable (spec 36 §6).
 */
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

/** Returns the process version that the call activity names, or a failure, for example if it has no none start event. */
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

/** Returns a failure at the maximum call depth, so that a recursion cannot fill the partition (spec 30 §7.4). */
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

/** Writes the command that activates the called process, and sets its variables before that command is processed. */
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

/** Whether the call activity passes the variable with this name to the called process. */
export function passesVariable(
  { processing, element, key }: ElementContext<CallActivity>,
  name: string,
): boolean {
  if (element.propagateAllParentVariables) return true;
  return passesLocalVariables(element) && processing.state.localVariable(key, name) !== undefined;
}

/**
 * Whether the call activity passes its local variables to the called process. As in Zeebe 8.3, it does not if its only local
 * variables are those of a multi-instance loop, such as the input element.
 */
function passesLocalVariables({ inputMappings, listeners, flowScope }: CallActivity): boolean {
  return (
    inputMappings !== undefined ||
    listeners.start.length > 0 ||
    flowScope.elementType !== 'MULTI_INSTANCE_BODY'
  );
}

/**
 * Whether this is a called process whose call activity ended before the process began. That can happen if their commands were in
 * different batches. Zeebe lets such a process run, although nobody can cancel it.
 */
export function isAbandoned(context: ElementContext): boolean {
  const { bpmnElementType, parentElementInstanceKey } = context.value;
  return bpmnElementType === 'PROCESS' && parentElementInstanceKey > 0 && callerOf(context) === undefined;
}

/** Completes the call activity of a completed process. If the call activity is terminating, its termination continues. */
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

/** Continues the termination of the call activity, if it is terminating, after its called process has terminated. */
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
    // The process definition of the call activity is missing from the state, so the enclosing scopes cannot be terminated one by
    // one. Continue by terminating the call activity's whole process instance instead.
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
