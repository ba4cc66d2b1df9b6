/** One row for each process instance. */
import type { ProcessInstance } from '@grevy/api';
import { hasKnownStart } from './history-reader.js';
import { cellsOf, type Columns, durationMs, listCell, type Table } from './table.js';

const COLUMNS: Columns<ProcessInstance> = {
  processInstanceKey: (instance) => instance.processInstanceKey,
  businessId: (instance) => instance.businessId,
  processDefinitionId: (instance) => instance.processDefinitionId,
  processDefinitionName: (instance) => instance.processDefinitionName,
  processDefinitionVersion: (instance) => instance.processDefinitionVersion,
  state: stateOf,
  hasIncident: (instance) => instance.hasIncident,
  startDate: startDateOf,
  endDate: endDateOf,
  durationMs: (instance) => durationMs(startDateOf(instance), endDateOf(instance)),
  parentProcessInstanceKey: (instance) => instance.parentProcessInstanceKey,
  tags: (instance) => listCell(instance.tags),
  tenantId: (instance) => instance.tenantId,
};

export const INSTANCE_TABLE: Table = {
  summary: 'The process instances that a filter finds, as CSV or JSON lines',
  needs: [['PROCESS_DEFINITION.READ_PROCESS_INSTANCE']],
  columns: Object.keys(COLUMNS),
  variablePrefix: 'var.',
  async *rowsOf(instances) {
    yield instances.map((each) => ({
      processInstanceKey: each.processInstanceKey,
      cells: cellsOf(COLUMNS, each),
    }));
  },
};

/**
 * Returns the instance's state, or UNKNOWN if it ended during a gap in the history. Searches report TERMINATED in that case,
 * which an analyst would take for a fact.
 */
export function stateOf({ state, isOutcomeUnknown }: ProcessInstance): string {
  return isOutcomeUnknown ? 'UNKNOWN' : state;
}

function startDateOf(instance: ProcessInstance): string | null {
  return hasKnownStart(instance) ? instance.startDate : null;
}

function endDateOf({ endDate, isOutcomeUnknown }: ProcessInstance): string | null {
  return isOutcomeUnknown ? null : endDate;
}
