/** The local variables that the engine derives from the model: an agent's tools, and output collections (spec 30 §8.2). */
import { JsonList } from '@grevy/protocol';
import { describeElements, ELEMENTS_VARIABLE } from '../../behaviours/activities/ad-hoc-variables.js';
import { setLocalVariable } from '../../behaviours/variables/variables.js';
import type { ElementContext, ExecutableElement } from '../../elements/element.js';
import { isActive } from '../../state/element-instance.js';
import type { MappedInstance } from './migration.js';

/**
 * Updates the local variables that the engine derives from the model.
 * @param context the element instance after its migration
 */
export function migrateModelVariables(context: ElementContext, mapped: MappedInstance): void {
  const { processing, element, key } = context;
  if (
    element.elementType === 'AD_HOC_SUB_PROCESS' &&
    processing.state.localVariable(key, ELEMENTS_VARIABLE) !== undefined
  )
    describeElements({ ...context, element });
  migrateOutputCollection(context, mapped);
}

/**
 * Creates the target's output collection. A renamed collection keeps the results so far; a new collection starts without results.
 */
function migrateOutputCollection(
  { processing, key, value }: ElementContext,
  { instance, source, target }: MappedInstance,
): void {
  const local = (name: string | undefined) =>
    name === undefined ? undefined : processing.state.localVariable(key, name);
  const name = outputCollectionOf(target);
  if (name === undefined || local(name) !== undefined) return;
  const results = local(outputCollectionOf(source))?.value;
  // There are no results to carry over, and the element is still activating. Its activation will create the output collection.
  if (results === undefined && !isActive(instance)) return;
  const size = target.elementType === 'MULTI_INSTANCE_BODY' ? instance.loopCardinality : 0;
  setLocalVariable(processing, key, value, name, results ?? JsonList.textOfNulls(size));
}

function outputCollectionOf(element: ExecutableElement): string | undefined {
  if (element.elementType === 'AD_HOC_SUB_PROCESS') return element.output?.collection;
  return element.elementType === 'MULTI_INSTANCE_BODY' ? element.loop.output?.collection : undefined;
}
