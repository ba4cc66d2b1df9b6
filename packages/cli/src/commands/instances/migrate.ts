/** `grevy migrate`: moves running instances to another version. The engine maps the elements with equal ids. */
import {
  groupedByChange,
  groupedByReason,
  groupedByVariable,
  type KeptModel,
  type MigrationDryRun,
  type MigrationRejection,
  type MigrationResult,
  type ProcessDefinition,
  type ProcessInstance,
  type SearchPage,
} from '@grevy/api';
import { both, type Filter, RUNNING_INSTANCES } from '@grevy/api/search';
import { messageOf } from '@grevy/protocol/message-of';
import { DRY_RUN_INSTANCES_PER_REQUEST } from '../../limits.js';
import { runningServerAt } from '../../release/rest-server.js';
import type { RestClient } from '../../rest/rest-client.js';
import { CommandFailure, UsageFailure } from '../../terminal/failure.js';
import { isInt64 } from '../../terminal/key-argument.js';
import { printResult } from '../../terminal/output.js';
import { ProgressLine } from '../../terminal/progress-line.js';
import { runBatchOperation, type BatchOptions } from './batch-operation.js';
import { selectInstances } from './instance-selection.js';
import { INSTANCE_COLUMNS } from './instances.js';
import {
  formatChanges,
  formatDryRun,
  formatKeptModels,
  formatWarnings,
  NOUN,
  type DryRun,
} from './migration-report.js';

export interface MigrateOptions extends BatchOptions {
  /** `VERSION`, `PROCESS`, `PROCESS:VERSION`, or the key of a process definition. */
  readonly to?: string;
  /** Each is `SOURCE=TARGET`, or several of these with commas between them. */
  readonly map?: readonly string[];
  /** Ids of catch events in the target, also with commas between them. */
  readonly resubscribe?: readonly string[];
  /** Ids of elements in the target, also with commas between them. */
  readonly recreateJob?: readonly string[];
  /** Ids of user tasks in the target, also with commas between them. */
  readonly replaceForm?: readonly string[];
  readonly contract?: string;
}

interface Plan {
  readonly targetProcessDefinitionKey: string;
  readonly mappingInstructions: readonly {
    readonly sourceElementId: string;
    readonly targetElementId: string;
  }[];
  readonly resubscribeElementIds?: readonly string[];
  readonly recreateJobElementIds?: readonly string[];
  readonly replaceFormElementIds?: readonly string[];
}

const SEARCH = '/process-instances/search';

/**
 * Instances that run the target version already are left alone, so the command can be repeated. With `--resubscribe`,
 * `--recreate-job` or `--replace-form` they are included, because an earlier migration may have kept their subscriptions, jobs and forms.
 */
export async function migrate(
  words: readonly string[],
  rest: RestClient,
  options: MigrateOptions,
): Promise<void> {
  const mappingInstructions = (options.map ?? []).flatMap((each) => each.split(',')).map(instructionOf);
  const running = both(await selectInstances(words, rest), RUNNING_INSTANCES);
  const target = await targetOf(await sourceOf(running, rest), options.to, rest);
  const resubscribeElementIds = idsOf(options.resubscribe);
  const recreateJobElementIds = idsOf(options.recreateJob);
  const replaceFormElementIds = idsOf(options.replaceForm);
  const plan: Plan = {
    targetProcessDefinitionKey: target.processDefinitionKey,
    mappingInstructions,
    // An older server does not know these fields.
    ...(resubscribeElementIds !== undefined && { resubscribeElementIds }),
    ...(recreateJobElementIds !== undefined && { recreateJobElementIds }),
    ...(replaceFormElementIds !== undefined && { replaceFormElementIds }),
  };
  const outdated = both(running, { processDefinitionKey: { $neq: target.processDefinitionKey } });
  const results: MigrationResult[] = [];
  let keptModels: readonly KeptModel[] = [];
  const check = async (rows: readonly ProcessInstance[]): Promise<DryRun> => {
    const result = await dryRun(rows, plan, rest, new ProgressLine(options.json !== true));
    const { withContractVariables } = await import('../../release/migration-contract.js');
    return {
      ...result,
      ...(await withContractVariables(result, options.contract, rows, plan, runningServerAt(rest))),
    };
  };
  const destination = `to version ${target.version} of ${target.processDefinitionId}`;
  await runBatchOperation<ProcessInstance>(
    rest,
    {
      path: SEARCH,
      filter:
        (resubscribeElementIds ?? recreateJobElementIds ?? replaceFormElementIds) === undefined
          ? outdated
          : running,
      keyField: 'processInstanceKey',
      columns: INSTANCE_COLUMNS,
      verb: 'Migrate',
      done: 'Migrated',
      noun: NOUN,
      destination,
      isCertain: words.length === 1 && words.every(isInt64),
      apply: async ({ processInstanceKey }) => {
        const result = await migrateInstance(processInstanceKey, plan, rest);
        if (result !== undefined) results.push(result);
      },
      warnings: async (rows) => formatWarnings(await check(rows)),
      prepare: async (rows) => {
        // With --yes or a key, nobody has seen a dry run. A migration needs no permission to read the models.
        const { checkVariables } = await import('../../release/migration-contract.js');
        const found = await checkVariables(undefined, rows, plan, runningServerAt(rest)).catch(
          () => undefined,
        );
        keptModels = found?.keptModels.filter(({ misfits }) => misfits.length > 0) ?? [];
      },
      report: () => {
        const grouped = { ...groupedByChange(results), keptModels };
        return {
          lines: [...formatKeptModels(keptModels), ...formatChanges(grouped)],
          fields: Object.fromEntries(Object.entries(grouped).filter(([, changes]) => changes.length > 0)),
        };
      },
      preview: async (rows) => {
        const result = await check(rows);
        printResult(options, formatDryRun(result, destination), { ...plan, ...result });
      },
    },
    options,
  );
}

