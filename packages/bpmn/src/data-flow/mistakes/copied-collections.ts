/** Finds calls in a loop that give each called instance a copy of the loop's whole collection. */
import { readExpression } from '@grevy/feel/syntax';
import type { CallActivity, ProcessElement } from '../../model/elements.js';
import type { LoopCharacteristics } from '../../model/loop-characteristics.js';
import { mappedTargetsOf, outerReadsOf } from '../../model/mapped-targets.js';
import type { DataFlow } from '../data-flow.js';
import { withFlowScopes } from '../reachability.js';
import type { Mistake } from './mistake.js';

/**
 * Finds call activities that copy a loop's whole collection. Such a model is correct, and cheap for short lists, so the finding
 * is only a note.
 */
export function* copiedCollections({ models }: DataFlow): Generator<Mistake> {
  for (const { element, file, xml } of models.elements) {
    if (element.elementType !== 'CALL_ACTIVITY' || !element.propagateAllParentVariables) continue;
    const collection = copiedCollectionOf(element);
    if (collection === undefined) continue;
    const message =
      `This call passes all variables, so each called instance stores a copy of '${collection}', and the data grows with the square of the items. ` +
      'For long lists, set propagateAllParentVariables="false", and pass the item with an input mapping.';
    yield { kind: 'copied-collection', place: { file, xml }, message };
  }
}

/**
 * Returns the name of the loop collection that a call copies. It is not copied if an input mapping of the call, or of a
 * sub-process between the call and the loop, hides it.
 */
function copiedCollectionOf(call: CallActivity): string | undefined {
  const inside: ProcessElement[] = [];
  for (const scope of withFlowScopes(call)) {
    const collection = 'loop' in scope ? longCollectionOf(scope.loop) : undefined;
    if (collection !== undefined && !inside.some((each) => hides(each, collection))) return collection;
    inside.push(scope);
  }
  return undefined;
}

/**
 * Whether a scope has an input mapping that shadows the collection's variable, so that called processes get no copy of the
 * collection. A mapping that reads the collection does not count, because its result may be just as large.
 */
function hides(scope: ProcessElement, collection: string): boolean {
  const inputMappings = 'inputMappings' in scope ? scope.inputMappings : undefined;
  const input = mappedTargetsOf(inputMappings).find(({ name }) => name === collection);
  return input !== undefined && outerReadsOf(input).every(({ path }) => path[0] !== collection);
}

/**
 * Returns the name of the variable that may hold a long list in a multi-instance loop. That is normally the input collection's
 * variable. If the input is computed and not stored in a variable, it is the output collection, which grows to the same length.
 * For a literal list, it returns undefined.
 */
function longCollectionOf({ inputCollection, output }: LoopCharacteristics): string | undefined {
  const tree = readExpression(inputCollection.text);
  if (inputCollection.kind !== 'feel' || !tree.ok || tree.node.kind === 'list') return undefined;
  const isCounted =
    tree.node.kind === 'for' &&
    tree.node.iterators.every(({ source }) => source.kind === 'count' && source.to.kind !== 'call');
  return (isCounted ? undefined : inputCollection.compiled.freeNames[0]) ?? output?.collection;
}
