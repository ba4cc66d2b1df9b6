/** The page of job types: their problems, recent activity, open jobs, workers and policies. */
import type { Items, JobActivity, JobPolicy, JobType, ListedProblem } from '@grevy/api';
import { CONNECTOR_NAMES } from '@grevy/api/connector-types';
import { problemsOfJobType } from '@grevy/api/job-problems';
import { formatUnchecked } from '@grevy/api/problem-words';
import { containsWords } from '@grevy/api/search';
import { useEffect, useState } from 'preact/hooks';
import { counted } from '../format/numbers.js';
import { formatRejection } from '../format/rejections.js';
import { ListTable } from '../parts/list-table.js';
import { LoadingOf } from '../parts/loading.js';
import { openDialog } from '../parts/stage.js';
import { WriteButton } from '../parts/write-button.js';
import { get } from '../server/request.js';
import { usePolledQuery } from '../server/use-polled-query.js';
import { useProblems } from '../server/use-problems.js';
import { never } from '../server/use-query.js';
import { NEEDS } from '../sign-in/needs.js';
import { JobTypeRow } from './job-type-row.js';
import { EditPolicy } from './policy-dialogs.js';
import { useJobPolicies } from './policy-requests.js';
import { useProposedTenant } from '../sign-in/tenants.js';

/**
 * The page polls, because workers come and go without a change notification. Polling also keeps the load constant on a busy
 * server.
 */
const POLL_INTERVAL_MS = 3_000;
const ACTIVITY_POLL_INTERVAL_MS = 6_000;
/** The most job types that the table shows. The user finds further types with the filter. */
const SHOWN_TYPES = 200;
const NEW_SCOPE = { jobType: '', processDefinitionId: null, elementId: null };

export function JobTypes({ query }: { query: URLSearchParams }) {
  const [filter, setFilter] = useState(query.get('type') ?? '');
  const open = usePolledQuery(
    'job types',
    (signal) => get<Items<JobType>>('/grevy/job-types', signal),
    POLL_INTERVAL_MS,
  );
  const activity = usePolledQuery(
    'job activity',
    (signal) => get<Items<JobActivity>>('/grevy/job-activity', signal),
    ACTIVITY_POLL_INTERVAL_MS,
  );
  const problems = useProblems(never);
  const { value: policies, rejection = open.rejection } = useJobPolicies();
  useEffect(() => {
    if (open.value !== undefined) open.reload();
  }, [JSON.stringify(policies)]);
  const newScope = { ...NEW_SCOPE, tenantId: useProposedTenant() };
  const warnings = new Set([
    ...[rejection, activity.rejection, problems.rejection].flatMap((each) =>
      each === undefined ? [] : formatRejection(each),
    ),
    ...(problems.value === undefined ? [] : formatUnchecked(problems.value)),
  ]);
  return (
    <main class="operations job-types">
      <section>
        <div class="head">
          <h1>Job types</h1>
          <input
            class="small"
            aria-label="Filter job types"
            placeholder="Filter"
            value={filter}
            onInput={({ currentTarget }) => setFilter(currentTarget.value)}
          />
          {policies !== undefined && (
            <WriteButton
              needs={NEEDS.suspendInstance(undefined)}
              onClick={() => openDialog(<EditPolicy scope={newScope} policies={policies} isNew />)}
            >
              New policy…
            </WriteButton>
          )}
        </div>
        {[...warnings].map((warning) => (
          <p class="nothing" role="alert" key={warning}>
            {warning}
          </p>
        ))}
        <LoadingOf {...open} />
        {open.value !== undefined && policies !== undefined && (
          <Table
            open={open.value.items}
            activity={activity.value?.items ?? []}
            problems={problems.value?.items ?? []}
            policies={policies}
            filter={filter}
            onChange={() => [open, activity, problems].forEach((each) => each.reload())}
          />
        )}
      </section>
    </main>
  );
}

interface TableProps {
  readonly open: readonly JobType[];
  readonly activity: readonly JobActivity[];
  readonly problems: readonly ListedProblem[];
  readonly onChange: () => void;
  readonly policies: readonly JobPolicy[];
  readonly filter: string;
}

/**
 * The table of job types: those with problems first, and unused connectors last. Within each group, types are sorted by name, so
 * that buttons do not move when the counts change.
 */
function Table({ open, activity, problems, policies, filter, onChange }: TableProps) {
  const statuses = new Map(open.map((status) => [status.type, status]));
  const activities = new Map(activity.map((each) => [each.type, each]));
  const problemsByType = new Map(open.map((status) => [status.type, problemsOfJobType(problems, status)]));
  // The connector runtime polls for all connector job types, including those that no model uses.
  const isUnusedConnector = (type: string) => {
    const { completed = [], failed = [] } = activities.get(type) ?? {};
    const isUsed = statuses.has(type) || [...completed, ...failed].some((count) => count > 0);
    return CONNECTOR_NAMES.has(type) && !isUsed && !policies.some(({ jobType }) => jobType === type);
  };
  const rankOf = (type: string) => (problemsByType.get(type)?.length ? 0 : isUnusedConnector(type) ? 2 : 1);
  const hasWords = containsWords(filter);
  const types = [
    ...new Set([...policies.map(({ jobType }) => jobType), ...statuses.keys(), ...activities.keys()]),
  ]
    .filter((type) => hasWords(type))
    .sort((one, other) => rankOf(one) - rankOf(other));
  if (types.length === 0)
    return (
      <p class="nothing">
        {filter === '' ? 'There are no recent jobs, workers or policies.' : 'No job type matches.'}
      </p>
    );
  return (
    <>
      <ListTable
        label="Job types"
        headings={[
          'Type',
          'Last 30 minutes',
          ['Waiting', 'r'],
          ['Active', 'r'],
          ['Oldest', 'r'],
          ['Failing', 'r'],
          'Workers',
          'Policy',
        ]}
      >
        {types
          .slice(0, SHOWN_TYPES)
          .sort((one, other) => rankOf(one) - rankOf(other) || one.localeCompare(other))
          .map((type) => (
            <JobTypeRow
              key={type}
              type={type}
              status={statuses.get(type)}
              activity={activities.get(type)}
              problems={problemsByType.get(type) ?? []}
              onChange={onChange}
              policies={policies}
            />
          ))}
      </ListTable>
      {types.length > SHOWN_TYPES && (
        <p class="nothing">Use the filter to find {counted(types.length - SHOWN_TYPES, 'more type')}.</p>
      )}
    </>
  );
}
