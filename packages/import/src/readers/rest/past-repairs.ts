/**
 * Searches show neither migrations nor modifications, after which the model alone no longer tells the state of an element.
 * The element instances that have ended reveal both, because they keep their states and their definitions.
 */
import type { ElementInstance } from '@grevy/api';
import { type Derivation, nameOf, type SearchedElement } from './searched-element.js';
import { keyOf } from './source-api.js';

/** The element instances that have ended before a migration of the process instance. */
export async function endedInEarlierModels(
  { value }: SearchedElement,
  { history }: Derivation,
): Promise<readonly ElementInstance[]> {
  const elements = await history.elements();
  return elements.filter((row) => keyOf(row.processDefinitionKey) !== value.processDefinitionKey);
}

/** An element that has ended in the present model before the given time shows that the migration was earlier. */
export async function mayBeMigratedSince(
  timeMs: number,
  searched: SearchedElement,
  derivation: Derivation,
): Promise<boolean> {
  const earlier = new Set(await endedInEarlierModels(searched, derivation));
  const isProof = (row: ElementInstance): boolean =>
    !earlier.has(row) && Date.parse(row.endDate ?? '') <= timeMs;
  return earlier.size > 0 && !(await derivation.history.elements()).some(isProof);
}

/** A running loop keeps the way in which it reads its input collection, while an import takes that from the model (spec 30 §8.3). */
export async function reportMigratedLoop(body: SearchedElement, derivation: Derivation): Promise<void> {
  const { element, startedMs } = body;
  if (!('loop' in element) || !(await mayBeMigratedSince(startedMs, body, derivation))) return;
  const earlier = await endedInEarlierModels(body, derivation);
  const mayReadDifferently = (definitionKey: string): boolean =>
    derivation.resources
      .model(keyOf(definitionKey))
      ?.elements.some((each) => 'loop' in each && each.loop.readsInputOnce !== element.loop.readsInputOnce) ??
    true;
  if ([...new Set(earlier.map((row) => row.processDefinitionKey))].some(mayReadDifferently))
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
