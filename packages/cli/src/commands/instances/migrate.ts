/** `grevy migrate`: moves running instances to another version. The engine maps the elements with equal ids. */
import {
  groupedByChange,
  groupedByReason,
  groupedByVariable,
  type MigrationDryRun,
  type MigrationRejection,
  type MigrationResult,
  type ProcessDefinition,
  type ProcessInstance,
  type SearchPage,
} from '@grevy/api';
import { REMEDY_OPTIONS } from '@grevy/api/migration-words';
import { both, type Filter, RUNNING_INSTANCES } from '@grevy/api/search';
import { shellWord } from '@grevy/api/shell-word';
import { messageOf } from '@grevy/protocol/message-of';
import { DRY_RUN_INSTANCES_PER_REQUEST } from '../../limits.js';
import { runningServerAt } from '../../release/rest-server.js';
import type { RestClient } from '../../rest/rest-client.js';
import { asksOnTerminal, confirmOnTerminal } from '../../terminal/confirm.js';
import { counted } from '../../terminal/counted.js';
import { CommandFailure, UsageFailure } from '../../terminal/failure.js';
import { formatText } from '../../terminal/format-text.js';
import { isInt64 } from '../../terminal/key-argument.js';
import { printResult } from '../../terminal/output.js';
import { ProgressLine } from '../../terminal/progress-line.js';
import { runBatchOperation, type BatchOptions } from './batch-operation.js';
import { selectInstances } from './instance-selection.js';
import { INSTANCE_COLUMNS } from './instances.js';
import { type MappingInstruction, migratedWords, selectionFor } from './migrated-selection.js';
import {
  formatDryRun,
  formatFindings,
  formatMissingVariables,
  hasConflicts,
  NOUN,
  type DryRun,
  type Findings,
  type MissingAfterRemedy,
  type Selection,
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
  readonly updateTask?: readonly string[];
  readonly contract?: string;
  /** Migrates nothing unless the dry run is free of rejections and conflicts. */
  readonly strict?: boolean;
}

interface Plan {
  readonly targetProcessDefinitionKey: string;
  readonly mappingInstructions: readonly MappingInstruction[];
  readonly resubscribeElementIds?: readonly string[];
  readonly recreateJobElementIds?: readonly string[];
  readonly replaceFormElementIds?: readonly string[];
  readonly updateTaskElementIds?: readonly string[];
}

const SEARCH = '/process-instances/search';

/**
 * Instances that run the target version already are left alone, so the command can be repeated. With the option of a remedy
 * they are included, because an earlier migration may have kept their subscriptions, jobs, tasks and forms.
 */
export async function migrate(
  words: readonly string[],
  rest: RestClient,
  options: MigrateOptions,
): Promise<void> {
  const mappingInstructions = (options.map ?? []).flatMap((each) => each.split(',')).map(instructionOf);
  const running = both(await selectInstances(words, rest), RUNNING_INSTANCES);
  const source = await sourceOf(running, rest);
  const target = await targetOf(source, options.to, rest);
  const remedies = remediesOf(options);
  const plan: Plan = {
    targetProcessDefinitionKey: target.processDefinitionKey,
    mappingInstructions,
    ...remedies,
  };
  const outdated = both(running, { processDefinitionKey: { $neq: target.processDefinitionKey } });
  const destination = `to version ${target.version} of ${target.processDefinitionId}`;
  const isCertain = words.length === 1 && words.every(isInt64);
  const before: Selection = { words: words.map(shellWord).join(' '), command: 'the command' };
  const isRepeatable =
    mappingInstructions.length === 0 &&
    source.processDefinitionId === target.processDefinitionId &&
    !words.some((word) => /version|definition/i.test(word));
  const after = isRepeatable
    ? before
    : selectionFor(isCertain ? words : migratedWords(words, target, mappingInstructions), target);

  let checked: DryRun | undefined;
  const results: (MigrationResult | undefined)[] = [];
  let findings: Findings | undefined;
  const check = async (rows: readonly ProcessInstance[]): Promise<DryRun> => {
    checked ??= await dryRunWithRemedies(rows, plan, rest, options);
    if (options.dryRun === true || (options.strict === true && !isClean(checked)))
      printResult(options, formatDryRun(checked, destination, before), { ...plan, ...checked });
    if (options.strict === true && !isClean(checked))
      throw new CommandFailure(
        'Nothing was migrated, because --strict accepts no rejection and no conflict.',
      );
    return checked;
  };
  await runBatchOperation<ProcessInstance>(
    rest,
    {
      path: SEARCH,
      filter: Object.keys(remedies).length === 0 ? outdated : running,
      keyField: 'processInstanceKey',
      columns: INSTANCE_COLUMNS,
      verb: 'Migrate',
      done: 'Migrated',
      noun: NOUN,
      destination,
      isCertain,
      preview: async (rows) => {
        await check(rows);
      },
      warnings: async (rows) => formatFindings(await check(rows), before),
      prepare: async (rows) => {
        // A failed check must not stop a script that has not asked for one. Its instances are reported as unchecked.
        const found = await check(rows).catch((error: unknown) => {
          if (options.strict === true || !(error instanceof CommandFailure)) throw error;
        });
        if (found === undefined || !hasConflicts(found)) return;
        // A worker can take a new job at once, so the report at the end would come too late.
        const readsInputs = options.recreateJob !== undefined || options.updateTask !== undefined;
        if (readsInputs && options.json !== true && !asksOnTerminal(options))
          for (const line of formatMissingVariables(found.missingVariables, before))
            process.stderr.write(`${formatText(line)}\n`);
        if (!isCertain) return;
        const question = `Migrate ${counted(rows.length, NOUN)} ${destination}`;
        await confirmOnTerminal([...formatFindings(found, before), question].join('\n'), options);
      },
      apply: async ({ processInstanceKey }) =>
        results.push(await migrateInstance(processInstanceKey, plan, rest)),
      report: () => {
        findings = findingsOf(results, checked);
        const found = Object.entries(findings).filter(
          ([, each]) => (Array.isArray(each) ? each.length : each) !== 0,
        );
        return { lines: formatFindings(findings, after), fields: Object.fromEntries(found) };
      },
    },
    options,
  );
  if (options.strict === true && findings !== undefined && hasConflicts(findings))
    throw new CommandFailure(
      'Some instances have moved on since the check, and were migrated with the conflicts above.',
    );
}

