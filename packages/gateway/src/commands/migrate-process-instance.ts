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
  /** Elements of the target whose jobs are created anew if their type has changed. */
  readonly recreatedJobIds?: readonly string[];
  /** User tasks of the target whose open tasks get the target's form. */
  readonly replacedFormIds?: readonly string[];
}

/** Where the engine maps equal ids, the result has the events and jobs that keep what the old model said (ADR 135). */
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
      const send = (reportsChangedEvents: boolean, reportsChangedJobs: boolean) =>
        commands.sendByKey(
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
                reportsChangedEvents,
                recreatedJobIds: request.recreatedJobIds ?? [],
                reportsChangedJobs,
                replacedFormIds: request.replacedFormIds ?? [],
              }),
            unknownKey: (key) => ({
              rejectionType: 'NOT_FOUND',
              reason: `Expected to migrate process instance but no process instance found with key '${key}'`,
            }),
          },
          request.processInstanceKey,
          caller,
        );
      // Until every broker is upgraded, the instance is migrated without the reports that some cannot read.
      const sendWithoutJobs = (reportsChangedEvents: boolean) => (error: unknown) => {
        if (mapsEqualIds && error instanceof UpgradeNotFinishedError)
          return send(reportsChangedEvents, false);
        throw error;
      };
      try {
        const { value } = await send(mapsEqualIds, mapsEqualIds)
          .catch(sendWithoutJobs(true))
          .catch(sendWithoutJobs(false));
        return value;
      } catch (error) {
        throw keys.named(error);
      }
    },
  };
}
