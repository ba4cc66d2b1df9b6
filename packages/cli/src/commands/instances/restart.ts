/** `grevy restart`: starts ended process instances again. The server repeats no restart, so an interrupted run can be repeated. */
import type { ProcessInstance, RestartPreview, RestartResult } from '@grevy/api';
import { both } from '@grevy/api/search';
import { DEFAULT_LISTED_ROWS } from '../../limits.js';
import type { RestClient } from '../../rest/rest-client.js';
import { counted } from '../../terminal/counted.js';
import { printResult } from '../../terminal/output.js';
import { type BatchOptions, type Narrowed, runBatchOperation, sendAll } from './batch-operation.js';
import { selectInstances } from './instance-selection.js';
import { INSTANCE_COLUMNS } from './instances.js';

export interface RestartOptions extends BatchOptions {
  readonly fromBeginning?: boolean;
  readonly rerun?: readonly string[];
}

const NOUN = 'process instance';

export async function restart(
  words: readonly string[],
  rest: RestClient,
  options: RestartOptions,
): Promise<void> {
  const isKey = words.length === 1 && /^\d+$/.test(words[0] ?? '');
  const isFromBeginning = options.fromBeginning === true;
  const body = { ...(isFromBeginning && { from: 'BEGINNING' }), rerunElementIds: options.rerun ?? [] };
  const send = <Result>({ processInstanceKey }: ProcessInstance, action: string) =>
    rest.send<Result>('POST', `/grevy/process-instances/${processInstanceKey}/${action}`, body);
  const previews = new Map<string, RestartPreview>();
  const results: RestartResult[] = [];
  const shown = (rows: readonly ProcessInstance[]) =>
    rows.flatMap((row) => previews.get(row.processInstanceKey) ?? []);
  const earlier = () => [...previews.values()].filter(isRepetition);
  let leftOut: Narrowed<ProcessInstance>['leftOut'] = [];

  const selection = await selectInstances(words, rest);
  // A key that names no instance must not pass for an empty selection.
  if (isKey) await rest.send('GET', `/process-instances/${words[0]}`);
  // A completed instance would do all its work again, so a search selects one only with --from-beginning.
  const states = isFromBeginning ? ['TERMINATED', 'COMPLETED'] : ['TERMINATED'];
  const endedRoots = { state: { $in: states }, parentProcessInstanceKey: { $exists: false } };
  return runBatchOperation<ProcessInstance>(
    rest,
    {
      path: '/process-instances/search',
      filter: isKey ? selection : both(selection, endedRoots),
      keyField: 'processInstanceKey',
      columns: INSTANCE_COLUMNS,
      verb: 'Restart',
      done: 'Restarted',
      noun: NOUN,
      ...(isFromBeginning && { destination: 'from the beginning' }),
      isCertain: false,
      async concerned(found) {
        const apply = async (row: ProcessInstance) =>
          previews.set(row.processInstanceKey, await send(row, 'restart-dry-run'));
        leftOut = (await sendAll(found, apply, 'processInstanceKey', options)).failed;
        return found;
      },
      narrow(found) {
        const refused = shown(found).filter(({ refusals }) => refusals.length > 0);
        leftOut = [
          ...leftOut,
          ...refused.map((each) => ({ key: each.sourceProcessInstanceKey, message: formatRefusals(each) })),
        ];
        const rows = found.filter((row) =>
          shown([row]).some((each) => each.refusals.length === 0 && !isRepetition(each)),
        );
        return { rows, leftOut };
      },
      warnings: (rows) => Promise.resolve(formatPlans(shown(rows))),
      preview(rows, notes) {
        const summary = `This would restart ${counted(rows.length, NOUN)}${isFromBeginning ? ' from the beginning' : ''}.`;
        const lines = [summary, ...formatPlans(shown(rows)), ...formatEarlier(earlier()), ...notes];
        printResult(options, lines.join('\n'), { items: [...previews.values()], leftOut });
        return Promise.resolve();
      },
      apply: async (row) => results.push(await send(row, 'restart')),
      report: () => ({
        lines: [
          ...listed(
            results.map((each) => `  ${each.sourceProcessInstanceKey} is now ${each.processInstanceKey}`),
          ),
          ...(options.yes === true ? formatPlans(results) : []),
          ...formatEarlier(earlier()),
        ],
        fields: { items: results, restartedBefore: earlier() },
      }),
    },
    options,
  );
}

function isRepetition({ restartedAs, refusals }: RestartPreview): boolean {
  return restartedAs !== null && refusals.length === 0;
}

function formatRefusals({ refusals }: RestartPreview): string {
  const sentences = refusals.map(({ kind, elementId, message }) =>
    kind === 'PARTLY_DONE' ? `${message} Accept that with --rerun ${elementId}.` : message,
  );
  return sentences.join(' ');
}

/** Equal lines of many instances are counted. */
function formatPlans(
  plans: readonly Pick<RestartPreview, 'elementIds' | 'differences'>[],
): readonly string[] {
  const section = (title: string, lines: readonly string[]) => {
    const counts = new Map<string, number>();
    for (const line of lines) counts.set(line, (counts.get(line) ?? 0) + 1);
    const items = [...counts].map(([line, count]) => `  ${plans.length === 1 ? '' : `${count} × `}${line}`);
    return items.length === 0 ? [] : [title, ...items];
  };
  return [
    ...section(
      'Continues at:',
      plans.flatMap(({ elementIds }) => elementIds),
    ),
    ...section(
      'What differs:',
      plans.flatMap(({ differences }) => differences.map(({ message }) => message)),
    ),
  ];
}

function formatEarlier(previews: readonly RestartPreview[]): readonly string[] {
  if (previews.length === 0) return [];
  const lines = previews.map((each) => `  ${each.sourceProcessInstanceKey} is now ${each.restartedAs}`);
  return [`Already restarted: ${counted(previews.length, NOUN)}`, ...listed(lines)];
}

function listed(lines: readonly string[]): readonly string[] {
  const more = lines.length - DEFAULT_LISTED_ROWS;
  return more > 0 ? [...lines.slice(0, DEFAULT_LISTED_ROWS), `  … and ${more} more`] : lines;
}
