/** Open jobs by their type, and the workers that ask for them. Nothing else waits for this: beside a long history it takes time. */
import type { Items, JobType } from '@grevy/api';
import { get } from './request.js';
import { type Concerns, useQuery } from './use-query.js';

/** Undefined until they are known. */
export function useJobTypes(concerns: Concerns, isNeeded = true): readonly JobType[] | undefined {
  return useQuery(isNeeded ? 'job types' : undefined, latestJobTypes, concerns).value;
}

async function latestJobTypes(signal: AbortSignal): Promise<readonly JobType[]> {
  return (await get<Items<JobType>>('/grevy/job-types', signal)).items;
}
