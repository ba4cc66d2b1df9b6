/** Finds the variables that instances would lack after a migration and the models that they would keep, as far as the caller may read them (ADR 135). */
import { groupedByVariable, type automaticMigration, type MigrationVariables, type Read } from '@grevy/api';
import { loadOpenFiles, type OpenFiles } from '@grevy/gateway/model-check/release/running-server';
import { inPages } from '@grevy/read-model';
import { boundModels, formModel } from '../bound-models.js';
import type { Call } from '../call.js';

type Plan = Read<typeof automaticMigration>;

/** @param keys of the instances that the engine would migrate */
export async function checkVariables(
  keys: readonly string[],
  plan: Plan,
  call: Call,
): Promise<MigrationVariables> {
  // The read model may be busy or unavailable. The engine's verdict is still of use then.
  const checked = keys.length === 0 ? [] : await checkEach(keys, plan, call).catch(() => []);
  return groupedByVariable([...checked, { instancesWithUncheckedVariables: keys.length - checked.length }]);
}

/** One result for each instance that could be checked. */
async function checkEach(
  keys: readonly string[],
  plan: Plan,
  call: Call,
): Promise<readonly Partial<MigrationVariables>[]> {
  const { gateway } = call.services;
  const readModel = await call.readModel();
  const server = {
    modelsOf: (key: string) => boundModels(key, readModel, gateway, call),
    formOf: (key: string) => formModel(key, readModel, call),
  };
  const target = await server.modelsOf(plan.targetProcessDefinitionKey);
  const openFiles: OpenFiles = new Map();
  return inPages(keys, async (processInstanceKeys) => {
    const found = await readModel.ask('instance-tokens', { processInstanceKeys }, call.access);
    const instances = found.flatMap(({ openLinks, ...instance }) =>
      openLinks ? { ...instance, openLinks } : [],
    );
    await loadOpenFiles(
      openFiles,
      instances.flatMap(({ openLinks }) => openLinks),
      target,
      server,
    );
    const results = await gateway.reader.run(
      'checkMigratedData',
      { target, plan, openFiles, instances },
      call,
    );
    return instances.flatMap(({ processInstanceKey }, index) => {
      const counted = <Entry>(entry: Entry) => ({
        ...entry,
        count: 1,
        processInstanceKeys: [processInstanceKey],
      });
      const data = results[index];
      return data
        ? { missingVariables: data.missingVariables.map(counted), keptModels: data.keptModels.map(counted) }
        : [];
    });
  });
}
