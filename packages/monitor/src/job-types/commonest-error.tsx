/** The commonest error among the newest failed jobs of a type. */
import { causeOf, summaryOf } from '@grevy/api/error-messages';
import { ShowFailedJobs, useFailedJobs } from './failed-jobs.js';

export function CommonestError({ type }: { type: string }) {
  const [group] = useFailedJobs(type, ({ errorMessage }) => causeOf(errorMessage ?? '')).value ?? [];
  if (group === undefined) return null;
  return (
    <p>
      <span class="soft">Commonest error:</span> {summaryOf(group.newest.errorMessage ?? '')}{' '}
      <ShowFailedJobs group={group} />
    </p>
  );
}
