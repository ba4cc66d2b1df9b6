/** PROCESS_INSTANCE_MIGRATION events (spec 30 §8.2). */
import type { Applier } from './applier.js';
import { messageStartsOf } from '../state/latest-versions.js';

/**
 * Replaces the element ids that an element instance refers to, such as the targets of its event triggers, with their ids in the
 * target process. A trigger whose new id is empty is dropped.
 */
export const referencesMigrated: Applier<'PROCESS_INSTANCE_MIGRATION'> = (state, key, value) => {
  const targetIds = new Map(
    value.mappingInstructions.map((each) => [each.sourceElementId, each.targetElementId]),
  );
  const renamed = (id: string) => targetIds.get(id) ?? id;

  const instance = state.instanceOf(key);
  const triggers = instance.eventScope.triggers
    .map((trigger) => ({ ...trigger, targetElementId: renamed(trigger.targetElementId) }))
    .filter(({ targetElementId }) => targetElementId !== '');
  state.elementInstances.put(key, {
    ...instance,
    interruptingElementId: renamed(instance.interruptingElementId),
    eventScope: { ...instance.eventScope, triggers },
  });

  const instructions = state.runtimeInstructions.get(key);
  if (instructions !== undefined) {
    state.runtimeInstructions.put(key, {
      ...instructions,
      afterElementIds: instructions.afterElementIds.map(renamed),
    });
  }

  const start = state.processStartTriggers.of(key);
  if (start !== undefined) {
    state.processStartTriggers.table.put(start.key, {
      processDefinitionKey: value.targetProcessDefinitionKey,
      trigger: { ...start, targetElementId: renamed(start.targetElementId) },
    });
  }
};

/**
 * Migrates the lock that an instance holds on the correlation key of its start message, so that the lock applies to the target
 * process. Buffered start messages that the source process has consumed are marked as consumed by the target process too.
 * Otherwise they could reach the instance again, or start another instance.
 */
export const startLockMigrated: Applier<'PROCESS_INSTANCE_MIGRATION'> = (state, key) => {
  const { bpmnProcessId, tenantId } = state.instanceOf(key).value;
  const { locks } = state.messageStartEventSubscriptions;
  const lock = locks.getOrThrow(key);
  locks.put(key, { ...lock, bpmnProcessId });
  const starts = [lock.bpmnProcessId, bpmnProcessId].flatMap((id) => messageStartsOf(state, id, tenantId));
  for (const { value } of starts) {
    const address = { tenantId, messageName: value.messageName, correlationKey: lock.correlationKey };
    state.messages.copyMarks(address, lock.bpmnProcessId, bpmnProcessId);
  }
};

export const executionListenerReset: Applier<'PROCESS_INSTANCE_MIGRATION'> = (state, key) => {
  const instance = state.instanceOf(key);
  state.elementInstances.put(key, { ...instance, startedListeners: instance.startedListeners - 1 });
};

export const processLeft: Applier<'PROCESS_INSTANCE_MIGRATION'> = (state, key, { formerProcesses }) => {
  state.elementInstances.put(key, { ...state.instanceOf(key), formerProcesses });
};

export const declarationsKept: Applier<'PROCESS_INSTANCE_MIGRATION'> = (state, key, { keptDeclarations }) => {
  state.elementInstances.put(key, { ...state.instanceOf(key), keptDeclarations });
};

export const inputsDropped: Applier<'PROCESS_INSTANCE_MIGRATION'> = (state, key, { droppedInputs }) => {
  for (const variable of state.localVariables(key))
    if (droppedInputs.includes(variable.name)) state.variables.delete(variable);
};
