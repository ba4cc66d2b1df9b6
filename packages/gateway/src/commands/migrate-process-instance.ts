/** Migrates a running process instance to another process definition, or checks a migration in a dry run. */
import { type MigrationReport, NO_KEY, perResource, VALUE_TYPES } from '@grevy/protocol';
import type { Referenced, UnaryCommand } from '../command.js';
import type { GivenKey } from '../given-key.js';
import { PlaceholderKeys } from '../routing/placeholder-keys.js';

export interface MigrateProcessInstance extends Referenced {
  readonly processInstanceKey: GivenKey;
  readonly targetProcessDefinitionKey: GivenKey;
  readonly mappingInstructions: readonly {
    readonly sourceElementId: string;
    readonly targetElementId: string;
  }[];
  /** Whether the engine maps each element that has no instruction to the target element with the same id. */
  readonly mapsEqualIds?: boolean;
  /** The ids of mapped catch events whose subscriptions are recreated from the target definition instead of being kept. */
  readonly resubscribedIds?: readonly string[];
  /** The ids of target elements whose jobs are recreated if they differ in any way from the target's job definition. */
  readonly recreatedJobIds?: readonly string[];
  /** The ids of target user tasks whose open tasks switch to the form of the target definition. */
  readonly replacedFormIds?: readonly string[];
  /** The ids of native user tasks whose open tasks take over the properties that changed in the target definition. */
  readonly updatedTaskIds?: readonly string[];
  /**
   * The fingerprint that a dry run returned. The engine rejects the migration if the instance has advanced since that dry run.
   */
  readonly fingerprint?: string;
  /** The ids of the harmful conflicts that do not reject a migration with `mapsEqualIds`. */
  readonly acceptedConflictIds?: readonly string[];
}

/**
 * A migration or its dry run. With the option `mapsEqualIds`, the result also lists the element properties that the target model
 * changes, but that keep their old values in the migrated instance (ADR 135). That option also makes the engine reject a
 * migration for its harmful conflicts, which a dry run only reports.
 */
type MigrationCommand = UnaryCommand<MigrateProcessInstance, MigrationReport>;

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
      try {
        const { value } = await commands.sendByKey(
          {
            valueType: 'PROCESS_INSTANCE_MIGRATION',
            intent,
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
                reportsImmediateEvents: mapsEqualIds,
                reportsTokenConflicts: mapsEqualIds,
                reportsKeptProperties: mapsEqualIds,
                reportsCompensations: mapsEqualIds,
                rejectsConflicts: mapsEqualIds && intent === 'MIGRATE',
                acceptedConflictIds: request.acceptedConflictIds ?? [],
              }),
            unknownKey: (key) =>
              `Expected to migrate process instance but no process instance found with key '${key}'`,
          },
          request.processInstanceKey,
          caller,
        );
        return value;
      } catch (error) {
        throw keys.named(error);
      }
    },
  };
}
