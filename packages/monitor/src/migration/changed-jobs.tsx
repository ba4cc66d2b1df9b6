/** The jobs that would keep their old type, each with the offer to create it anew. */
import type { ChangedJob } from '@grevy/api';
import { formatChangedJob, RECREATED_JOB_WARNING } from '@grevy/api/changed-event-words';
import { counted } from '../format/numbers.js';

interface ChangedJobsProps {
  /** Of the dry run, which no longer lists the jobs that are created anew. */
  readonly jobs: readonly ChangedJob[];
  readonly recreatedIds: readonly string[];
  readonly onChange: (recreatedIds: readonly string[]) => void;
}

export function ChangedJobs({ jobs, recreatedIds, onChange }: ChangedJobsProps) {
  const ids = [...new Set([...recreatedIds, ...jobs.map(({ elementId }) => elementId)])].sort();
  const toggle = (id: string, isOn: boolean) =>
    onChange(isOn ? [...recreatedIds, id] : recreatedIds.filter((each) => each !== id));
  return (
    <>
      {ids.map((id) => (
        <div key={id} class="error-box changed-event" role="group" aria-label={`Changed job ${id}`}>
          {jobs
            .filter(({ elementId }) => elementId === id)
            .map((job) => (
              <p key={formatChangedJob(job)}>
                In {counted(job.count, 'instance')}, {formatChangedJob(job)}
              </p>
            ))}
          {recreatedIds.includes(id) && (
            <p>
              '{id}' will get a job of the target’s type. {RECREATED_JOB_WARNING}
            </p>
          )}
          <label class="check">
            <input
              type="checkbox"
              checked={recreatedIds.includes(id)}
              onChange={({ currentTarget }) => toggle(id, currentTarget.checked)}
            />
            Create the job anew
          </label>
        </div>
      ))}
    </>
  );
}