/** The server reports changed jobs only to a request that has `recreateJobElementIds`, which an older server rejects. */
async function migrateInstance(
  key: string,
  plan: Plan,
  rest: RestClient,
): Promise<MigrationResult | undefined> {
  const path = `/grevy/process-instances/${key}/migration`;
  try {
    return await rest.send('POST', path, { recreateJobElementIds: [], ...plan });
  } catch (error) {
    if (!messageOf(error).includes('recreateJobElementIds')) throw error;
    return rest.send('POST', path, plan);
  }
}

function idsOf(flags: readonly string[] | undefined): readonly string[] | undefined {
  return flags?.flatMap((each) => each.split(',')).map((id) => id.trim());
}

function instructionOf(mapping: string): Plan['mappingInstructions'][number] {
  const [sourceElementId = '', targetElementId, surplus] = mapping.split('=').map((id) => id.trim());
  if (sourceElementId !== '' && targetElementId !== undefined && surplus === undefined) {
    return { sourceElementId, targetElementId };
  }
  throw new UsageFailure(`--map takes two element ids as SOURCE=TARGET, not "${mapping}"`);
}

/**
 * One of the instances, which stands for the process and the tenant of all.
 * @throws CommandFailure if there is none, UsageFailure if they belong to several processes
 */
async function sourceOf(running: Filter, rest: RestClient): Promise<ProcessInstance> {
  const first = async (field: string, order: 'ASC' | 'DESC') => {
    const request = { filter: running, sort: [{ field, order }], page: { limit: 1 } };
    const [instance] = (await rest.send<SearchPage<ProcessInstance>>('POST', SEARCH, request)).items;
    if (instance === undefined) throw new CommandFailure('The search finds no running process instance.');
    return instance;
  };
  for (const field of ['processDefinitionId', 'tenantId'] as const) {
    const [lowest, highest] = await Promise.all([first(field, 'ASC'), first(field, 'DESC')]);
    if (lowest[field] === highest[field]) continue;
    throw new UsageFailure(
      `The search finds instances of "${lowest[field]}" and of "${highest[field]}". Migrate one process of one tenant at a time, with process:ID and tenant:ID`,
    );
  }
  return first('processInstanceKey', 'ASC');
}

/** @throws CommandFailure if there is no such version */
async function targetOf(
  source: ProcessInstance,
  to: string | undefined,
  rest: RestClient,
): Promise<ProcessDefinition> {
  const { items } = await rest.send<SearchPage<ProcessDefinition>>('POST', '/process-definitions/search', {
    filter: { ...definitionFilter(source, to ?? source.processDefinitionId), tenantId: source.tenantId },
    page: { limit: 1 },
  });
  const [target] = items;
  if (target !== undefined) return target;
  throw new CommandFailure(
    `There is no version "${to ?? 'latest'}" to migrate to. "grevy processes ${source.processDefinitionId}" lists the versions.`,
  );
}

/** A process id begins with no digit and has no colon, and a key has at least 16 digits. */
function definitionFilter(source: ProcessInstance, to: string): Filter {
  if (/^\d{16,}$/.test(to)) return { processDefinitionKey: to };
  const [, processDefinitionId = source.processDefinitionId, version] = /^(?:(.+):)?(\d+)$/.exec(to) ?? [];
  return version === undefined
    ? { processDefinitionId: to, isLatestVersion: true }
    : { processDefinitionId, version: Number(version) };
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
  };
}
