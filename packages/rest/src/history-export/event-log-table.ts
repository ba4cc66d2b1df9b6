/**
 * The event log for process mining: one row for each activity and each event that was completed. The view `event_log` of the
 * PostgreSQL exporter has the same rows.
 */
import { knownDate } from '@grevy/api/unknown-date';
import type { ElementInstance, ProcessInstance } from '@grevy/api';
import type { HistoryReader } from './history-reader.js';
import { stateOf } from './instance-table.js';
import { cellsOf, type Columns, type Table } from './table.js';
import { isIn } from '../conditions.js';

interface LoggedEvent {
  readonly instance: ProcessInstance;
  readonly element: ElementInstance;
  readonly resource: string | null;
}

/**
 * Which element types get rows. Process mining infers gateways by itself, and a sub-process or a multi-instance body would
 * duplicate its contents.
 */
const IS_LOGGED: Readonly<Record<ElementInstance['type'], boolean>> = {
  START_EVENT: true,
  INTERMEDIATE_CATCH_EVENT: true,
  INTERMEDIATE_THROW_EVENT: true,
  BOUNDARY_EVENT: true,
  END_EVENT: true,
  SERVICE_TASK: true,
  RECEIVE_TASK: true,
  USER_TASK: true,
  MANUAL_TASK: true,
  TASK: true,
  BUSINESS_RULE_TASK: true,
  SCRIPT_TASK: true,
  SEND_TASK: true,
  CALL_ACTIVITY: true,
  PROCESS: false,
  SUB_PROCESS: false,
  EVENT_SUB_PROCESS: false,
  AD_HOC_SUB_PROCESS: false,
  AD_HOC_SUB_PROCESS_INNER_INSTANCE: false,
  MULTI_INSTANCE_BODY: false,
  EXCLUSIVE_GATEWAY: false,
  INCLUSIVE_GATEWAY: false,
  PARALLEL_GATEWAY: false,
  EVENT_BASED_GATEWAY: false,
  SEQUENCE_FLOW: false,
  UNSPECIFIED: false,
  UNKNOWN: false,
};

/** The first four names are those of the XES standard (IEEE 1849) as pm4py writes them in a table. */
const COLUMNS: Columns<LoggedEvent> = {
  'case:concept:name': ({ instance }) => instance.processInstanceKey,
  'concept:name': ({ element }) => element.elementName || element.elementId,
  'time:timestamp': ({ element }) => element.endDate,
  'org:resource': ({ resource }) => resource,
  start_timestamp: ({ element }) => knownDate(element.startDate),
  elementId: ({ element }) => element.elementId,
  elementType: ({ element }) => element.type,
  elementInstanceKey: ({ element }) => element.elementInstanceKey,
  'case:businessId': ({ instance }) => instance.businessId,
  'case:processDefinitionId': ({ instance }) => instance.processDefinitionId,
  'case:processDefinitionVersion': ({ instance }) => instance.processDefinitionVersion,
  'case:state': ({ instance }) => stateOf(instance),
  'case:tenantId': ({ instance }) => instance.tenantId,
};

export const EVENT_LOG_TABLE: Table = {
  summary: 'The event log of the process instances that a filter finds, as CSV or JSON lines',
  needs: [['PROCESS_DEFINITION.READ_PROCESS_INSTANCE']],
  columns: Object.keys(COLUMNS),
  trailingColumns: ['completedBy'],
  variablePrefix: 'case:var.',
  async *rowsOf(instances, reader) {
    const byKey = new Map(instances.map((each) => [each.processInstanceKey, each]));
    // The search below sorts by end date. Element instances that ended in the same millisecond are sorted by key, which is the
    // order in which they started.
    const completed = [isIn('state', ['COMPLETED'])];
    for await (const page of reader.partsOf('element-instances', [...byKey.keys()], completed, ['endDate'])) {
      const elements = page.filter(({ type }) => IS_LOGGED[type]);
      const { resources, completers } = await resourcesOf(elements, reader);
      yield elements.flatMap((element) => {
        const { processInstanceKey, elementInstanceKey } = element;
        const instance = byKey.get(processInstanceKey);
        if (instance === undefined) return [];
        const resource = resources.get(elementInstanceKey) || null;
        const cells = cellsOf(COLUMNS, { instance, element, resource });
        return [{ processInstanceKey, cells, trailingCells: [completers.get(elementInstanceKey) ?? null] }];
      });
    }
  },
};

/**
 * Looks up who worked on each element instance: the assignee and the completing user of a user task, or the job worker of any
 * other element. If an element has several tasks or jobs, the newest one is used.
 */
async function resourcesOf(
  elements: readonly ElementInstance[],
  reader: HistoryReader,
): Promise<Record<'resources' | 'completers', ReadonlyMap<string, string | null>>> {
  const partsOf = <Kind extends 'user-tasks' | 'jobs'>(kind: Kind, owners: readonly ElementInstance[]) => {
    const instanceKeys = new Set(owners.map(({ processInstanceKey }) => processInstanceKey));
    const elementKeys = owners.map(({ elementInstanceKey }) => elementInstanceKey);
    return reader.partsOf(kind, [...instanceKeys], [isIn('elementInstanceKey', elementKeys)]);
  };
  const isUserTask = ({ type }: ElementInstance) => type === 'USER_TASK';
  const others = elements.filter((each) => !isUserTask(each));
  const resources = new Map<string, string | null>();
  const completers = new Map<string, string | null>();
  for await (const tasks of partsOf('user-tasks', elements.filter(isUserTask))) {
    const byTask = await reader.completersOf(tasks);
    for (const { elementInstanceKey, userTaskKey, assignee } of tasks) {
      resources.set(elementInstanceKey, assignee);
      completers.set(elementInstanceKey, byTask.get(userTaskKey) ?? null);
    }
  }
  for await (const jobs of partsOf('jobs', others)) {
    for (const { elementInstanceKey, kind, worker } of jobs)
      if (kind === 'BPMN_ELEMENT') resources.set(elementInstanceKey, worker);
  }
  return { resources, completers };
}
