/** The commands that migrate a process instance or check its migration, with the engine's mapping of equal ids. */
import { resultOfReport } from '@grevy/api';
import { conflictsOf } from '@grevy/api/migration-conflicts';
import type { ElementId, ProcessId } from '@grevy/client';
import type { EngineState } from '@grevy/engine';
import { type AnyRecord, keyFromText, keyToText, NO_KEY } from '@grevy/protocol';
import type { LogCommand } from './log-command.js';

export interface MigrationOptions {
  /** The target process. The default is the instance's own process. */
  readonly processId?: ProcessId;
  /** The target version. The default is the latest version. */
  readonly version?: number;
  /**
   * Maps the ids of source elements to their new ids in the target process. Elements with the same id in both processes are
   * mapped automatically, unless their value here is `null`.
   */
  readonly mapping?: Readonly<Record<string, ElementId | null>>;
  /**
   * The catch events, by their ids in the target process, that should drop their old subscription. They subscribe to the message,
   * signal, timer or condition of the target process instead.
   */
  readonly resubscribe?: readonly ElementId[];
  /** Elements of the target whose jobs are created anew if anything about them differs. */
  readonly recreateJobs?: readonly ElementId[];
  /** User tasks of the target whose open tasks get the target's form. */
  readonly replaceForms?: readonly ElementId[];
  /** Native user tasks of the target whose open tasks should take over the changed assignments, dates, headers and inputs. */
  readonly updateTasks?: readonly ElementId[];
}

/** A conflict for which `grevy migrate --strict` would reject the migration. */
export interface MigrationConflict {
  /** The conflict's id as `--accept` takes it, such as `stuck-join:join:parking`. */
  readonly id: string;
  readonly message: string;
}

export function dryRunOf(
  migration: LogCommand<'PROCESS_INSTANCE_MIGRATION'>,
): LogCommand<'PROCESS_INSTANCE_MIGRATION'> {
  const reports = { reportsKeptProperties: true, reportsTokenConflicts: true, reportsCompensations: true };
  return {
    ...migration,
    intent: 'CHECK',
    value: { ...migration.value, processInstanceKey: NO_KEY, ...reports },
  };
}

/**
 * Returns the conflicts that a migration's dry run has reported.
 * @param records the records since the dry run's command was written
 */
export function conflictsIn(
  records: readonly AnyRecord[],
  instanceKey: string,
): readonly MigrationConflict[] {
  for (const { valueType, intent, key, value } of records)
    if (valueType === 'PROCESS_INSTANCE_MIGRATION' && intent === 'CHECKED' && keyToText(key) === instanceKey)
      return conflictsOf(resultOfReport(instanceKey, value)).map(({ id, message }) => ({ id, message }));
  throw new Error(
    `The migration of the process instance ${instanceKey} was not checked. Is its partition paused?`,
  );
}

/**
 * Builds the command that migrates a process instance.
 * @throws Error if the instance has ended, or the target version does not exist
 */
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
