/** A multi-instance body keeps its input collection, whatever the expression of the target says (spec 30 §8.3). */
import { isSameExpression } from '@grevy/feel/syntax';
import type { ValueOf } from '@grevy/protocol';
import { evaluateInputCollection } from '../../behaviours/activities/loop-input.js';
import { ELEMENTS } from '../../elements/registry.js';
import { contextOf } from '../../elements/transitions.js';
import { isFailure } from '../../failure.js';
import { isActive } from '../../state/element-instance.js';
import type { MappedInstance, Migration, Violation } from './migration.js';

/**
 * Returns the event that stores the collection of a body that has so far re-evaluated it for each item; undefined if none is
 * needed.
 */
export function planInputCollection(
  { processing }: Migration,
  { instance, source, target }: MappedInstance,
): ValueOf<'MULTI_INSTANCE'> | Violation | undefined {
  if (source.elementType !== 'MULTI_INSTANCE_BODY' || target.elementType !== 'MULTI_INSTANCE_BODY')
    return undefined;
  if (
    !isActive(instance) ||
    isSameExpression(source.loop.inputCollection.text, target.loop.inputCollection.text)
  )
    return undefined;

  const stored = processing.state.inputCollections.get(instance.key);
  if (stored !== undefined) return stored.isTooLarge ? tooLarge(source.id, target.id) : undefined;
  const body = { ...contextOf(processing, ELEMENTS, instance.key, instance.value), element: source };
  const collection = evaluateInputCollection(body, { stores: true });
  // The old expression fails, so there is no collection to keep, and the target's expression may fix the failure.
  if (isFailure(collection)) return undefined;
  return collection.event?.isTooLarge === true ? tooLarge(source.id, target.id) : collection.event;
}

/** Formats the violation for a changed input collection whose items were too large to store, and so cannot be kept (ADR 271). */
function tooLarge(sourceId: string, targetId: string): Violation {
  return (
    `active element with id '${sourceId}' has an input collection that is too large to be stored, and is mapped to ` +
    `an element with id '${targetId}' that has another input collection. The expression must stay the same.`
  );
}
