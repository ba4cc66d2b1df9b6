/**
 * A reminder on the home page that job policies are paused. Paused jobs are not reported as lacking a worker, so they could be
 * forgotten.
 */
import { toJobTypes } from '../address.js';
import { counted } from '../format/numbers.js';
import { useJobPolicies } from './policy-requests.js';

export function PausedJobs() {
  const paused = useJobPolicies().value?.filter((policy) => policy.paused) ?? [];
  const { size } = new Set(paused.map(({ jobType }) => jobType));
  if (size === 0) return null;
  return (
    <p class="lead">
      <a class="link" href={toJobTypes()}>
        Jobs of {counted(size, 'type')} are paused
      </a>
    </p>
  );
}
