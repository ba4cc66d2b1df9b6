// The step of a worker that has a lease.
import type { CommandIntentOf, Key } from '@grevy/protocol';
import type { EngineDriver } from '../engine/engine-driver.js';

/** `with-token task 1 FAIL {"retries":2}`: a command with the token of the job's first activation. */
export function sendWithToken(
  driver: EngineDriver,
  jobKey: Key,
  [number, intent, ...json]: readonly string[],
) {
  const tokens = driver.records.flatMap(({ valueType, intent, value }) =>
    valueType === 'JOB_BATCH' && intent === 'ACTIVATED'
      ? (value.jobs[value.jobKeys.indexOf(jobKey)]?.leaseToken ?? [])
      : [],
  );
  const leaseToken = tokens[Number(number) - 1];
  if (!leaseToken) throw new Error(`The job has had no activation ${number} with a lease`);
  return driver.send('JOB', intent as CommandIntentOf<'JOB'>, jobKey, {
    ...JSON.parse(json.join(' ') || '{}'),
    leaseToken,
  });
}
