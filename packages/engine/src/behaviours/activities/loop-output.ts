/**
 * Maintains the output collection of a multi-instance activity. It is a list variable of the body, with one entry for each item
 * of the input collection, in the same order (spec 11 §11.8).
 */
import type { LoopOutput, MultiInstanceBody } from '@grevy/bpmn';
import {
  documentEntries,
  documentFromEntries,
  JsonList,
  type JsonDocument,
  type JsonText,
  type Key,
} from '@grevy/protocol';
import type { ElementContext, ExecutableElement } from '../../elements/element.js';
import { Failure, isFailure } from '../../failure.js';
import type { EngineState } from '../../state/engine-state.js';
import { listOf } from '../../state/variable.js';
import { evaluate } from '../variables/expressions.js';
import { resultText } from '../variables/result-text.js';
import { mergePropagating, setListItem, setLocalVariable } from '../variables/variables.js';

/** Creates the collection with a null for every item. */
export function createOutputCollection(
  { processing, element, key, value }: ElementContext<MultiInstanceBody>,
  size: number,
): void {
  const { output } = element.loop;
  if (output !== undefined)
    setLocalVariable(processing, key, value, output.collection, JsonList.textOfNulls(size));
}

/** Stores the result of a completing inner instance at its index in the output collection. */
export function collectOutput(
  body: ElementContext<MultiInstanceBody>,
  inner: ElementContext,
): Failure | undefined {
  const { output } = body.element.loop;
  if (output === undefined) return undefined;
  const result = evaluate(body.processing, output.element, inner.key);
  if (isFailure(result)) return result;
  const text = resultText(body, result.value, 'EXTRACT_VALUE_ERROR');
  return isFailure(text) ? text : replaceOutput(body, output, inner.key, text);
}

function replaceOutput(
  { processing, key, value }: ElementContext<MultiInstanceBody>,
  { collection }: LoopOutput,
  innerKey: Key,
  result: JsonText,
): Failure | undefined {
  const fail = (problem: string) =>
    new Failure(
      'EXTRACT_VALUE_ERROR',
      `Unable to update an item in output collection '${collection}' ${problem}. ` +
        `This may happen when multiple BPMN elements write to the same variable.`,
      key,
    );
  const variable = processing.state.localVariable(key, collection);
  const list = variable && listOf(variable);
  if (variable === undefined || list === undefined) {
    return fail(`because the type of the output collection is: ${storedTypeOf(variable?.value)}`);
  }
  const { loopCounter } = processing.state.instanceOf(innerKey);
  if (loopCounter > list.size) {
    return fail(`at position ${loopCounter} because the size of the collection is: ${list.size}`);
  }
  const index = loopCounter - 1;
  if (list.at(index) !== result) setListItem(processing, value, variable, list.with(index, result), index);
  return undefined;
}

/** Returns the type of a JSON value other than a list, as Zeebe's storage format names it. */
export function storedTypeOf(text: JsonText | undefined): string {
  switch (text?.[0]) {
    case undefined:
    case 'n':
      return 'NIL';
    case 't':
    case 'f':
      return 'BOOLEAN';
    case '"':
      return 'STRING';
    case '{':
      return 'MAP';
    default:
      return /^-?\d+$/.test(text ?? '') ? 'INTEGER' : 'FLOAT';
  }
}

/** Propagates the output collection of a completing multi-instance body or ad-hoc sub-process to the enclosing scopes. */
export function propagateOutputCollection(
  { processing, key, value }: ElementContext,
  output: Pick<LoopOutput, 'collection'> | undefined,
): void {
  const text = output && processing.state.localVariable(key, output.collection)?.value;
  if (output === undefined || text === undefined) return;
  const document = documentFromEntries([[output.collection, text]]);
  mergePropagating(processing, value.flowScopeKey, value, document);
}

/**
 * Removes the output collections of enclosing loops from the variables that a called process returns. The called process got
 * copies of them when it started. Propagating those outdated copies would erase the results that other iterations have added
 * since (spec 30 §4.4).
 */
export function withoutOutputCollections(
  state: EngineState,
  callActivityKey: Key,
  result: JsonDocument,
): JsonDocument {
  const passedKeys: Key[] = [];
  let kept = result;
  for (let key: Key | undefined = callActivityKey; key !== undefined; key = state.parentScopeOf(key)) {
    const collection = protectedCollectionOf(state.modelElement(state.instanceOf(key).value));
    // Drop the returned variable that would overwrite an enclosing loop's output collection. Keep it if a scope inside the loop
    // has a local variable of that name, because the propagation then stops before it reaches the collection.
    if (collection !== undefined && passedKeys.every((passed) => !state.localVariable(passed, collection))) {
      kept = documentFromEntries(documentEntries(kept).filter(([name]) => name !== collection));
    }
    passedKeys.push(key);
  }
  return kept;
}

function protectedCollectionOf(element: ExecutableElement): string | undefined {
  if (element.elementType === 'AD_HOC_SUB_PROCESS') return element.output?.collection;
  const isProtected = element.elementType === 'MULTI_INSTANCE_BODY' && element.loop.protectsOutput;
  return isProtected ? element.loop.output?.collection : undefined;
}
