/** The requests of `grevy migrate`: the dry run of any number of instances, and the migration of one. */
import {
  groupedByChange,
  groupedByReason,
  groupedByVariable,
  type MigrationDryRun,
  type MigrationRejection,
  type MigrationResult,
  type ProcessInstance,
} from '@grevy/api';
import { REMEDY_OPTIONS } from '@grevy/api/migration-words';
import { DRY_RUN_INSTANCES_PER_REQUEST } from '../../limits.js';
import { runningServerAt } from '../../release/rest-server.js';
import type { RestClient } from '../../rest/rest-client.js';
import { ProgressLine } from '../../terminal/progress-line.js';
import type { MappingInstruction } from './migrated-selection.js';
import type { DryRun, MissingAfterRemedy } from './migration-report.js';

export interface Plan {
  readonly targetProcessDefinitionKey: string;
  readonly mappingInstructions: readonly MappingInstruction[];
  readonly resubscribeElementIds?: readonly string[];
  readonly recreateJobElementIds?: readonly string[];
  readonly replaceFormElementIds?: readonly string[];
  readonly updateTaskElementIds?: readonly string[];
  readonly acceptedConflictIds: readonly string[];
}

export interface DryRunOptions {
  readonly contract: string | undefined;
  readonly showsProgress: boolean;
}

/**
 * Runs the dry run of a migration. The result may suggest remedies, such as recreating a job, that evaluate an element's input
 * mappings again. For each such remedy, a further dry run finds the variables that those mappings would lack.
 */
export async function dryRunWithRemedies(
  rows: readonly ProcessInstance[],
  plan: Plan,
  rest: RestClient,
  options: DryRunOptions,
): Promise<DryRun> {
  const result = await dryRunWithContract(rows, plan, rest, options);
  const missingAfterRemedies: MissingAfterRemedy[] = [];
  for (const remedy of ['RECREATE_JOB', 'UPDATE_TASK'] as const) {
    const kept = result.keptProperties.filter((each) => each.remedy === remedy && each.property === 'INPUT');
    if (kept.length === 0) continue;
    const elementIds = [...new Set(kept.map(({ remedyElementId }) => remedyElementId))];
    const { field } = REMEDY_OPTIONS[remedy];
    const remedied = { ...plan, [field]: [...(plan[field] ?? []), ...elementIds] };
    const { missingVariables } = await dryRunWithContract(rows, remedied, rest, options);
    const variables = missingVariables.flatMap(({ name, count }) => {
      const added = count - (result.missingVariables.find((each) => each.name === name)?.count ?? 0);
      return added > 0 ? { name, count: added } : [];
    });
    if (variables.length > 0) missingAfterRemedies.push({ remedy, elementIds, variables });
  }
  return { ...result, ...(missingAfterRemedies.length > 0 && { missingAfterRemedies }) };
}

async function dryRunWithContract(
  rows: readonly ProcessInstance[],
  plan: Plan,
  rest: RestClient,
  options: DryRunOptions,
): Promise<DryRun> {
  const result = await dryRun(rows, plan, rest, new ProgressLine(options.showsProgress));
  const { withContractVariables } = await import('../../release/migration-contract.js');
  return {
    ...result,
    ...(await withContractVariables(result, options.contract, rows, plan, runningServerAt(rest))),
  };
}

async function dryRun(
  rows: readonly ProcessInstance[],
  plan: Plan,
  rest: RestClient,
  progress: ProgressLine,
): Promise<DryRun> {
  const rejections: MigrationRejection[] = [];
  const results: MigrationDryRun[] = [];
  let checked = 0;
  let migratable = 0;
  try {
    for (let first = 0; first < rows.length; first += DRY_RUN_INSTANCES_PER_REQUEST) {
      const keys = rows
        .slice(first, first + DRY_RUN_INSTANCES_PER_REQUEST)
        .map((row) => row.processInstanceKey);
      const request = { ...plan, filter: { processInstanceKey: { $in: keys } } };
      const part = await rest.send<MigrationDryRun>(
        'POST',
        '/grevy/process-instances/migration-dry-run',
        request,
      );
      checked += part.checked;
      migratable += part.migratable;
      rejections.push(...part.rejections);
      results.push(part);
      progress.show(`${checked} of ${rows.length} checked`);
    }
  } finally {
    progress.clear();
  }
  return {
    checked,
    migratable,
    rejections: groupedByReason(rejections),
    ...groupedByChange(results),
    ...groupedByVariable(results),
    fingerprints: new Map(
      results.flatMap(({ fingerprints }) =>
        fingerprints.map((each) => [each.processInstanceKey, each.fingerprint]),
      ),
    ),
  };
}

export function migrateInstance(
  key: string,
  plan: Plan & { readonly fingerprint?: string },
  rest: RestClient,
): Promise<MigrationResult | undefined> {
  return rest.send('POST', `/grevy/process-instances/${key}/migration`, plan);
}
