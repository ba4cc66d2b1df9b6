/**
 * Plans the migration of a multi-instance body's input collection. The body keeps its items, even if the target process has
 * another expression for the collection (spec 30 §8.3).
 */
import { isSameExpression } from '@grevy/feel/syntax';
import type { ValueOf } from '@grevy/protocol';
import { evaluateInputCollection } from '../../behaviours/activities/loop-input.js';
import { ELEMENTS } from '../../elements/registry.js';
import { contextOf } from '../../elements/transitions.js';
import { isFailure } from '../../failure.js';
import { isActive } from '../../state/element-instance.js';
import type { MappedInstance, Migration, Violation } from './migration.js';

/**
 * Preserves the items of a running multi-instance body when the migration changes its input collection expression. Returns the
 * event that stores the items of the old expression, or undefined if none is needed.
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
  // If the source model's input collection expression fails, there are no items to preserve. The migration is allowed, because
  // the target's expression may fix the failure.
  if (isFailure(collection)) return undefined;
  return collection.event?.isTooLarge === true ? tooLarge(source.id, target.id) : collection.event;
}

/**
 * Returns the migration error for a multi-instance activity whose input collection expression would change. Normally the old
 * items are kept, but here they were too large to store (ADR 271).
 */
function tooLarge(sourceId: string, targetId: string): Violation {
  return (
    `active element with id '${sourceId}' has an input collection that is too large to be stored, and is mapped to ` +
    `an element with id '${targetId}' that has another input collection. The expression must stay the same.`
  );
}
