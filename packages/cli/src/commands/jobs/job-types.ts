/** `grevy job-types`: the open jobs by type. */
import type { Items, JobActivity, JobType } from '@grevy/api';
import { formatBacklog } from '@grevy/api/job-policy-words';
import { formatProblemCounts, problemsOfJobType } from '@grevy/api/job-problems';
import { formatWorkers } from '@grevy/api/worker-presence';
import { listedProblems } from '../../rest/listed-problems.js';
import type { RestClient } from '../../rest/rest-client.js';
import { formatDate } from '../../terminal/format-date.js';
import type { OutputOptions } from '../../terminal/output.js';
import type { Column } from '../../terminal/table.js';
import { printItems } from '../listing.js';

export async function listJobTypes(rest: RestClient, options: OutputOptions): Promise<void> {
  const found = await rest.send<Items<JobType>>('GET', '/grevy/job-types');
  const problems = await listedProblems(rest, options);
  const activity = await rest.send<Items<JobActivity>>('GET', '/grevy/job-activity');
  const workers = new Map(activity.items.map((each) => [each.type, formatConnectedWorkers(each)]));
  const columns: readonly Column<JobType>[] = [
    { title: 'TYPE', cell: (row) => row.type },
    { title: 'WAITING', cell: (row) => String(row.waiting) },
    { title: 'ACTIVE', cell: (row) => String(row.activated) },
    { title: 'FAILED', cell: (row) => String(row.failed) },
    { title: 'OLDEST', cell: (row) => formatDate(row.oldestWaitingDate) },
    {
      title: 'WORKERS',
      cell: (row) => (workers.get(row.type) ?? formatWorkers(row, Date.now() + rest.clockAheadMs)) || 'none',
      canBeCut: true,
    },
    { title: 'HELD BACK', cell: formatBacklog, canBeCut: true },
    {
      title: 'PROBLEM',
      cell: (row) => formatProblemCounts(problemsOfJobType(problems, row)),
      canBeCut: true,
    },
  ];
  printItems(found, 'open jobs', columns, options);
}

function formatConnectedWorkers({ workers }: JobActivity): string {
  return workers
    .flatMap(({ name, isPolling, isStreaming }) => (isPolling || isStreaming ? name || 'unnamed' : []))
    .join(', ');
}
