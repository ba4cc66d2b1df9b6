/** The command that migrates a process instance, with the engine's mapping of equal ids. */
import type { ElementId, ProcessId } from '@grevy/client';
import type { EngineState } from '@grevy/engine';
import { keyFromText, NO_KEY } from '@grevy/protocol';
import type { LogCommand } from './log-command.js';

export interface MigrationOptions {
  /** That of the instance by default. */
  readonly processId?: ProcessId;
  /** The latest one by default. */
  readonly version?: number;
  /** The ids that have changed, as `{ source: 'target' }`. `null` leaves an element unmapped although its id is equal. */
  readonly mapping?: Readonly<Record<string, ElementId | null>>;
  /** Catch events of the target that are to wait for its message, signal, timer or condition instead of the old one. */
  readonly resubscribe?: readonly ElementId[];
  /** Elements of the target whose jobs are created anew if anything about them differs. */
  readonly recreateJobs?: readonly ElementId[];
  /** User tasks of the target whose open tasks get the target's form. */
  readonly replaceForms?: readonly ElementId[];
  /** Native user tasks of the target whose open tasks get the people, dates, headers and inputs that it has changed. */
  readonly updateTasks?: readonly ElementId[];
}

/** @throws Error if the instance has ended, or there is no such version */
export function migrationCommand(
  states: readonly EngineState[],
  instanceKey: string,
  {
    processId,
    version,
    mapping = {},
    resubscribe = [],
    recreateJobs = [],
    replaceForms = [],
    updateTasks = [],
  }: MigrationOptions,
): LogCommand<'PROCESS_INSTANCE_MIGRATION'> {
  const key = keyFromText(instanceKey) ?? NO_KEY;
  const state = states.find(({ elementInstances }) => elementInstances.has(key));
  if (state === undefined) throw new Error(`The process instance ${instanceKey} is not active.`);
  const { bpmnProcessId, tenantId } = state.instanceOf(key).value;
  const targetId = processId ?? bpmnProcessId;
  const target =
    version === undefined
      ? state.latestProcess(targetId, tenantId)
      : state.processByVersion(targetId, version, tenantId);
  if (target === undefined) {
    throw new Error(
      `${version === undefined ? 'The' : `Version ${version} of the`} process '${targetId}' is not deployed.`,
    );
  }
  const value = {
    processInstanceKey: key,
    targetProcessDefinitionKey: target.value.processDefinitionKey,
    mappingInstructions: Object.entries(mapping).map(([sourceElementId, id]) => ({
      sourceElementId,
      targetElementId: id ?? '',
    })),
    mapsEqualIds: true,
    resubscribedIds: resubscribe,
    recreatedJobIds: recreateJobs,
    replacedFormIds: replaceForms,
    updatedTaskIds: updateTasks,
  };
  return { valueType: 'PROCESS_INSTANCE_MIGRATION', intent: 'MIGRATE', key, value };
}
