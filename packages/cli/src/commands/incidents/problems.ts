/** `grevy problems`: the problems that need an operator. */
import type { ListedProblem, ProblemList } from '@grevy/api';
import { formatUnchecked, isOutage, problemWordsOf } from '@grevy/api/problem-words';
import type { RestClient } from '../../rest/rest-client.js';
import { CommandFailure } from '../../terminal/failure.js';
import { formatDate } from '../../terminal/format-date.js';
import type { OutputOptions } from '../../terminal/output.js';
import type { Column } from '../../terminal/table.js';
import { printItems } from '../listing.js';
import { TENANT_COLUMN } from '../tenant-column.js';

const COLUMNS: readonly Column<ListedProblem>[] = [
  { title: 'KIND', cell: (row) => row.kind },
  { title: 'COUNT', cell: (row) => String(row.count) },
  TENANT_COLUMN,
  { title: 'PROCESS', cell: (row) => row.processDefinitionId },
  { title: 'AT', cell: (row) => row.jobType ?? row.elementId ?? '' },
  { title: 'SINCE', cell: (row) => (isOutage(row.kind) ? '' : formatDate(row.sinceDate)) },
  { title: 'PROBLEM', cell: (row) => problemWordsOf(row.kind).describe(row), canBeCut: true },
];

/**
 * Prints the server's list of problems.
 * @throws CommandFailure if a kind of problem could not be checked, so that a script does not mistake an incomplete list for a
 * healthy system
 */
export async function listProblems(rest: RestClient, options: OutputOptions): Promise<void> {
  const list = await rest.send<ProblemList>('GET', '/grevy/problems');
  const { items, totals, unchecked } = list;
  if (options.json === true || items.length > 0 || unchecked.length === 0)
    printItems(list, 'problems', COLUMNS, options);
  const total = totals.reduce((sum, { problems }) => sum + problems, 0);
  if (options.json !== true && total > items.length)
    process.stderr.write(`The largest ${items.length} of ${total} problems.\n`);
  if (unchecked.length > 0) throw new CommandFailure(formatUnchecked(list).join('\n'));
}
