/** Moves a running process instance to another process definition, or finds out whether the engine would. */
import { type MigrationReport, NO_KEY, perResource, VALUE_TYPES } from '@grevy/protocol';
import type { Referenced, UnaryCommand } from '../command.js';
import { UpgradeNotFinishedError } from '../errors.js';
import type { GivenKey } from '../given-key.js';
import { PlaceholderKeys } from '../routing/placeholder-keys.js';

export interface MigrateProcessInstance extends Referenced {
  readonly processInstanceKey: GivenKey;
  readonly targetProcessDefinitionKey: GivenKey;
  readonly mappingInstructions: readonly {
    readonly sourceElementId: string;
    readonly targetElementId: string;
  }[];
  /** Whether the engine maps the elements without an instruction to those with the same id. */
  readonly mapsEqualIds?: boolean;
  /** Catch events of the target that are to wait for what the target says, although they are mapped. */
  readonly resubscribedIds?: readonly string[];
  /** Elements of the target whose jobs are created anew if anything about them differs. */
  readonly recreatedJobIds?: readonly string[];
  /** User tasks of the target whose open tasks get the target's form. */
  readonly replacedFormIds?: readonly string[];
  /** Native user tasks of the target whose open tasks get the properties that the target has changed. */
  readonly updatedTaskIds?: readonly string[];
  /** From a dry run. The engine rejects the migration if the instance has moved on since then. */
  readonly fingerprint?: string;
}

/** Where the engine maps equal ids, the result has the properties that are kept from the old model (ADR 135). */
type MigrationCommand = UnaryCommand<MigrateProcessInstance, MigrationReport>;

/** The newest first. Until every broker is upgraded, an instance is migrated without the reports that some cannot read. */
const REPORTS = [
  'reportsImmediateEvents',
  'reportsTokenConflicts',
  'reportsKeptProperties',
  'reportsChangedJobs',
  'reportsChangedEvents',
] as const;

export const migrateProcessInstance: MigrationCommand = migrationCommand('MIGRATE');

/** A dry run: it fails as the migration would, and changes nothing (ADR 135). */
export const checkMigration: MigrationCommand = migrationCommand('CHECK');

function migrationCommand(intent: 'MIGRATE' | 'CHECK'): MigrationCommand {
  return {
    permission: perResource('PROCESS_DEFINITION.UPDATE_PROCESS_INSTANCE'),
    execute: async (request, caller, { commands }) => {
      const keys = new PlaceholderKeys();
      const targetProcessDefinitionKey = keys.keyOf(request.targetProcessDefinitionKey);
      const { mappingInstructions, mapsEqualIds = false, resubscribedIds = [], operationReference } = request;
      const send = (reports: readonly (typeof REPORTS)[number][]): Promise<{ value: MigrationReport }> =>
        commands
          .sendByKey(
            {
              valueType: 'PROCESS_INSTANCE_MIGRATION',
              intent,
              keyOfRecord: 'entity',
              operationReference,
              valueFor: (processInstanceKey) =>
                VALUE_TYPES.PROCESS_INSTANCE_MIGRATION.value.create({
                  processInstanceKey: intent === 'CHECK' ? NO_KEY : processInstanceKey,
                  targetProcessDefinitionKey,
                  mappingInstructions,
                  mapsEqualIds,
                  resubscribedIds,
                  recreatedJobIds: request.recreatedJobIds ?? [],
                  replacedFormIds: request.replacedFormIds ?? [],
                  updatedTaskIds: request.updatedTaskIds ?? [],
                  fingerprint: request.fingerprint ?? '',
                  ...Object.fromEntries(reports.map((name) => [name, true])),
                }),
              unknownKey: (key) => ({
                rejectionType: 'NOT_FOUND',
                reason: `Expected to migrate process instance but no process instance found with key '${key}'`,
              }),
            },
            request.processInstanceKey,
            caller,
          )
          .catch((error: unknown) => {
            if (reports.length > 0 && error instanceof UpgradeNotFinishedError) return send(reports.slice(1));
            throw error;
          });
      try {
        return (await send(mapsEqualIds ? REPORTS : [])).value;
      } catch (error) {
        throw keys.named(error);
      }
    },
  };
}
