/** The newest failed jobs of a type, grouped by their errors, and the dialog that lists the jobs of one group. */
import type { Job, SearchPage } from '@grevy/api';
import { OPEN_JOB_STATES } from '@grevy/api/search';
import { toInstance } from '../address.js';
import { counted } from '../format/numbers.js';
import { timeText } from '../format/times.js';
import { Dialog } from '../parts/dialog.js';
import { ErrorMessage } from '../parts/error-message.js';
import { Key } from '../parts/key.js';
import { ListTable } from '../parts/list-table.js';
import { closeDialog, openDialog } from '../parts/stage.js';
import { post } from '../server/request.js';
import { usePolledQuery } from '../server/use-polled-query.js';
import type { QueryState } from '../server/use-query.js';

/** The most failed jobs that are loaded. The number is small, because each job may have a long stack trace. */
const SAMPLED_JOBS = 100;
const POLL_INTERVAL_MS = 15_000;

export interface FailedGroup {
  readonly id: string;
  readonly newest: Job;
  readonly jobs: readonly Job[];
  /** Whether the type has further failed jobs, which may belong to the group too. */
  readonly isSample: boolean;
}

/** Polls the newest failed jobs of a type, and returns them in groups, with the largest group first. */
export function useFailedJobs(
  type: string,
  groupOf: (job: Job) => string,
): QueryState<readonly FailedGroup[]> {
  const search = {
    filter: { type, state: { $in: OPEN_JOB_STATES }, errorMessage: { $exists: true } },
    sort: [{ field: 'creationTime', order: 'DESC' }],
    page: { limit: SAMPLED_JOBS },
  };
  return usePolledQuery(
    `failed jobs ${type}`,
    async (signal) => {
      const { items } = await post<SearchPage<Job>>('/jobs/search', search, signal);
      const groups = new Map<string, FailedGroup>();
      for (const job of items) {
        const id = groupOf(job);
        const { newest = job, jobs = [] } = groups.get(id) ?? {};
        groups.set(id, { id, newest, jobs: [...jobs, job], isSample: items.length === SAMPLED_JOBS });
      }
      return [...groups.values()].sort((one, other) => other.jobs.length - one.jobs.length);
    },
    POLL_INTERVAL_MS,
  );
}

export function ShowFailedJobs({ group: { newest, jobs, isSample } }: { group: FailedGroup }) {
  const title = isSample
    ? `${jobs.length} of the newest ${SAMPLED_JOBS} failed jobs`
    : counted(jobs.length, 'job');
  return (
    <button
      type="button"
      class="link"
      onClick={() => openDialog(<FailedJobs title={title} message={newest.errorMessage ?? ''} jobs={jobs} />)}
    >
      Show {title}
    </button>
  );
}

function FailedJobs({ title, message, jobs }: { title: string; message: string; jobs: readonly Job[] }) {
  return (
    <Dialog
      title={title}
      foot={
        <button type="button" onClick={closeDialog}>
          Close
        </button>
      }
    >
      <ErrorMessage message={message} />
      <ListTable
        class="failed-jobs"
        label="Failed jobs"
        headings={['Instance', ['Retries left', 'r'], 'Next retry']}
      >
        {jobs.map(({ jobKey, processInstanceKey, elementId, retries, retryDate }) => (
          <tr key={jobKey}>
            <td>
              <a class="link" href={toInstance(processInstanceKey, { element: elementId ?? '' })}>
                <Key value={processInstanceKey} />
              </a>
            </td>
            <td class="r num">{retries}</td>
            <td class="num">{retryDate === null ? '–' : timeText(retryDate)}</td>
          </tr>
        ))}
      </ListTable>
    </Dialog>
  );
}
