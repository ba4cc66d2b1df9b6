/** The page of job types: their open jobs, their workers and their policies. */
import type { Items, JobPolicy, JobType } from '@grevy/api';
import { useEffect, useState } from 'preact/hooks';
import { DEFAULT_TENANT } from '../address.js';
import { counted } from '../format/numbers.js';
import { formatRejection } from '../format/rejections.js';
import { openDialog } from '../parts/stage.js';
import { WriteButton } from '../parts/write-button.js';
import { get } from '../server/request.js';
import { usePolledQuery } from '../server/use-polled-query.js';
import { NEEDS } from '../sign-in/needs.js';
import { JobTypeRow, useMayChange } from './job-type-row.js';
import { EditPolicy } from './policy-dialogs.js';
import { useJobPolicies } from './policy-requests.js';

/** Workers come and go without a change notification. Polling also keeps the cost the same on a busy server. */
const POLL_INTERVAL_MS = 3_000;
/** The filter finds the others. */
const SHOWN_TYPES = 200;
const NEW_SCOPE = { tenantId: DEFAULT_TENANT, jobType: '', processDefinitionId: null, elementId: null };

export function JobTypes({ query }: { query: URLSearchParams }) {
  const [filter, setFilter] = useState(query.get('type') ?? '');
  const open = usePolledQuery(
    'job types',
    (signal) => get<Items<JobType>>('/grevy/job-types', signal),
    POLL_INTERVAL_MS,
  );
  const { value: policies, rejection = open.rejection } = useJobPolicies();
  useEffect(() => {
    if (open.value !== undefined) open.reload();
  }, [JSON.stringify(policies)]);
  const mayAdd = useMayChange(NEEDS.suspendInstance(undefined));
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
          {mayAdd && policies !== undefined && (
            <WriteButton
              needs={[]}
              onClick={() => openDialog(<EditPolicy scope={NEW_SCOPE} policies={policies} isNew />)}
            >
              New policy…
            </WriteButton>
          )}
        </div>
        {rejection !== undefined && (
          <p class="nothing" role="alert">
            {formatRejection(rejection)}
          </p>
        )}
        {open.value !== undefined && policies !== undefined && (
          <Table open={open.value.items} policies={policies} filter={filter} />
        )}
      </section>
    </main>
  );
}

interface TableProps {
  readonly open: readonly JobType[];
  readonly policies: readonly JobPolicy[];
  readonly filter: string;
}

/** Sorted by name, so that a button does not move away while the counts change. */
function Table({ open, policies, filter }: TableProps) {
  const statuses = new Map(open.map((status) => [status.type, status]));
  const types = [...new Set([...policies.map(({ jobType }) => jobType), ...statuses.keys()])].filter((type) =>
    type.toLowerCase().includes(filter.toLowerCase()),
  );
  if (types.length === 0)
    return (
      <p class="nothing">
        {filter === '' ? 'There are no open jobs and no policies.' : 'No job type matches.'}
      </p>
    );
  return (
    <>
      <table class="list" aria-label="Job types">
        <thead>
          <tr>
            <th>Type</th>
            {['Waiting', 'Active', 'Oldest', 'Failing'].map((title) => (
              <th key={title} class="r">
                {title}
              </th>
            ))}
            <th title="The workers that are connected to the server of this page">Workers</th>
            <th>Policy</th>
          </tr>
        </thead>
        <tbody>
          {types
            .slice(0, SHOWN_TYPES)
            .sort()
            .map((type) => (
              <JobTypeRow key={type} type={type} status={statuses.get(type)} policies={policies} />
            ))}
        </tbody>
      </table>
      {types.length > SHOWN_TYPES && (
        <p class="nothing">Use the filter to find {counted(types.length - SHOWN_TYPES, 'more type')}.</p>
      )}
    </>
  );
}
