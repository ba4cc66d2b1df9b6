/**
 * Replaces the start timers and start event subscriptions of earlier process versions with those of a new version (spec 14 §2.2).
 */
import type { Key, ProcessMetadata, ValueOf } from '@grevy/protocol';
import {
  closeStartEventSubscriptions,
  openStartEventSubscriptions,
} from '../../behaviours/events/start-event-subscriptions.js';
import {
  cancelStartTimers,
  createStartTimers,
  planStartTimers,
} from '../../behaviours/events/start-timers.js';
import type { Processing } from '../../kernel/processing.js';
import { tenantScoped } from '../../state/process-definition.js';

/** Returns the keys of the definitions that a deployment has created, leaving out duplicates of deployed versions. */
export function newDefinitionKeys(processes: readonly ProcessMetadata[]): readonly Key[] {
  return processes.flatMap(({ duplicate, processDefinitionKey }) =>
    duplicate ? [] : [processDefinitionKey],
  );
}

/**
 * Replaces the start timers of the previous version with the start timers of this version.
 * @throws StartTimerError if a timer of the new version cannot be evaluated
 */
export function replaceStartTimers(processing: Processing, processDefinitionKey: Key): void {
  const { state } = processing;
  const definition = state.processDefinitions.getOrThrow(processDefinitionKey).value;
  const previousKey = versions(processing, definition).find((key) => key !== processDefinitionKey);
  const previous = previousKey === undefined ? undefined : state.processDefinitions.get(previousKey)?.value;
  const timers = planStartTimers(
    state,
    state.processModel(processDefinitionKey),
    definition.checksum,
    previous,
  );
  if (previousKey !== undefined) cancelStartTimers(processing, previousKey);
  createStartTimers(processing, definition, timers);
}

/**
 * Moves the start event subscriptions to this process version, unless a newer version has reached this partition first (spec 12
 * §12.7.1). If the same version arrives a second time, its subscriptions are closed and opened again (spec 12 §12.12.2).
 */
export function replaceStartEventSubscriptions(processing: Processing, processDefinitionKey: Key): void {
  const { state } = processing;
  const definition = state.processDefinitions.getOrThrow(processDefinitionKey).value;
  const latest = state.latestProcess(definition.bpmnProcessId, definition.tenantId);
  if (latest?.value.processDefinitionKey !== processDefinitionKey) return;
  closeStartEventSubscriptions(processing, versions(processing, definition));
  openStartEventSubscriptions(processing, definition);
}

/**
 * Returns the keys of the two newest versions. Older versions have no open start event subscriptions, because each new version
 * closes those of its predecessor.
 */
function versions({ state }: Processing, { bpmnProcessId, tenantId }: ValueOf<'PROCESS'>): readonly Key[] {
  return state.processVersions.get(tenantScoped(tenantId, bpmnProcessId))?.keys.slice(-2) ?? [];
}