/** Only those that are asked for, because an older server does not know all fields. */
function remediesOf({ resubscribe, recreateJob, replaceForm, updateTask }: MigrateOptions): Partial<Plan> {
  const idsOf = (flags: readonly string[]) => flags.flatMap((each) => each.split(',')).map((id) => id.trim());
  return {
    ...(resubscribe && { resubscribeElementIds: idsOf(resubscribe) }),
    ...(recreateJob && { recreateJobElementIds: idsOf(recreateJob) }),
    ...(replaceForm && { replaceFormElementIds: idsOf(replaceForm) }),
    ...(updateTask && { updateTaskElementIds: idsOf(updateTask) }),
  };
}

function isClean(dryRun: DryRun): boolean {
  return dryRun.rejections.length === 0 && !hasConflicts(dryRun);
}

/**
 * The engine reports what it has really kept. The variables and models are those of the dry run.
 * @param results one for each migrated instance
 */
function findingsOf(
  results: readonly (MigrationResult | undefined)[],
  checked: DryRun | undefined,
): Findings {
  const unchecked = Math.max(0, results.length - (checked?.migratable ?? 0));
  return {
    ...groupedByChange(results.flatMap((each) => each ?? [])),
    partlyComparedInstances: checked?.partlyComparedInstances ?? 0,
    ...groupedByVariable([checked ?? {}, { instancesWithUncheckedVariables: unchecked }]),
    ...(checked?.missingAfterRemedies && { missingAfterRemedies: checked.missingAfterRemedies }),
  };
}

/** A remedy for a kept input evaluates the new input, so a second dry run finds the variables that it would miss. */
async function dryRunWithRemedies(
  rows: readonly ProcessInstance[],
  plan: Plan,
  rest: RestClient,
  options: MigrateOptions,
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
  options: MigrateOptions,
): Promise<DryRun> {
  const result = await dryRun(rows, plan, rest, new ProgressLine(options.json !== true));
  const { withContractVariables } = await import('../../release/migration-contract.js');
  return {
    ...result,
    ...(await withContractVariables(result, options.contract, rows, plan, runningServerAt(rest))),
  };
}

/** The server reports all kept properties only to a request that has `recreateJobElementIds`, which an older server rejects. */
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

function instructionOf(mapping: string): MappingInstruction {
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
  const results: Partial<MigrationDryRun>[] = [];
  let checked = 0;
  let migratable = 0;
  try {
    for (let first = 0; first < rows.length; first += DRY_RUN_INSTANCES_PER_REQUEST) {
      const keys = rows
        .slice(first, first + DRY_RUN_INSTANCES_PER_REQUEST)
        .map((row) => row.processInstanceKey);
      const request = { ...plan, filter: { processInstanceKey: { $in: keys } } };
      const part = await rest.send<
        Omit<MigrationDryRun, 'partlyComparedInstances'> & Partial<MigrationResult>
      >('POST', '/grevy/process-instances/migration-dry-run', request);
      checked += part.checked;
      migratable += part.migratable;
      rejections.push(...part.rejections);
      // A server of 1.4 compares only events and job types.
      results.push({ partlyComparedInstances: part.migratable, ...part });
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
