/** `grevy migrate`: moves running instances to another version. The engine maps the elements with equal ids. */
import {
  groupedByChange,
  groupedByVariable,
  type MigrationResult,
  type ProcessDefinition,
  type ProcessInstance,
  type SearchPage,
} from '@grevy/api';
import { commandToModify } from '@grevy/api/migration-words';
import { both, type Filter, RUNNING_INSTANCES } from '@grevy/api/search';
import { shellWord } from '@grevy/api/shell-word';
import type { RestClient } from '../../rest/rest-client.js';
import { asksOnTerminal, confirmOnTerminal } from '../../terminal/confirm.js';
import { counted } from '../../terminal/counted.js';
import { CommandFailure, UsageFailure } from '../../terminal/failure.js';
import { formatText } from '../../terminal/format-text.js';
import { isInt64 } from '../../terminal/key-argument.js';
import { printResult } from '../../terminal/output.js';
import { AcceptedConflicts } from './accepted-conflicts.js';
import { runBatchOperation, type BatchOptions } from './batch-operation.js';
import { selectInstances } from './instance-selection.js';
import { INSTANCE_COLUMNS } from './instances.js';
import { type MappingInstruction, migratedWords, selectionFor } from './migrated-selection.js';
import {
  formatDryRun,
  formatFindings,
  formatMissingVariables,
  NOUN,
  type DryRun,
  type Findings,
  type Selection,
} from './migration-report.js';
import { dryRunWithRemedies, migrateInstance, type Plan } from './migration-requests.js';
import { migrateAsChecked, refusalOf } from './strict-migration.js';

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
  /** Ids of conflicts that do not count, also with commas between them. */
  readonly accept?: readonly string[];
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

  const { contract } = options;
  const accepted = new AcceptedConflicts(idsOf(options.accept ?? []));
  let unmatchedIds: readonly string[] = [];
  let checked: DryRun | undefined;
  const results: (MigrationResult | undefined)[] = [];
  let findings: Findings | undefined;
  const check = async (rows: readonly ProcessInstance[]): Promise<DryRun> => {
    if (checked !== undefined) return checked;
    checked = await dryRunWithRemedies(rows, plan, rest, { contract, showsProgress: options.json !== true });
    unmatchedIds = accepted.unmatchedIn(checked);
    for (const id of options.json === true ? [] : unmatchedIds)
      process.stderr.write(`${formatText(`note: --accept ${id} matches no finding.`)}\n`);
    const refusal = options.strict === true ? refusalOf(checked, accepted) : undefined;
    if (options.dryRun === true || refusal !== undefined) {
      const { fingerprints: _, ...fields } = checked;
      const text = [formatDryRun(checked, destination, before), ...accepted.linesOn(checked)].join('\n');
      printResult(options, text, { ...plan, ...fields, conflicts: accepted.marked(checked), unmatchedIds });
    }
    if (refusal !== undefined) throw new CommandFailure(refusal);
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
        if (found === undefined || accepted.openIn(found).length === 0) return;
        // A worker can take a new job at once, so the report at the end would come too late.
        const readsInputs = options.recreateJob !== undefined || options.updateTask !== undefined;
        if (readsInputs && options.json !== true && !asksOnTerminal(options))
          for (const line of formatMissingVariables(found.missingVariables, before))
            process.stderr.write(`${formatText(line)}\n`);
        if (!isCertain) return;
        const question = `Migrate ${counted(rows.length, NOUN)} ${destination}`;
        await confirmOnTerminal([...formatFindings(found, before), question].join('\n'), options);
      },
      apply: async ({ processInstanceKey: key }, rows) =>
        results.push(
          options.strict === true
            ? await migrateAsChecked(key, await check(rows), { plan, rest, contract, accepted })
            : await migrateInstance(key, plan, rest),
        ),
      report: () => {
        // A strict migration checks an instance by itself if the first dry run has missed it.
        const unchecked =
          options.strict === true ? 0 : Math.max(0, results.length - (checked?.migratable ?? 0));
        findings = findingsOf(results, checked, unchecked);
        const found = Object.entries({
          ...findings,
          conflicts: accepted.marked(findings),
          unmatchedIds,
        }).filter(([, each]) => (Array.isArray(each) ? each.length : each) !== 0);
        return {
          lines: [...formatFindings(findings, after), ...accepted.linesOn(findings)],
          fields: Object.fromEntries(found),
        };
      },
    },
    options,
  );
  // Only a server that gives no fingerprints lets this happen.
  if (options.strict === true && findings !== undefined && accepted.openIn(findings).length > 0)
    throw new CommandFailure(
      'Some instances have moved on since the check, and were migrated with the conflicts above.',
    );
}

function idsOf(flags: readonly string[]): readonly string[] {
  return flags.flatMap((each) => each.split(',')).map((id) => id.trim());
}

/** Only those that are asked for, because an older server does not know all fields. */
function remediesOf({ resubscribe, recreateJob, replaceForm, updateTask }: MigrateOptions): Partial<Plan> {
  return {
    ...(resubscribe && { resubscribeElementIds: idsOf(resubscribe) }),
    ...(recreateJob && { recreateJobElementIds: idsOf(recreateJob) }),
    ...(replaceForm && { replaceFormElementIds: idsOf(replaceForm) }),
    ...(updateTask && { updateTaskElementIds: idsOf(updateTask) }),
  };
}

/**
 * The engine reports what it has really kept. The variables and models are those of the dry run.
 * @param results one for each migrated instance
 * @param unchecked how many of them the dry run has missed
 */
function findingsOf(
  results: readonly (MigrationResult | undefined)[],
  checked: DryRun | undefined,
  unchecked: number,
): Findings {
  return {
    ...groupedByChange(results.flatMap((each) => each ?? [])),
    repairCommands: results.flatMap((each) => {
      const [conflict] = each?.tokenConflicts ?? [];
      return (conflict && commandToModify(conflict, conflict.processInstanceKeys[0] ?? '')) ?? [];
    }),
    partlyComparedInstances: checked?.partlyComparedInstances ?? 0,
    instancesWithUncheckedTokens: checked?.instancesWithUncheckedTokens ?? 0,
    ...groupedByVariable([checked ?? {}, { instancesWithUncheckedVariables: unchecked }]),
    ...(checked?.missingAfterRemedies && { missingAfterRemedies: checked.missingAfterRemedies }),
  };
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
