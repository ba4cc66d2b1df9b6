/**
 * Searches show neither migrations nor modifications, after which the model alone no longer tells the state of an element.
 * The element instances that have ended reveal both, because they keep their states and their definitions.
 */
import type { ElementInstance } from '@grevy/api';
import { type Derivation, nameOf, type SearchedElement } from './searched-element.js';
import { keyOf } from './source-api.js';

/** A running loop keeps the way in which it reads its input collection, while an import takes that from the model (spec 30 §8.3). */
export async function reportMigratedLoop(body: SearchedElement, derivation: Derivation): Promise<void> {
  const { element, startedMs } = body;
  if (!('loop' in element)) return;
  const { earlierDefinitionKeys, latestMs } = await derivation.history.migrations();
  const mayReadDifferently = (definitionKey: string): boolean =>
    derivation.resources
      .model(keyOf(definitionKey))
      ?.elements.some((each) => 'loop' in each && each.loop.readsInputOnce !== element.loop.readsInputOnce) ??
    true;
  if (latestMs > startedMs && [...earlierDefinitionKeys].some(mayReadDifferently))
    derivation.report(
      'migrated-loop',
      `Searches do not show whether ${nameOf(body)} reads its input collection once or for each item, because it was migrated.`,
    );
}

/** An interrupting event sub-process ends its scope, unless a modification has given the scope another token. */
export async function outlivedInterruptionOf(
  { element, keyText }: SearchedElement,
  { resources, history }: Derivation,
): Promise<ElementInstance | undefined> {
  if (!('eventSubProcesses' in element) || element.eventSubProcesses.length === 0) return undefined;
  return (await history.childrenOf(keyText)).find(({ type, state, elementId, processDefinitionKey }) => {
    if (type !== 'EVENT_SUB_PROCESS' || state === 'ACTIVE') return false;
    const handler = resources.model(keyOf(processDefinitionKey))?.elementsById.get(elementId);
    return handler?.elementType !== 'EVENT_SUB_PROCESS' || handler.startEvent.interrupting;
  });
}
