/**
 * Resizes the output collection of a multi-instance activity after its input collection was changed, so that it has one slot for
 * each item (spec 13 §9.7).
 */
import { JSON_NULL, type JsonText } from '@grevy/protocol';
import { WHOLE } from '../links.js';
import { localValue, treeOf } from '../parsed-variables.js';
import type { ChangedLoop } from './changed-loop.js';
import type { ReachedVariable } from './reached-variables.js';

/**
 * Resizes the output collection of a multi-instance activity after a correction has changed its input collection. Returns
 * undefined if it is left as it is, for example because the correction cannot change the number of items.
 * @param own the variables of the multi-instance body that the correction affects
 */
export function resizedOutput(
  loop: ChangedLoop,
  own: readonly ReachedVariable[],
): ReachedVariable | undefined {
  const { body: scope, course } = loop;
  const { state } = scope.processing;
  const { output, isSequential } = scope.element.loop;
  if (output === undefined || !isSequential || state.inputCollections.has(scope.key) || !loop.mayMoveRows)
    return undefined;
  const name = output.collection;
  const previous = localValue(scope, name);
  const given = own.find((each) => each.name === name);
  const list = treeOf(scope.processing, given === undefined ? previous : given.value);
  if (list?.isList !== true) return undefined;
  const results = Array.from(list.children.values(), ({ text }) => text);
  // The output collection is never shortened so far that it loses a finished item's result, or the slot of the running item.
  const length = Math.max(
    course.items.length,
    state.instanceOf(scope.key).loopCounter,
    results.findLastIndex((text) => text !== JSON_NULL) + 1,
  );
  const value = `[${Array.from({ length }, (_, index) => results[index] ?? JSON_NULL).join()}]` as JsonText;
  return { scope, name, previous, value, parts: [WHOLE], isRepeated: false };
}
