/** Checks the variables of a migration with the contract, which the server does not have. */
import { groupedByVariable, type MigrationVariables, type ProcessInstance } from '@grevy/api';
import type { Contract } from '@grevy/bpmn/data-flow';
import { readContract, readContractFile } from '@grevy/gateway/model-check/contract/read-contract';
import { MigrationTarget, type TargetPlan } from '@grevy/gateway/model-check/release/migration-target';
import {
  loadOpenFiles,
  stateOf,
  type OpenFiles,
  type RunningServer,
} from '@grevy/gateway/model-check/release/running-server';
import { join } from 'node:path';
import { orDefaultFolder } from '../check/default-folder.js';
import { DRY_RUN_INSTANCES_PER_REQUEST } from '../limits.js';
import { CommandFailure } from '../terminal/failure.js';

type Plan = TargetPlan & { readonly targetProcessDefinitionKey: string };

/**
 * The server's result, with what the contract adds to it.
 * @param file by default, the contract of the project in the current folder
 * @throws CommandFailure if the named file is no contract
 */
export async function withContractVariables(
  found: MigrationVariables,
  file: string | undefined,
  rows: readonly ProcessInstance[],
  plan: Plan,
  server: RunningServer,
): Promise<MigrationVariables> {
  const {
    contract,
    problems: [problem],
  } = await (file === undefined
    ? readContract((await orDefaultFolder([])).map((folder) => join(folder, '*.bpmn')))
    : readContractFile(file));
  if (file !== undefined && contract === undefined)
    throw new CommandFailure(`${file}: ${problem?.message ?? 'The file declares no variables.'}`);
  if (contract === undefined && problem === undefined) return found;
  // The engine's verdict is still of use if the caller may not read the models.
  const declared = contract && (await checkVariables(contract, rows, plan, server).catch(() => undefined));
  if (declared === undefined) return { ...found, instancesWithUncheckedVariables: rows.length };
  const added = declared.missingVariables.filter(
    ({ name, count }) => !found.missingVariables.some((each) => each.name === name && each.count >= count),
  );
  const kept = found.missingVariables.filter(({ name }) => !added.some((each) => each.name === name));
  return groupedByVariable([
    { ...found, missingVariables: [...kept, ...added], keptModels: declared.keptModels },
  ]);
}

/** Undefined for a server of 1.3. */
async function checkVariables(
  contract: Contract,
  rows: readonly ProcessInstance[],
  plan: Plan,
  server: RunningServer,
): Promise<MigrationVariables | undefined> {
  const bound = await server.modelsOf(plan.targetProcessDefinitionKey);
  const openFiles: OpenFiles = new Map();
  const target = new MigrationTarget(bound, plan, openFiles, contract);
  const results: Partial<MigrationVariables>[] = [];
  // A group of instances does not tell which of them have a caller.
  const isCalled = rows.every((row) => row.parentProcessInstanceKey !== null);
  for (const source of new Set(rows.map((row) => row.processDefinitionKey))) {
    const keys = rows.flatMap((row) => (row.processDefinitionKey === source ? row.processInstanceKey : []));
    for (let first = 0; first < keys.length; first += DRY_RUN_INSTANCES_PER_REQUEST) {
      const processInstanceKeys = keys.slice(first, first + DRY_RUN_INSTANCES_PER_REQUEST);
      for (const group of await server.statesOf(source, { paths: target.paths, processInstanceKeys })) {
        const { count, processInstanceKey, openLinks } = group;
        if (!openLinks) return undefined;
        await loadOpenFiles(openFiles, openLinks, bound, server);
        const counted = <Entry>(entry: Entry) => ({
          ...entry,
          count,
          processInstanceKeys: [processInstanceKey],
        });
        const { missingVariables, keptModels } = target.check({ ...stateOf(group), isCalled }, openLinks);
        results.push({
          missingVariables: missingVariables.map(counted),
          keptModels: keptModels.map(counted),
        });
      }
    }
  }
  return groupedByVariable(results);
}
