/**
 * Checks the variables of a migration against the project's contract file. This happens locally, because the server does not have
 * the contract.
 */
import { groupedByVariable, type MigrationVariables, type ProcessInstance } from '@grevy/api';
import type { Contract } from '@grevy/bpmn/data-flow';
import { readContractFile } from '@grevy/gateway/model-check/contract/read-contract';
import { MigrationTarget, type TargetPlan } from '@grevy/gateway/model-check/release/migration-target';
import {
  loadOpenFiles,
  stateOf,
  type OpenFiles,
  type RunningServer,
} from '@grevy/gateway/model-check/release/running-server';
import { messageOf } from '@grevy/protocol/message-of';
import { readProjectContract } from '../check/project-contract.js';
import { DRY_RUN_INSTANCES_PER_REQUEST } from '../limits.js';
import { undefinedIfRejected } from '../rest/rest-client.js';
import { CommandFailure } from '../terminal/failure.js';

type Plan = TargetPlan & { readonly targetProcessDefinitionKey: string };

/**
 * Returns the server's result together with the findings that the contract adds.
 * @param file the contract file; defaults to the contract of the project in the current folder
 * @throws CommandFailure if the named file is not a contract
 */
export async function withContractVariables(
  found: MigrationVariables,
  file: string | undefined,
  rows: readonly ProcessInstance[],
  plan: Plan,
  server: RunningServer,
): Promise<MigrationVariables> {
  const { contract, problems } = await (file === undefined ? readProjectContract() : readContractFile(file));
  if (file !== undefined && contract === undefined)
    throw new CommandFailure(`${file}: ${problems[0]?.message ?? 'The file declares no variables.'}`);
  if (contract === undefined && problems.length === 0) return found;
  const declared =
    contract === undefined
      ? problems.map((each) => `${each.file}: ${each.message}`).join(' ')
      : await checkVariables(contract, rows, plan, server).catch(messageOf);
  // A string says why the contract could not be checked. The results of the engine's own check are still useful, so they are
  // returned with that reason.
  if (typeof declared === 'string') {
    const uncheckedVariableReasons = [...found.uncheckedVariableReasons, declared];
    return { ...found, instancesWithUncheckedVariables: rows.length, uncheckedVariableReasons };
  }
  const added = declared.missingVariables.filter(
    ({ name, count }) => !found.missingVariables.some((each) => each.name === name && each.count >= count),
  );
  const kept = found.missingVariables.filter(({ name }) => !added.some((each) => each.name === name));
  return groupedByVariable([
    { ...found, missingVariables: [...kept, ...added], keptModels: declared.keptModels },
  ]);
}

/**
 * Checks the variables of the instances against the migration's target and the contract.
 * @throws Error if the server rejects a request
 */
async function checkVariables(
  contract: Contract,
  rows: readonly ProcessInstance[],
  plan: Plan,
  server: RunningServer,
): Promise<MigrationVariables> {
  const bound = await server.modelsOf(plan.targetProcessDefinitionKey);
  const openFiles: OpenFiles = new Map();
  const target = new MigrationTarget(bound, plan, openFiles, contract);
  const results: Partial<MigrationVariables>[] = [];
  // The server returns groups of instances, and does not say which groups were started by a call activity. So the instances are
  // checked as called instances only if every selected instance has a parent.
  const isCalled = rows.every((row) => row.parentProcessInstanceKey !== null);
  for (const source of new Set(rows.map((row) => row.processDefinitionKey))) {
    const keys = rows.flatMap((row) => (row.processDefinitionKey === source ? row.processInstanceKey : []));
    const own = await server.modelsOf(source).catch(undefinedIfRejected());
    for (let first = 0; first < keys.length; first += DRY_RUN_INSTANCES_PER_REQUEST) {
      const processInstanceKeys = keys.slice(first, first + DRY_RUN_INSTANCES_PER_REQUEST);
      for (const group of await server.statesOf(source, { paths: target.paths, processInstanceKeys })) {
        const { count, processInstanceKey, openLinks } = group;
        await loadOpenFiles(openFiles, openLinks, bound, server);
        const counted = <Entry>(entry: Entry) => ({
          ...entry,
          count,
          processInstanceKeys: [processInstanceKey],
        });
        const { missingVariables, keptModels } = target.check(
          { ...stateOf(group), isCalled },
          openLinks,
          own,
        );
        results.push({
          missingVariables: missingVariables.map(counted),
          keptModels: keptModels.map(counted),
        });
      }
    }
  }
  return groupedByVariable(results);
}
