/**
 * Checks the usage metrics: started process instances, evaluated decisions and assignees. Deleting history does not change them.
 */
import type { History } from '../history.js';
import { type Check, expectFields, type Inspection, pick, read } from '../inspection.js';
import { countDistinct, groupsOf, type Item, itemIn } from '../item.js';
import { drawHours } from './periods.js';

export const usageMetrics: Check = async (operation, inspection) => {
  const all = usagesOf(inspection.history);
  const [fromMs, toMs] = drawPeriod(all, inspection);
  const used = all.filter(({ timestamp }) => Number(timestamp) >= fromMs && Number(timestamp) < toMs);
  const tenants = groupsOf(used, ({ tenantId }) => tenantId);
  const [startTime, endTime] = [new Date(fromMs).toISOString(), new Date(toMs).toISOString()];
  const query = { operation, query: { startTime, endTime, withTenants: 'true' } };
  expectFields(query, itemIn(await read(query, inspection)), {
    ...countsOf(used),
    activeTenants: tenants.length,
    tenants: Object.fromEntries(tenants.map((usages) => [String(usages[0]['tenantId']), countsOf(usages)])),
  });
};

/**
 * Generates a period for a usage query. If any history has been deleted, the period starts on a whole hour, because only hourly
 * totals are left of the deleted usage.
 */
function drawPeriod(usages: readonly Item[], inspection: Inspection): readonly [number, number] {
  const { from, to } = drawHours(inspection).query;
  const endMs = Date.parse(to) + 1;
  const isExact = inspection.history.eventsOf('HISTORY_DELETION').length === 0;
  const startMs = Number((isExact ? pick(usages, inspection)?.['timestamp'] : undefined) ?? Date.parse(from));
  return [Math.min(startMs, endMs), endMs];
}

function usagesOf(history: History): readonly Item[] {
  return history.events.flatMap(({ valueType, intent, value, timestamp }): readonly Item[] => {
    const usage = (kind: string, tenantId: string, assignee = '') => ({
      kind,
      tenantId,
      assignee,
      timestamp,
    });
    if (
      valueType === 'PROCESS_INSTANCE' &&
      intent === 'ELEMENT_ACTIVATING' &&
      value.bpmnElementType === 'PROCESS'
    )
      return [usage('instance', value.tenantId)];
    if (valueType === 'DECISION_EVALUATION')
      return value.evaluatedDecisions.map(() => usage('decision', value.tenantId));
    if (valueType === 'USER_TASK' && intent === 'ASSIGNED' && value.assignee !== '')
      return [usage('assignment', value.tenantId, value.assignee)];
    if (valueType !== 'JOB' || intent !== 'CREATED' || value.type !== 'io.camunda.zeebe:userTask') return [];
    const assignee = (JSON.parse(value.customHeaders) as Item)['io.camunda.zeebe:assignee'];
    return typeof assignee === 'string' && assignee !== ''
      ? [usage('assignment', value.tenantId, assignee)]
      : [];
  });
}

function countsOf(usages: readonly Item[]): Item {
  const ofKind = (wanted: string) => usages.filter(({ kind }) => kind === wanted);
  return {
    processInstances: ofKind('instance').length,
    decisionInstances: ofKind('decision').length,
    assignees: countDistinct(ofKind('assignment'), 'assignee'),
  };
}
