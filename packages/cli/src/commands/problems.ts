/** `grevy problems`: the problems that need an operator. */
import type { ListedProblem, ProblemList } from '@grevy/api';
import { formatUnchecked, PROBLEM_WORDS } from '@grevy/api/problem-words';
import { DEFAULT_TENANT_ID } from '@grevy/protocol';
import type { RestClient } from '../rest/rest-client.js';
import { CommandFailure } from '../terminal/failure.js';
import { formatDate } from '../terminal/format-date.js';
import type { OutputOptions } from '../terminal/output.js';
import type { Column } from '../terminal/table.js';
import { printItems } from './listing.js';

const TENANT: Column<ListedProblem> = { title: 'TENANT', cell: (row) => row.tenantId };

/** @throws CommandFailure if a kind could not be checked, so that a script cannot take an incomplete list for good news */
export async function listProblems(rest: RestClient, options: OutputOptions): Promise<void> {
  const list = await rest.send<ProblemList>('GET', '/grevy/problems');
  const { items, totals, unchecked } = list;
  const columns: readonly Column<ListedProblem>[] = [
    { title: 'KIND', cell: (row) => row.kind },
    { title: 'COUNT', cell: (row) => String(row.count) },
    ...(items.some(({ tenantId }) => tenantId !== DEFAULT_TENANT_ID) ? [TENANT] : []),
    { title: 'PROCESS', cell: (row) => row.processDefinitionId },
    { title: 'AT', cell: (row) => row.jobType ?? row.elementId ?? '' },
    { title: 'SINCE', cell: (row) => formatDate(row.sinceDate) },
    // A newer server may know further kinds.
    {
      title: 'PROBLEM',
      cell: (row) => (row.kind in PROBLEM_WORDS ? PROBLEM_WORDS[row.kind].describe(row) : ''),
      canBeCut: true,
    },
  ];
  if (options.json === true || items.length > 0 || unchecked.length === 0)
    printItems(list, 'problems', columns, options);
  const total = totals.reduce((sum, { problems }) => sum + problems, 0);
  if (options.json !== true && total > items.length)
    process.stderr.write(`The largest ${items.length} of ${total} problems.\n`);
  if (unchecked.length > 0) throw new CommandFailure(formatUnchecked(list).join('\n'));
}
