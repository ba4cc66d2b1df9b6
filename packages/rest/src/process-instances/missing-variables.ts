/** Finds the variables that instances would lack after a migration, as far as the caller may read them (ADR 135). */
import { groupedByVariable, type automaticMigration, type MigrationVariables, type Read } from '@grevy/api';
import { inPages } from '@grevy/read-model';
import { boundModels } from '../bound-models.js';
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
  { targetProcessDefinitionKey: processDefinitionKey, mappingInstructions }: Plan,
  call: Call,
): Promise<readonly Pick<MigrationVariables, 'missingVariables'>[]> {
  const { access } = call;
  const { reader } = call.services.gateway;
  const readModel = await call.readModel();
  const target = await boundModels(processDefinitionKey, readModel, call.services.gateway, call);
  return inPages(keys, async (processInstanceKeys) => {
    const found = await readModel.ask('instance-tokens', { processInstanceKeys }, access);
    const skipped = await reader.run(
      'findSkippedWrites',
      { target, mappingInstructions, instances: found },
      call,
    );
    return found.flatMap(({ processInstanceKey }, index) => {
      const missingVariables = skipped?.[index]?.map((each) => ({
        ...each,
        count: 1,
        processInstanceKeys: [processInstanceKey],
      }));
      return missingVariables === undefined ? [] : { missingVariables };
    });
  });
}
