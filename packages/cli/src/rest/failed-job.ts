/** Builds the note that a worker prints after its handler has failed a job. */
import type { Incident, SearchPage } from '@grevy/api';
import type { ActivatedJob } from '@grevy/client';
import { setTimeout as delay } from 'node:timers/promises';
import { INCIDENT_POLL_MS, INCIDENT_WAIT_MS } from '../limits.js';
import { CommandFailure } from '../terminal/failure.js';
import type { RestClient } from './rest-client.js';

/**
 * Returns a note on the job's remaining retries, or on its incident if no retries are left.
 * @param job the job as it was activated, whose failure has already been reported to the server
 */
export async function failedJobNote(job: ActivatedJob, rest: RestClient): Promise<string> {
  const triesLeft = job.retries - 1;
  if (triesLeft > 0) return `Job ${job.key} has ${triesLeft} ${triesLeft === 1 ? 'retry' : 'retries'} left`;
  const incident = await incidentOf(job.key, rest);
  const named = incident === undefined ? 'an incident' : `incident ${incident}`;
  return (
    `Job ${job.key} has no retries left: ${named} stops instance ${job.processInstanceKey} at ${job.elementId}. ` +
    `When the cause is fixed: grevy retry ${job.processInstanceKey}`
  );
}

/** Polls for the key of the job's incident. Returns undefined if the incident does not appear in time, or if the search fails. */
async function incidentOf(jobKey: string, rest: RestClient): Promise<string | undefined> {
  const request = { filter: { jobKey, state: 'ACTIVE' } };
  for (let waitedMs = 0; waitedMs < INCIDENT_WAIT_MS; waitedMs += INCIDENT_POLL_MS) {
    try {
      const { items } = await rest.send<SearchPage<Incident>>('POST', '/incidents/search', request);
      if (items[0] !== undefined) return items[0].incidentKey;
    } catch (error) {
      if (error instanceof CommandFailure) return undefined;
      throw error;
    }
    await delay(INCIDENT_POLL_MS);
  }
  return undefined;
}
