/**
 * Reports the timer start events that no longer start instances, because their cycle expression could not be evaluated. The
 * incident for that failure may be long gone, so nothing else would show the problem.
 */
import type { ProblemCheck } from '../problem-check.js';
import { RUNNING, searchOf } from '../summed-groups.js';

export const STOPPED_SCHEDULES: ProblemCheck = {
  async find({ ask, nowMs }) {
    const schedules = await ask('stopped-schedules', { isPeriodic: true });
    return schedules.map(({ tenantId, processDefinitionId, processName, elementId, elementName }) => ({
      key: JSON.stringify([tenantId, processDefinitionId, elementId]),
      tenantId,
      processDefinitionId,
      processDefinitionName: processName,
      count: 1,
      sinceDate: new Date(nowMs).toISOString(),
      search: searchOf({ state: RUNNING }),
      elementId,
      elementName: elementName ?? undefined,
    }));
  },
};
