/** The commonest error among the newest failed jobs of a type, and the dialog that lists those jobs. */
import type { Job, SearchPage } from '@grevy/api';
import { causeOf, summaryOf } from '@grevy/api/error-messages';
import { OPEN_JOB_STATES } from '@grevy/api/search';
import { toInstance } from '../address.js';
import { counted } from '../format/numbers.js';
import { timeText } from '../format/times.js';
import { Dialog } from '../parts/dialog.js';
import { ErrorMessage } from '../parts/error-message.js';
import { Key } from '../parts/key.js';
import { closeDialog, openDialog } from '../parts/stage.js';
import { post } from '../server/request.js';
import { usePolledQuery } from '../server/use-polled-query.js';

/** Each job may have a long stack trace. */
const SAMPLED_JOBS = 100;
const POLL_INTERVAL_MS = 15_000;

export function CommonestError({ type }: { type: string }) {
  const search = {
    filter: { type, state: { $in: OPEN_JOB_STATES }, errorMessage: { $exists: true } },
    sort: [{ field: 'creationTime', order: 'DESC' }],
    page: { limit: SAMPLED_JOBS },
  };
  const { value } = usePolledQuery(
    `failed jobs ${type}`,
    async (signal) => {
      const { items } = await post<SearchPage<Job>>('/jobs/search', search, signal);
      return { jobs: withCommonestCause(items), isSample: items.length === SAMPLED_JOBS };
    },
    POLL_INTERVAL_MS,
  );
  const message = value?.jobs[0]?.errorMessage;
  if (value === undefined || typeof message !== 'string') return null;
  const { jobs, isSample } = value;
  const title = isSample
    ? `${jobs.length} of the newest ${SAMPLED_JOBS} failed jobs`
    : counted(jobs.length, 'job');
  return (
    <p>
      <span class="soft">Commonest error:</span> {summaryOf(message)}{' '}
      <button
        type="button"
        class="link"
        onClick={() => openDialog(<FailedJobs title={title} message={message} jobs={jobs} />)}
      >
        Show {title}
      </button>
    </p>
  );
}

function withCommonestCause(jobs: readonly Job[]): readonly Job[] {
  const byCause = new Map<string, readonly Job[]>();
  for (const job of jobs) {
    const cause = causeOf(job.errorMessage ?? '');
    byCause.set(cause, [...(byCause.get(cause) ?? []), job]);
  }
  return [...byCause.values()].sort((one, other) => other.length - one.length)[0] ?? [];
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
      <table class="list failed-jobs" aria-label="Failed jobs">
        <thead>
          <tr>
            <th>Instance</th>
            <th class="r">Retries left</th>
            <th>Next retry</th>
          </tr>
        </thead>
        <tbody>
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
        </tbody>
      </table>
    </Dialog>
  );
}
