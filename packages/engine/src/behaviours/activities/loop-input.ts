/** The input collection of a multi-instance activity, and the loop variables of its inner instances (spec 11 §11.8). */
import type { MultiInstanceBody } from '@grevy/bpmn';
import { type FeelValue, metered } from '@grevy/feel';
import { JSON_NULL, type JsonText, type Key, VALUE_TYPES, type ValueOf } from '@grevy/protocol';
import type { ElementContext } from '../../elements/element.js';
import { Failure, isFailure } from '../../failure.js';
import { MAX_INPUT_COLLECTION_SHARE } from '../../limits.js';
import { evaluateList, type ListResult } from '../variables/expressions.js';
import { resultText } from '../variables/result-text.js';
import { setLocalVariable } from '../variables/variables.js';

export const LOOP_COUNTER = 'loopCounter';

/** The maximum number of UTF-8 bytes for one UTF-16 code unit. */
const MAX_BYTES_PER_CHARACTER = 3;

/** The evaluated input collection of a multi-instance body. */
export interface InputCollection {
  readonly length: number;
  /**
   * The value of the log event that stores the collection, or undefined if it is not to be stored. By default, it is stored if
   * the model evaluates the collection just once (spec 30 §14).
   */
  readonly event: ValueOf<'MULTI_INSTANCE'> | undefined;
}

export function evaluateInputCollection(
  body: ElementContext<MultiInstanceBody>,
  { stores } = { stores: body.element.loop.readsInputOnce },
): InputCollection | Failure {
  const { processing, element, key } = body;
  const list = evaluateList(processing, element.loop.inputCollection, key);
  if (isFailure(list)) return list;
  const { length } = list.items;
  if (!stores) return { length, event: undefined };
  // All items are serialized under one call of `metered`, so that the memory limit of a single expression evaluation applies to
  // them together.
  return metered(processing.expressionBudget, () => storedCollection(body, list));
}

function storedCollection(
  body: ElementContext<MultiInstanceBody>,
  list: ListResult,
): InputCollection | Failure {
  const { processing, value } = body;
  const { length } = list.items;
  const { processInstanceKey, tenantId } = value;
  const empty = VALUE_TYPES.MULTI_INSTANCE.value.create({ processInstanceKey, tenantId });
  const inputCollection: JsonText[] = [];
  let freeBytes = processing.environment.limits.maxBatchBytes * MAX_INPUT_COLLECTION_SHARE;
  for (const item of list.items) {
    const text = itemText(body, item);
    if (isFailure(text)) return text;
    inputCollection.push(text);
    freeBytes -= (text.length + 1) * MAX_BYTES_PER_CHARACTER;
    if (freeBytes < 0 && list.sourceVariables !== undefined) {
      const sourceVariables = [...list.sourceVariables.keys()];
      return { length, event: { ...empty, isTooLarge: true, sourceVariables } };
    }
  }
  return { length, event: { ...empty, inputCollection } };
}

interface Items {
  readonly length: number;
  textAt(index: number): JsonText | Failure;
}

/**
 * Returns the stored items of a multi-instance body, or evaluates its input collection if none are stored. It does not consult
 * the model on whether items are stored, because a migration may have changed the model since the body was activated.
 */
export function itemsOf(body: ElementContext<MultiInstanceBody>, scopeKey: Key): Items | Failure {
  const { processing, element, key } = body;
  const stored = processing.state.inputCollections.get(key);
  if (stored?.isTooLarge === false) {
    // The cast is safe, because the stored items were serialized as JSON.
    return { length: stored.items.length, textAt: (index) => stored.items[index] as JsonText };
  }
  const storedVariable =
    stored && ((name: string) => stored.sourceVariables.find((kept) => kept.name === name));
  const list = evaluateList(processing, element.loop.inputCollection, scopeKey, storedVariable);
  if (isFailure(list)) return list;
  return { length: list.items.length, textAt: (index) => itemText(body, list.items[index] ?? null) };
}

function itemText(body: ElementContext, item: FeelValue): JsonText | Failure {
  return resultText(body, item, 'EXTRACT_VALUE_ERROR');
}

/** Sets the loop variables of an inner instance: the input element, the output element and `loopCounter`. */
export function setLoopVariables(
  context: ElementContext<MultiInstanceBody>,
  inner: ElementContext,
): Failure | undefined {
  const { processing, element: body } = context;
  const collection = itemsOf(context, inner.key);
  if (isFailure(collection)) return collection;
  const { loopCounter } = processing.state.instanceOf(inner.key);
  if (loopCounter < 1 || loopCounter > collection.length) {
    return new Failure(
      'EXTRACT_VALUE_ERROR',
      `Expected to read item at index ${loopCounter - 1} of the multiInstanceBody input collection ` +
        `but it contains only ${collection.length} elements. ` +
        `The input collection might be modified while iterating over it.`,
    );
  }
  const { inputElement, output } = body.loop;
  const set = (name: string, value: JsonText) =>
    setLocalVariable(processing, inner.key, inner.value, name, value);
  if (inputElement !== undefined) {
    const text = collection.textAt(loopCounter - 1);
    if (isFailure(text)) return text;
    set(inputElement, text);
  }
  const outputVariable = output?.elementVariable;
  if (outputVariable !== undefined && outputVariable !== inputElement && outputVariable !== LOOP_COUNTER) {
    set(outputVariable, JSON_NULL);
  }
  set(LOOP_COUNTER, String(loopCounter) as JsonText);
  return undefined;
}
