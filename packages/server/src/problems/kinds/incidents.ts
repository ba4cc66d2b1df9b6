/** Open incidents, by element and cause. */
import type { ProblemCheck } from '../problem-check.js';
import { newestOf, RUNNING, searchOf, summed, sumOf, suspendedIn } from '../summed-groups.js';
import { isLoop } from './stopped-loops.js';

export const INCIDENTS: ProblemCheck = {
  toleratesLag: true,
  async find({ ask, kinds }) {
    const all = await ask('incident-causes', { isPeriodic: true });
    const causes = kinds.includes('stopped-loops') ? all.filter((cause) => !isLoop(cause)) : all;
    return summed(causes, ({ elementId, causeId }) => [elementId, causeId]).map(({ finding, groups }) => {
      const newest = newestOf(groups);
      const resolvable = groups.filter(({ count, suspendedIncidents }) => suspendedIncidents !== count);
      const { elementId, errorType, incidentKey } = resolvable.length > 0 ? newestOf(resolvable) : newest;
      return {
        ...finding,
        search: searchOf({ state: RUNNING, blocked: elementId }),
        elementId,
        elementName: newest.elementName ?? undefined,
        errorType,
        incidentKey,
        causeId: newest.causeId ?? undefined,
        processDefinitionKeys: [...new Set(groups.map(({ processDefinitionKey }) => processDefinitionKey))],
        instances: sumOf(groups, ({ instances }) => instances),
        ...suspendedIn(groups),
        lastDate: new Date(newest.newestMs).toISOString(),
        hasOneMessage: groups.every(
          ({ messageHash }) => messageHash !== null && messageHash === newest.messageHash,
        ),
      };
    });
  },
};
