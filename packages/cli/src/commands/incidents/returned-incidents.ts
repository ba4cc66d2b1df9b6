/** Finds the incidents that were resolved, but whose element failed again immediately. */
import type { Incident, SearchPage } from '@grevy/api';
import { incidentInPlainWords, isOutOfRetries } from '@grevy/api/plain-words';
import { setTimeout as delay } from 'node:timers/promises';
import {
  INCIDENT_POLL_MS,
  MAX_LISTED_ROWS,
  RESOLUTION_POLLS,
  VERIFIED_INCIDENTS_PER_SEARCH,
} from '../../limits.js';
import type { RestClient } from '../../rest/rest-client.js';
import { CommandFailure } from '../../terminal/failure.js';
import type { Failed } from '../instances/batch-operation.js';

/**
 * Returns the resolved incidents that have recurred at once. Job incidents are not checked, because a job first waits for a
 * worker.
 */
export async function returnedIncidents(
  resolved: readonly Incident[],
  rest: RestClient,
): Promise<readonly Failed[]> {
  const incidents = resolved.filter(({ errorType }) => !isOutOfRetries(errorType));
  const returned: Failed[] = [];
  for (let from = 0; from < incidents.length; from += VERIFIED_INCIDENTS_PER_SEARCH) {
    const part = incidents.slice(from, from + VERIFIED_INCIDENTS_PER_SEARCH);
    try {
      const successors = await successorsOf(part, rest);
      for (const { incidentKey: key, elementInstanceKey } of part) {
        const next = successors.get(elementInstanceKey);
        if (next === undefined) continue;
        const cause = incidentInPlainWords(next.errorType, next.errorMessage);
        returned.push({
          key,
          message: `'${next.elementId}' was retried and failed again, with the new incident ${next.incidentKey}: ${cause}`,
        });
      }
    } catch (error) {
      if (!(error instanceof CommandFailure)) throw error;
      const message = `The step was retried, but its outcome is unknown. Check it with "grevy incidents". ${error.message}`;
      returned.push(...part.map(({ incidentKey: key }) => ({ key, message })));
    }
  }
  return returned;
}

/**
 * Returns the new incidents of the elements whose incidents were just resolved, by element instance key. While the search still
 * lists a resolved incident, the read model is behind, so the search is repeated.
 */
async function successorsOf(
  resolved: readonly Incident[],
  rest: RestClient,
): Promise<ReadonlyMap<string, Incident>> {
  const resolvedKeys = new Set(resolved.map(({ incidentKey }) => incidentKey));
  const filter = {
    state: 'ACTIVE',
    elementInstanceKey: { $in: resolved.map((each) => each.elementInstanceKey) },
  };
  for (let poll = 0; poll < RESOLUTION_POLLS; poll += 1) {
    const { items } = await rest.send<SearchPage<Incident>>('POST', '/incidents/search', {
      filter,
      page: { limit: MAX_LISTED_ROWS },
    });
    if (!items.some(({ incidentKey }) => resolvedKeys.has(incidentKey)))
      return new Map(items.map((each) => [each.elementInstanceKey, each]));
    await delay(INCIDENT_POLL_MS);
  }
  throw new CommandFailure('The read model is behind.');
}
