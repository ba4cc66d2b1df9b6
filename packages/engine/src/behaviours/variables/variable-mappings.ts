/** Input and output mappings (spec 10 §5.3): each direction is one FEEL context expression, evaluated once. */
import { type Evaluation, FeelContext, resultType, CAMUNDA_VARIABLE } from '@grevy/feel';
import {
  documentEntries,
  documentFromEntries,
  type ErrorType,
  type JsonDocument,
  type Key,
  type SecretPlace,
} from '@grevy/protocol';
import { type FlowNode, type VariableMapping, withWarnings } from '@grevy/bpmn';
import type { ElementContext } from '../../elements/element.js';
import { Failure, isFailure } from '../../failure.js';
import { ownEventTrigger } from '../../state/stored-triggers.js';
import { evaluateFeel, type EvaluationContext, evaluationContextOf } from './expressions.js';
import { withoutOutputCollections } from '../activities/loop-output.js';
import { resultText } from './result-text.js';
import { localDocument } from '../../state/variable-scopes.js';
import { MappingWithSecrets, type StoredInputs } from '../jobs/secret-places.js';
import { mergeLocal, mergePropagating } from './variables.js';

/** Evaluates the input mappings into local variables of the element instance. */
export function applyInputMappings(context: ElementContext<FlowNode>): Failure | undefined {
  const mappings = context.element.inputMappings;
  if (mappings === undefined) return undefined;
  const { processing, key, value } = context;
  const inputs = evaluateInputMappings(context, mappings, evaluationContextOf(processing, key));
  if (isFailure(inputs)) return inputs;
  mergeLocal(processing, key, value, inputs.document, inputs.places);
  return undefined;
}

export interface EvaluatedInputs {
  readonly document: JsonDocument;
  /** The locations of secrets in the inputs. It is undefined if the mappings have read no secret. */
  readonly places: readonly SecretPlace[] | undefined;
}

export function evaluateInputMappings(
  context: ElementContext,
  mappings: VariableMapping,
  variables: EvaluationContext,
  storedInputs?: StoredInputs,
): EvaluatedInputs | Failure {
  const withSecrets =
    storedInputs !== undefined || mappings.compiled.freeNames.includes(CAMUNDA_VARIABLE)
      ? new MappingWithSecrets(context, mappings, variables, storedInputs)
      : undefined;
  const document = documentOf(
    context,
    mappings,
    withSecrets?.evaluate() ?? mappings.compiled.evaluate(variables.lookup, variables.runtime),
  );
  if (isFailure(document)) return document;
  const places = withSecrets?.placesIn(document);
  return isFailure(places) ? places : { document, places };
}

/**
 * Propagates the element's result (the variables of a job, message or called process) and its output mappings to the enclosing
 * scopes, following the four cases of spec 10 §5.3.
 * @param resolvedError the error type of the resolved incident, if the completion is being retried
 */
export function applyOutputMappings(
  context: ElementContext<FlowNode>,
  resolvedError?: ErrorType,
): Failure | undefined {
  const { processing, element, key, value } = context;
  const eventVariables = resultOf(context, resolvedError);
  const mappings = element.outputMappings;
  if (mappings !== undefined) {
    if (eventVariables !== undefined) mergeLocal(processing, key, value, eventVariables);
    const document = documentOf(context, mappings, evaluateFeel(processing, mappings.compiled, key));
    if (isFailure(document)) return document;
    mergePropagating(processing, outputScope(context), value, document);
  } else if (eventVariables !== undefined) {
    mergeResult(context, eventVariables);
  } else if (propagatesLocalVariables(context)) {
    mergePropagating(processing, value.flowScopeKey, value, localDocument(processing.state, key));
  }
  return undefined;
}

/**
 * Returns the element's result variables. When the completion is retried after an incident, the result has already been copied
 * into local variables. An operator may have corrected those since, so their values take precedence.
 */
function resultOf(
  { processing: { state }, element, key }: ElementContext<FlowNode>,
  resolvedError: ErrorType | undefined,
): JsonDocument | undefined {
  const result = ownEventTrigger(state, key)?.variables;
  if (result === undefined || result === '{}') return undefined;
  if (resolvedError !== 'IO_MAPPING_ERROR' && resolvedError !== 'EXTRACT_VALUE_ERROR') return result;
  // The incident may have been raised after the output mappings had succeeded. The local variables that they wrote are then not
  // read back as the result, because their values would be mapped a second time.
  const mapped = resolvedError === 'IO_MAPPING_ERROR' ? [] : (element.outputMappings?.targets ?? []);
  const localValueOf = (name: string) =>
    mapped.some((target) => target.name === name) ? undefined : state.localVariable(key, name)?.value;
  return documentFromEntries(
    documentEntries(result).map(([name, text]) => [name, localValueOf(name) ?? text]),
  );
}

/**
 * Merges the element's result. A call activity that does not propagate child variables keeps them local, for its end listeners.
 */
function mergeResult(
  { processing, element, key, value }: ElementContext<FlowNode>,
  result: JsonDocument,
): void {
  if (element.elementType !== 'CALL_ACTIVITY') mergePropagating(processing, key, value, result);
  else if (!element.propagateAllChildVariables) mergeLocal(processing, key, value, result);
  else mergePropagating(processing, key, value, withoutOutputCollections(processing.state, key, result));
}

/**
 * Returns the scope that receives the element's outputs. A multi-instance inner instance keeps them local for its body to
 * collect.
 */
export function outputScope(context: ElementContext<FlowNode>): Key {
  const { element, key, value } = context;
  return element.flowScope.elementType === 'MULTI_INSTANCE_BODY' ? key : value.flowScopeKey;
}

/**
 * Whether the element is an event that holds its payload in local variables, and propagates them on completion (spec 10 §5.3 rule
 * 4).
 */
function propagatesLocalVariables(context: ElementContext<FlowNode>): boolean {
  const { element } = context;
  switch (element.elementType) {
    case 'START_EVENT':
      return true;
    case 'BOUNDARY_EVENT':
      return element.eventType !== 'ERROR';
    case 'INTERMEDIATE_CATCH_EVENT':
      // An event with start listeners does not propagate its local variables, because the listeners' variables must stay local.
      // Its payload is passed on separately, like a job's result.
      return element.isBehindEventBasedGateway && element.listeners.start.length === 0;
    default:
      return false;
  }
}

function documentOf(
  context: ElementContext,
  mappings: VariableMapping,
  evaluation: Evaluation,
): JsonDocument | Failure {
  if (!evaluation.ok) {
    return new Failure('IO_MAPPING_ERROR', withWarnings(evaluation.failure, evaluation.warnings));
  }
  if (!(evaluation.value instanceof FeelContext)) {
    const message = `Expected result of the expression '${mappings.text}' to be 'OBJECT', but was '${resultType(evaluation.value)}'.`;
    return new Failure('IO_MAPPING_ERROR', withWarnings(message, evaluation.warnings));
  }
  const document = resultText(context, evaluation.value, 'IO_MAPPING_ERROR');
  return isFailure(document) ? document : (document as JsonDocument);
}
