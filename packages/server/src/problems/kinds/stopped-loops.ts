/** The incidents with which the engine has stopped runaway loops. */
import type { IncidentCause } from '@grevy/read-model';
import type { ProblemCheck } from '../problem-check.js';
import { newestOf, RUNNING, searchOf, summed } from '../summed-groups.js';

/**
 * The beginning of the message in engine/src/chains/loop-incident.ts. It is copied, because a server's main thread must not load
 * the engine.
 */
const BEGINNING = 'Stopped a loop';

export const STOPPED_LOOPS: ProblemCheck = {
  toleratesLag: true,
  async find({ ask }) {
    const causes = await ask('incident-causes', { isPeriodic: true });
    // The findings are not grouped by element, because the same loop may be stopped at any of its elements.
    return summed(causes.filter(isLoop), () => []).map(({ finding, groups }) => ({
      ...finding,
      search: searchOf({ state: RUNNING, error: BEGINNING }),
      incidentKey: newestOf(groups).incidentKey,
    }));
  },
};

export function isLoop({ errorType, causeBeginning }: IncidentCause): boolean {
  return errorType === 'UNKNOWN' && causeBeginning.startsWith(BEGINNING);
}
