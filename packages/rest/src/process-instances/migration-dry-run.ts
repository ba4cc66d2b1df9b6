/** Asks the engine for each selected instance whether it would migrate it (ADR 135). */
import {
  groupedByReason,
  type automaticBatchMigration,
  type MigrationDryRun,
  type MigrationRejection,
  type Read,
} from '@grevy/api';
import { givenKey, RejectionError } from '@grevy/gateway';
import { checkMigration } from '@grevy/gateway/commands/migrate-process-instance';
import { keyToText } from '@grevy/protocol';
import { selectItems } from '@grevy/read-model';
import type { Call } from '../call.js';
import { MAX_DRY_RUN_INSTANCES, MIGRATION_CHECKS_IN_FLIGHT } from '../limits.js';
import { checkSelection } from '../permissions.js';

type Request = Read<typeof automaticBatchMigration>;

export async function dryRunMigration(request: Request, call: Call): Promise<MigrationDryRun> {
  const selected = await selectedKeys(request, call);
  const keys = selected.slice(0, MAX_DRY_RUN_INSTANCES);
  const rejections: MigrationRejection[] = [];
  for (let first = 0; first < keys.length && !call.gone; first += MIGRATION_CHECKS_IN_FLIGHT) {
    const checks = keys
      .slice(first, first + MIGRATION_CHECKS_IN_FLIGHT)
      .map((key) => rejectionsOf(key, request, call));
    rejections.push(...(await Promise.all(checks)).flat());
  }
  return {
    checked: keys.length,
    migratable: keys.length - rejections.length,
    rejections: groupedByReason(rejections),
    isIncomplete: selected.length > keys.length,
  };
}

/** More than the limit if the filter matches more. */
async function selectedKeys({ filter }: Request, call: Call): Promise<readonly string[]> {
  checkSelection('MIGRATE_PROCESS_INSTANCE', filter, call);
  const keys: string[] = [];
  const readModel = await call.currentReadModel();
  for await (const items of selectItems(readModel, 'MIGRATE_PROCESS_INSTANCE', filter, call.access)) {
    keys.push(...items.map(({ itemKey }) => keyToText(itemKey)));
    if (keys.length > MAX_DRY_RUN_INSTANCES) break;
  }
  return keys;
}

/** None or one. */
async function rejectionsOf(
  key: string,
  request: Request,
  call: Call,
): Promise<readonly MigrationRejection[]> {
  try {
    await call.send(checkMigration, {
      processInstanceKey: givenKey(key),
      targetProcessDefinitionKey: givenKey(request.targetProcessDefinitionKey),
      mappingInstructions: request.mappingInstructions,
      mapsEqualIds: true,
    });
    return [];
  } catch (error) {
    if (!(error instanceof RejectionError)) throw error;
    return [{ reason: withoutInstance(error.reason, key), count: 1, processInstanceKeys: [key] }];
  }
}

/** The same words for all instances that are rejected for the same reason. */
function withoutInstance(reason: string, key: string): string {
  const rest = reason.replace(/^Expected to migrate process instance ('\d+' )?but /, '').replaceAll(key, '…');
  return rest.charAt(0).toUpperCase() + rest.slice(1);
}
