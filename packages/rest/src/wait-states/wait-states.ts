/** What elements wait for, in the form that the contract has for it. The reasons come from the read model. */
import { MAX_PAGE_ITEMS, type ProcessInstance, RUNNING_INSTANCE_STATES, type WaitState } from '@grevy/api';
import type { Filter, Row } from '@grevy/read-model';
import type { Call } from '../call.js';
import { MAX_WAITING_INSTANCES } from '../limits.js';

export interface WaitStates {
  readonly rows: readonly Row[];
  /** More instances run than are looked at. */
  readonly isIncomplete: boolean;
}

/** The wait states of the instances that the filter names; of some running ones if it names none. */
export async function waitStates(filter: Filter, call: Call): Promise<WaitStates> {
  const readModel = await call.readModel();
  const rows: Row[] = [];
  const { instances, isIncomplete } = await instancesOf(filter, call);
  for (const instance of instances) {
    const processInstanceKey = instance.processInstanceKey;
    const places = await readModel.ask('waiting-reasons', { processInstanceKey }, call.access);
    rows.push(...places.flatMap<Row>((place) => waitStateOf(place, instance) ?? []));
  }
  return { rows, isIncomplete };
}

export async function waitStatesOfInstance(processInstanceKey: string, call: Call): Promise<readonly Row[]> {
  const { rows } = await waitStates(
    {
      kind: 'field',
      field: 'processInstanceKey',
      comparison: { operator: '$eq', value: processInstanceKey },
    },
    call,
  );
  return rows;
}

async function instancesOf(filter: Filter, call: Call) {
  const readModel = await call.readModel();
  const named = namedBy(filter, 'processInstanceKey');
  const elements = namedBy(filter, 'elementInstanceKey');
  const found = await Promise.all(
    elements.map((key) => readModel.find('element-instances', key, call.access)),
  );
  // A process instance waits too, for its listeners and event sub-processes. Its own key is then that of the element instance.
  const value = [...named, ...elements.map((key, index) => found[index]?.processInstanceKey ?? key)];
  const isNamed = named.length + elements.length > 0;
  const roots = namedBy(filter, 'rootProcessInstanceKey');
  const isAmong = (field: string, keys: readonly string[]): Filter => ({
    kind: 'field',
    field,
    comparison: { operator: '$in', value: keys },
  });
  const filters: readonly Filter[] = isNamed
    ? [isAmong('processInstanceKey', value)]
    : [
        isAmong('state', RUNNING_INSTANCE_STATES),
        ...(roots.length > 0 ? [isAmong('rootProcessInstanceKey', roots)] : []),
      ];
  const { items, totalItems, hasMoreTotalItems } = await readModel.search(
    'process-instances',
    {
      filter: { kind: 'all', filters },
      sort: [],
      page: { kind: 'offset', from: 0, limit: isNamed ? MAX_PAGE_ITEMS : MAX_WAITING_INSTANCES },
    },
    call.access,
  );
  return { instances: items, isIncomplete: hasMoreTotalItems || totalItems > items.length };
}

/** The keys that a field must be equal to. */
function namedBy(filter: Filter, field: string): readonly string[] {
  if (filter.kind === 'all') return filter.filters.flatMap((each) => namedBy(each, field));
  if (filter.kind !== 'field' || filter.field !== field) return [];
  const { operator, value } = filter.comparison;
  if (operator === '$eq') return [String(value)];
  return operator === '$in' ? value.map(String) : [];
}

function waitStateOf(place: WaitState, instance: ProcessInstance): Row | undefined {
  const details = detailsOf(place.reason);
  if (details === undefined || place.elementInstanceKey === null) return undefined;
  return {
    rootProcessInstanceKey: instance.rootProcessInstanceKey,
    processInstanceKey: instance.processInstanceKey,
    elementInstanceKey: place.elementInstanceKey,
    elementId: place.elementId,
    elementType: place.elementType,
    tenantId: instance.tenantId,
    bpmnProcessId: instance.processDefinitionId,
    waitStateType: details.waitStateType,
    details,
  };
}

/** Undefined for reasons that the contract does not have; `/grevy` shows them. */
function detailsOf(reason: WaitState['reason']): (Row & { readonly waitStateType: string }) | undefined {
  switch (reason.kind) {
    case 'JOB':
    case 'JOB_ACTIVATED':
    case 'JOB_BACKOFF': {
      const { jobKey, jobType, jobKind, listenerEventType, retries } = reason;
      return { waitStateType: 'JOB', jobKey, jobType, jobKind, listenerEventType, retries };
    }
    case 'MESSAGE': {
      const { messageName, correlationKey } = reason;
      return { waitStateType: 'MESSAGE', messageName, correlationKey };
    }
    case 'TIMER':
      return { waitStateType: 'TIMER', dueDate: Date.parse(reason.dueDate), repetitions: reason.repetitions };
    case 'SIGNAL':
      return { waitStateType: 'SIGNAL', signalName: reason.signalName };
    case 'CONDITION':
      return { waitStateType: 'CONDITION', expression: reason.condition, events: reason.variableEvents };
    case 'USER_TASK':
      return { waitStateType: 'USER_TASK', taskKey: reason.jobKey, dueDate: reason.dueDate };
    default:
      return undefined;
  }
}
