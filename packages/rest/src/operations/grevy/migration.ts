/**
 * Grevy's own REST operations for migrations. They map elements with equal ids automatically, so only the other elements need
 * mapping instructions.
 */
import {
  automaticBatchMigration,
  automaticMigration,
  batchMigrationResult,
  migrationDryRun,
  migrationResult,
} from '@grevy/api';
import { migrateProcessInstance } from '@grevy/gateway/commands/migrate-process-instance';
import { perResource } from '@grevy/protocol';
import { permissionToCreate } from '@grevy/gateway/commands/create-batch-operation';
import { startBatchOperation } from '../../batch-operation-requests.js';
import { jsonBody } from '../../http/request-body.js';
import { operation } from '../../operation.js';
import { invalidArgument } from '../../problem.js';
import {
  dryRunMigration,
  migrationRequestOf,
  migrationResultOf,
  sampleChanges,
} from '../../process-instances/migration-dry-run.js';
import { ok } from '../../response.js';
import { migrationOf } from '../process-instance-batches.js';

export const MIGRATION_OPERATIONS = [
  operation({
    method: 'POST',
    path: '/grevy/process-instances/{processInstanceKey}/migration',
    summary:
      'Migrate a running process instance, and map the elements with equal ids; 204 unless there is a finding',
    writes: true,
    permission: migrateProcessInstance.permission,
    body: jsonBody(automaticMigration),
    response: ok(migrationResult),
    handle: async ({ path, body }, call) => {
      // A dry run's fingerprint makes the engine refuse an instance that has changed since then. The engine would treat an empty
      // fingerprint as absent and silently skip that check, so reject it here.
      if (body.fingerprint === '')
        throw invalidArgument('The fingerprint is empty. Send that of a dry run, or leave it out.');
      const changes = await call.send(migrateProcessInstance, {
        ...migrationRequestOf(path.processInstanceKey, body),
        fingerprint: body.fingerprint ?? '',
      });
      const result = migrationResultOf(path.processInstanceKey, changes, call);
      return Object.values(result).some((findings) => findings.length > 0) ? result : undefined;
    },
  }),
  operation({
    method: 'POST',
    path: '/grevy/process-instances/migration',
    summary: 'Migrate all instances that match a filter, and map the elements with equal ids',
    writes: true,
    permission: permissionToCreate('MIGRATE_PROCESS_INSTANCE'),
    body: jsonBody(automaticBatchMigration),
    response: ok(batchMigrationResult),
    handle: async ({ body }, call) => {
      const plan = {
        ...migrationOf(body),
        mapsEqualIds: true,
        resubscribedIds: body.resubscribeElementIds,
        recreatedJobIds: body.recreateJobElementIds,
        replacedFormIds: body.replaceFormElementIds,
        updatedTaskIds: body.updateTaskElementIds,
        rejectsConflicts: true,
        acceptedConflictIds: body.acceptedConflictIds,
      };
      const changes = await sampleChanges(body, call);
      return { ...(await startBatchOperation(call, plan, body)), ...changes };
    },
  }),
  operation({
    method: 'POST',
    path: '/grevy/process-instances/migration-dry-run',
    summary: 'Say how many instances that match a filter would be migrated, and why the others would not',
    // The dry run counts as a write although it changes no instance, because it appends commands to the log and evaluates
    // expressions with unmasked variables.
    writes: true,
    permission: perResource('PROCESS_DEFINITION.UPDATE_PROCESS_INSTANCE'),
    body: jsonBody(automaticBatchMigration),
    response: ok(migrationDryRun),
    handle: ({ body }, call) => dryRunMigration(body, call),
  }),
];
