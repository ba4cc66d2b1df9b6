/** Lists the failed attempts of a job, including the attempts that left retries. The newest comes first. */
import type { JobFailure } from '@grevy/api';
import type { Access } from '@grevy/protocol';
import type { JobFailureRow, JobRow } from '../entities/jobs/row.js';
import { READ_INSTANCES } from '../search/permissions.js';
import type { Database } from '../storage/sqlite.js';
import type { QueryDefinition } from './query-definition.js';
import { dateOf, isVisible, keyOf, keyTextOf } from './result-rows.js';

export interface JobFailuresQuery {
  readonly jobKey: string;
  readonly limit: number;
}

export const JOB_FAILURES: QueryDefinition<JobFailuresQuery, readonly JobFailure[]> = {
  permission: READ_INSTANCES,
  run: jobFailures,
  merge: (query, shards) => shards.askOwner(query.jobKey, query),
  mask: async (failures, { jobKey }, masking) => {
    const job = await masking.unmasked.find('jobs', jobKey);
    return job === undefined ? [] : masking.ofInstances(failures, [job.processInstanceKey]);
  },
};

export function jobFailures(
  database: Database,
  { jobKey, limit }: JobFailuresQuery,
  access: Access,
): readonly JobFailure[] {
  const key = keyOf(jobKey);
  const job = database.prepare<Pick<JobRow, 'instance'>>('SELECT instance FROM jobs WHERE key = ?').get(key);
  if (job === undefined || !isVisible(database, keyTextOf(job.instance), access)) return [];
  return database
    .prepare<JobFailureRow>('SELECT * FROM jobFailures WHERE job = ? ORDER BY since DESC LIMIT ?')
    .all(key, limit)
    .map((row) => ({
      date: dateOf(row.failedMs),
      position: row.since,
      worker: row.worker === '' ? null : row.worker,
      retriesLeft: row.retries,
      errorMessage: row.message,
    }));
}
