/**
 * Loads the open jobs and the workers of each job type. Pages do not wait for this query, because it is slow with a long history.
 */
import type { Items, JobType } from '@grevy/api';
import { get } from './request.js';
import { type Concerns, useQuery } from './use-query.js';

/** Returns the status of all job types, or undefined while it is loading. */
export function useJobTypes(concerns: Concerns, isNeeded = true): readonly JobType[] | undefined {
  return useQuery(isNeeded ? 'job types' : undefined, latestJobTypes, concerns).value;
}

async function latestJobTypes(signal: AbortSignal): Promise<readonly JobType[]> {
  return (await get<Items<JobType>>('/grevy/job-types', signal)).items;
}
