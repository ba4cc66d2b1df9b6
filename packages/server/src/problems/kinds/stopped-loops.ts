/** The incidents with which the engine has stopped runaway loops. */
import { isLoopIncident } from '@grevy/engine';
import type { IncidentCause } from '@grevy/read-model';
import type { ProblemCheck } from '../problem-check.js';
import { RUNNING, searchOf, summed } from '../summed-groups.js';

export const STOPPED_LOOPS: ProblemCheck = {
  toleratesLag: true,
  async find({ ask }) {
    const causes = await ask('incident-causes', { isPeriodic: true });
    // A loop may be stopped at any of its elements, so the element does not tell problems apart.
    return summed(causes.filter(isLoop), () => []).map(({ finding, largest }) => ({
      ...finding,
      search: searchOf({ state: RUNNING, error: 'Stopped a loop' }),
      incidentKey: largest.incidentKey,
    }));
  },
};

export function isLoop({ errorType, causeBeginning }: IncidentCause): boolean {
  return isLoopIncident({ errorType, errorMessage: causeBeginning });
}
