/**
 * Detects whether an instance was migrated or modified, in which case its state cannot be derived from the model alone. Searches
 * do not report these operations. They are inferred from the ended element instances, which keep their final state and their
 * process definition.
 */
import type { ElementInstance } from '@grevy/api';
import type { CatchEvent, FlowNode } from '@grevy/bpmn';
import { type Derivation, nameOf, type SearchedElement } from './searched-element.js';
import { keyOf } from './source-api.js';

/**
 * Returns whether the instance may have been migrated after `sinceMs`, from a process definition with an element that satisfies
 * `matches`. The history names an earlier definition only if an element ended before the migration. If it names none, any other
 * definition of the tenant may be the origin.
 */
export async function mayBeMigrated(
  { value }: SearchedElement,
  sinceMs: number,
  matches: (element: FlowNode) => boolean,
  { history, resources }: Derivation,
): Promise<boolean> {
  const { earlierDefinitionKeys, latestMs } = await history.migrations();
  if (latestMs <= sinceMs) return false;
  const origins =
    earlierDefinitionKeys.size > 0
      ? [...earlierDefinitionKeys].map(keyOf)
      : [...resources.data.entries.keys()].filter(
          (key) =>
            key !== value.processDefinitionKey && resources.definition(key)?.tenantId === value.tenantId,
        );
  return origins.some(
    (key) => resources.model(key)?.elements.some((each) => 'incoming' in each && matches(each)) ?? true,
  );
}

/**
 * Reports a multi-instance activity that may have been migrated. A migrated activity still reads its input collection as its old
 * model said, either once or for each item. The import can only follow the current model (spec 30 §8.3).
 */
export async function reportMigratedLoop(body: SearchedElement, derivation: Derivation): Promise<void> {
  const { element, startedMs } = body;
  if (!('loop' in element)) return;
  const mayReadDifferently = await mayBeMigrated(
    body,
    startedMs,
    (other) => 'loop' in other && other.loop.readsInputOnce !== element.loop.readsInputOnce,
    derivation,
  );
  if (mayReadDifferently)
    derivation.report(
      'migrated-loop',
      `Searches do not show whether ${nameOf(body)} reads its input collection once or for each item, because it may have been migrated.`,
    );
}

/**
 * Reports a catch event whose instance may have been migrated. After a migration, the event still waits for its old signal name,
 * condition or due date. The import can only take these from the current model, so they may be wrong.
 */
export async function reportMigratedEvent(
  owner: SearchedElement,
  event: CatchEvent,
  derivation: Derivation,
): Promise<void> {
  const awaitsOther = (other: FlowNode): boolean =>
    other.elementType === event.elementType &&
    other.eventType === event.eventType &&
    triggerOf(other) !== triggerOf(event);
  if (await mayBeMigrated(owner, owner.startedMs, awaitsOther, derivation))
    derivation.report(
      'migrated-event',
      `Searches do not show whether '${event.id}' of ${nameOf(owner)} has kept an earlier definition in a migration. It waits for '${triggerOf(event)}'.`,
    );
}

function triggerOf(element: FlowNode): string | undefined {
  const event = 'event' in element ? element.event : undefined;
  if (event?.type === 'SIGNAL') return event.name.text;
  if (event?.type === 'CONDITIONAL') return event.condition.text;
  return event?.type === 'TIMER' ? event.timer.expression.text : undefined;
}

/**
 * Finds an ended interrupting event sub-process in a scope that is still active. That happens only if a modification has given
 * the scope another token.
 */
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
