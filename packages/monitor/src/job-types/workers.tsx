/** Lists the workers of a job type, and offers a dialog that releases the jobs of a dead worker. */
import type { Job, JobActivity, RecoveredJobs, SearchPage } from '@grevy/api';
import { MAX_PAGE_ITEMS } from '@grevy/api/limits';
import { OPEN_JOB_STATES } from '@grevy/api/search';
import { useState } from 'preact/hooks';
import { ActionDialog } from '../dialogs/action-dialog.js';
import { callText, commandLine } from '../format/commands.js';
import { counted, numberText } from '../format/numbers.js';
import { formatRejection } from '../format/rejections.js';
import { SameAs } from '../parts/copy.js';
import { openDialog } from '../parts/stage.js';
import { WriteButton } from '../parts/write-button.js';
import { jsonOf } from '../server/json-text.js';
import { post } from '../server/request.js';
import { never, useQuery } from '../server/use-query.js';
import { NEEDS } from '../sign-in/needs.js';

type Worker = JobActivity['workers'][number];

const FIRST_WORKERS = 3;
const RELEASE_PATH = '/grevy/jobs/release';

interface WorkersProps {
  readonly activity: JobActivity;
  readonly onChange: () => void;
}

/** Lists the workers. Those that neither poll nor stream come first, because they may be dead. */
export function Workers({ activity: { type, workers }, onChange }: WorkersProps) {
  const [limit, setLimit] = useState(FIRST_WORKERS);
  const sorted = [...workers].sort((one, other) => Number(isSilent(other)) - Number(isSilent(one)));
  if (workers.length === 0) return <>None</>;
  return (
    <>
      {sorted.slice(0, limit).map((worker) => (
        <p key={worker.name}>
          {worker.name || 'unnamed'} <span class="soft">{formatState(worker)}</span>{' '}
          {worker.activeJobs > 0 && (
            <WriteButton
              class="link"
              needs={NEEDS.updateInstance(undefined)}
              onClick={() => openDialog(<Release jobType={type} worker={worker} onDone={onChange} />)}
            >
              Release…
            </WriteButton>
          )}
        </p>
      ))}
      {workers.length > limit && (
        <button type="button" class="link" onClick={() => setLimit(Infinity)}>
          Show {numberText(workers.length - limit)} more
        </button>
      )}
    </>
  );
}

function isSilent({ isPolling, isStreaming }: Worker): boolean {
  return !isPolling && !isStreaming;
}

function formatState(worker: Worker): string {
  const work = worker.activeJobs === 0 ? 'idle' : `${numberText(worker.activeJobs)} active`;
  return [work, worker.isStreaming && 'streaming', isSilent(worker) && 'not polling']
    .filter(Boolean)
    .join(', ');
}

function Release({ jobType, worker, onDone }: { jobType: string; worker: Worker; onDone: () => void }) {
  const body = { worker: worker.name, jobType };
  const { value: jobs, rejection } = useQuery(
    jsonOf(body),
    (signal) => activeJobsOf(worker.name, jobType, signal),
    never,
  );
  const release = async () => {
    const confirmedJobs = jobs?.map(({ jobKey, deadline }) => ({
      jobKey,
      deadline: Date.parse(deadline ?? ''),
    }));
    const { count } = await post<RecoveredJobs>(RELEASE_PATH, { ...body, confirmedJobs });
    onDone();
    return { text: `Released ${counted(count, 'job')}.` };
  };
  return (
    <ActionDialog
      title="Release jobs"
      effect={
        rejection === undefined ? 'Other workers can take the jobs at once.' : formatRejection(rejection)
      }
      action="Release jobs"
      isDangerous
      isReady={jobs !== undefined}
      send={release}
    >
      <p class="policy-scope">
        <b>{worker.name || 'An unnamed worker'}</b> has {counted(jobs?.length ?? worker.activeJobs, 'job')} of
        the type <b>{jobType}</b>. If any worker with this name is still running, its jobs will run twice.
        Jobs that it activates from now on are not released.
        {!isSilent(worker) && ' One was connected within the last minute.'}
      </p>
      <SameAs
        command={commandLine('release', worker.name, '--type', jobType)}
        call={callText('POST', RELEASE_PATH, jsonOf(body))}
      />
    </ActionDialog>
  );
}

async function activeJobsOf(worker: string, type: string, signal: AbortSignal): Promise<readonly Job[]> {
  // A job that has failed or timed out keeps the name of its worker, so the latest deadlines come first.
  const search = {
    filter: { type, worker, state: { $in: OPEN_JOB_STATES } },
    sort: [{ field: 'deadline', order: 'DESC' }],
    page: { limit: MAX_PAGE_ITEMS },
  };
  const { items } = await post<SearchPage<Job>>('/jobs/search', search, signal);
  return items.filter(({ isActivated }) => isActivated);
}
