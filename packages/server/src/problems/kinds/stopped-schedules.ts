/** Schedules that start nothing, because their cycle could not be evaluated. Their incident may have been canceled long ago. */
import { FEATURE_LEVELS } from '@grevy/protocol';
import type { ProblemCheck } from '../problem-check.js';
import { RUNNING, searchOf } from '../summed-groups.js';

export const STOPPED_SCHEDULES: ProblemCheck = {
  featureLevel: FEATURE_LEVELS.GREVY_1_5,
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
