/**
 * Finds the variables that instances would lack after a migration, and their open forms and called instances that would stay on
 * an old version (ADR 135). It covers only what the caller may read.
 */
import {
  countedFor,
  groupedByVariable,
  type automaticBatchMigration,
  type MigrationVariables,
  type Read,
} from '@grevy/api';
import { loadOpenFiles, type OpenFiles } from '@grevy/gateway/model-check/release/running-server';
import { FULL_ACCESS, isPermitted, unauthorizedReadReason } from '@grevy/protocol';
import { messageOf } from '@grevy/protocol/message-of';
import { type Filter, inPages, pagesOf } from '@grevy/read-model';
import { boundModels, formModel } from '../bound-models.js';
import type { Call } from '../call.js';
import { readOrRefuse, READS_DEFINITIONS } from '../permissions.js';

type Plan = Omit<Read<typeof automaticBatchMigration>, 'filter'>;

const READ_INSTANCES = 'PROCESS_DEFINITION.READ_PROCESS_INSTANCE';

/**
 * Finds the variables that the instances would lack after a migration, and the forms and called instances that would stay on an
 * old version.
 * @param keys the keys of the instances that the engine would migrate
 */
export async function checkVariables(
  keys: readonly string[],
  plan: Plan,
  call: Call,
): Promise<MigrationVariables> {
  const unchecked = (count: number, reason: string) => ({
    instancesWithUncheckedVariables: count,
    uncheckedVariableReasons: count === 0 ? [] : [reason],
  });
  try {
    const checked = keys.length === 0 ? [] : await checkEach(keys, plan, call);
    const reason = isPermitted(call.access.permissions, READ_INSTANCES)
      ? 'The history has no tokens of them.'
      : unauthorizedReadReason(READ_INSTANCES);
    return groupedByVariable([...checked, unchecked(keys.length - checked.length, reason)]);
  } catch (error) {
    // The check can fail if the read model is busy or the caller may not read the models. Report the instances as unchecked
    // instead of throwing, because the engine's own result for the migration is still useful.
    return groupedByVariable([unchecked(keys.length, messageOf(error))]);
  }
}

/** Returns one result for each instance that could be checked. */
async function checkEach(
  keys: readonly string[],
  plan: Plan,
  call: Call,
): Promise<readonly Partial<MigrationVariables>[]> {
  const { gateway } = call.services;
  // Wait until the read model has caught up with the engine. Otherwise the check could see tokens at elements that they have
  // already left.
  const readModel = await call.currentReadModel();
  const server = {
    modelsOf: async (key: string) =>
      readOrRefuse(READS_DEFINITIONS, call, (reader) => boundModels(key, readModel, gateway, reader)),
    formOf: (key: string) => formModel(key, readModel, call),
  };
  const target = await server.modelsOf(plan.targetProcessDefinitionKey);
  const openFiles: OpenFiles = new Map();
  const checkVersion = async (sourceKey: string, processInstanceKeys: readonly string[]) => {
    const instances = await readModel.ask('instance-tokens', { processInstanceKeys }, call.access);
    await loadOpenFiles(
      openFiles,
      instances.flatMap(({ openLinks }) => openLinks),
      target,
      server,
    );
    // Without the instances' own version, the check reports every missing variable, and not only those that the migration causes.
    const source = await server.modelsOf(sourceKey).catch(() => undefined);
    const results = await gateway.reader.run(
      'checkMigratedData',
      { target, plan, openFiles, source, instances },
      call,
    );
    return instances.flatMap(({ processInstanceKey }, index) => {
      const counted = countedFor(processInstanceKey);
      const data = results[index];
      return data
        ? { missingVariables: data.missingVariables.map(counted), keptModels: data.keptModels.map(counted) }
        : [];
    });
  };
  return inPages(keys, async (page) => {
    const filter: Filter = {
      kind: 'field',
      field: 'processInstanceKey',
      comparison: { operator: '$in', value: page },
    };
    const results: Partial<MigrationVariables>[] = [];
    for await (const rows of pagesOf(readModel, 'process-instances', filter, FULL_ACCESS))
      for (const [sourceKey, ofVersion] of Map.groupBy(rows, (row) => row.processDefinitionKey))
        results.push(
          ...(await checkVersion(
            sourceKey,
            ofVersion.map((row) => row.processInstanceKey),
          )),
        );
    return results;
  });
}
