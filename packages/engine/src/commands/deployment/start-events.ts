/** The start events of a new process version take the place of those of the versions before it (spec 14 §2.2). */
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

/** The definitions that a deployment has brought, without duplicates of deployed ones. */
export function newDefinitionKeys(processes: readonly ProcessMetadata[]): readonly Key[] {
  return processes.flatMap(({ duplicate, processDefinitionKey }) =>
    duplicate ? [] : [processDefinitionKey],
  );
}

/** @throws StartTimerError when a timer of the new version cannot be evaluated */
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
 * A version that another one has overtaken on its way to this partition waits for nothing (spec 12 §12.7.1). One that is
 * distributed a second time closes its own subscriptions and opens them anew (spec 12 §12.12.2).
 */
export function replaceStartEventSubscriptions(processing: Processing, processDefinitionKey: Key): void {
  const { state } = processing;
  const definition = state.processDefinitions.getOrThrow(processDefinitionKey).value;
  const latest = state.latestProcess(definition.bpmnProcessId, definition.tenantId);
  if (latest?.value.processDefinitionKey !== processDefinitionKey) return;
  closeStartEventSubscriptions(processing, versions(processing, definition));
  openStartEventSubscriptions(processing, definition);
}

/** The newest two. Each version has closed the start events of the one before it, so no older one has any. */
function versions({ state }: Processing, { bpmnProcessId, tenantId }: ValueOf<'PROCESS'>): readonly Key[] {
  return state.processVersions.get(tenantScoped(tenantId, bpmnProcessId))?.keys.slice(-2) ?? [];
}
