/** Implements `client.cases` and `client.userTasks.getWithForm` for a test engine, which has no read model. */
import { replyTo } from '@grevy/api';
import type { Case, CaseInstance } from '@grevy/client';
import { formOfTask } from '@grevy/engine';
import type { CaseReader } from '@grevy/gateway';
import {
  type Access,
  hasAccessToTenant,
  type Key,
  keyFromText,
  keyToText,
  NO_KEY,
  partitionOfKey,
  type RecordOf,
} from '@grevy/protocol';
import type { MemoryPartitions } from '../partition/memory-partitions.js';
import { recordedUserTasks } from '../user-tasks/recorded-user-tasks.js';
import { pollUntilTimeout } from './poll-until-timeout.js';
import { RecordedHistory } from './recorded-history.js';
import { waitStatesOf } from './waiting-token.js';

export function caseReaderOf(partitions: MemoryPartitions): CaseReader {
  const historyOf = (key: Key) =>
    new RecordedHistory(
      partitions.records.filter(({ partitionId }) => partitionId === partitionOfKey(key)),
      key,
    );
  return {
    async readCase(processInstanceKey, { fetchVariables }, access) {
      const key = keyOf(processInstanceKey);
      const instance = instancesOf(partitions, access).get(key);
      if (instance === undefined) return undefined;
      const history = historyOf(key);
      const { state } = partitions.partitionOf(key);
      const runningKeys = history.instanceKeys
        .filter((each) => !state.suspensions.has(each))
        .map((each) => keyToText(each));
      const incidents = history.incidents().map(({ incident }) => incident);
      const found: Omit<Case, 'variables'> = {
        instance: { ...instance, hasIncident: incidents.length > 0 },
        waitingFor: history.instanceKeys.flatMap((each) => waitStatesOf(state, each)),
        userTasks: recordedUserTasks(partitions.records)
          .map(({ row }) => row)
          .filter((task) => task.state === 'CREATED' && runningKeys.includes(task.processInstanceKey)),
        incidents,
        hasMoreItems: false,
      };
      return {
        found,
        variables: history
          .variablesAt(key, Infinity)
          .filter(({ name }) => fetchVariables?.includes(name) ?? true),
      };
    },

    async findCases({ processDefinitionId, businessId, tenantId }, access) {
      const named = [...instancesOf(partitions, access).values()].filter(
        (each) =>
          each.businessId === businessId &&
          each.processDefinitionId === processDefinitionId &&
          each.parentProcessInstanceKey === null &&
          each.tenantId === (tenantId ?? each.tenantId),
      );
      const running = named.filter(({ endDate }) => endDate === null);
      return (running.length > 0 ? running.slice(-2) : named.slice(-1)).map(
        (each) => each.processInstanceKey,
      );
    },

    async readTask(userTaskKey, access) {
      const task = recordedUserTasks(partitions.records).find(
        ({ row }) => row.userTaskKey === userTaskKey,
      )?.row;
      if (task === undefined || !hasAccessToTenant(access, task.tenantId)) return undefined;
      const [key, scope] = [keyOf(task.processInstanceKey), keyOf(task.elementInstanceKey)];
      const history = historyOf(key);
      const form = formOfTask(partitions.partitionOf(key).state, {
        formKey: keyOf(task.formKey),
        externalFormReference: task.externalFormReference ?? '',
        processDefinitionKey: keyOf(task.processDefinitionKey),
        tenantId: task.tenantId,
      });
      const variables = history.variablesAt(scope, history.element(scope)?.until ?? Infinity);
      return { userTask: task, form: typeof form === 'string' ? form : undefined, variables };
    },

    async awaitReply(request, access, signal) {
      const key = keyOf(request.processInstanceKey);
      if (!instancesOf(partitions, access).has(key)) return undefined;
      const read = () => {
        const history = historyOf(key);
        const arrival = history.arrivals.find(({ messageKey }) => messageKey === keyOf(request.messageKey));
        return arrival && replyTo(history, arrival, request);
      };
      return pollUntilTimeout(
        partitions,
        request.requestTimeout,
        signal,
        read,
        (reply) => reply?.status === 'TIMEOUT',
      );
    },
  };
}

type RecordedInstance = Omit<CaseInstance, 'hasIncident'> & {
  readonly parentProcessInstanceKey: string | null;
};

/** Returns the process instances of the caller's tenants by key, in the order of their starts. */
function instancesOf(partitions: MemoryPartitions, access: Access): ReadonlyMap<Key, RecordedInstance> {
  const instances = new Map<Key, RecordedInstance>();
  for (const record of partitions.records) {
    if (record.recordType !== 'EVENT') continue;
    if (record.valueType === 'PROCESS_INSTANCE_BUSINESS_ID') {
      const { processInstanceKey, businessId } = record.value;
      const known = instances.get(processInstanceKey);
      if (known !== undefined) instances.set(processInstanceKey, { ...known, businessId });
    } else if (record.valueType === 'PROCESS_INSTANCE' && record.value.bpmnElementType === 'PROCESS') {
      const isSuspended = partitions.partitionOf(record.key).state.suspensions.has(record.key);
      if (hasAccessToTenant(access, record.value.tenantId))
        instances.set(record.key, instanceAfter(record, instances.get(record.key), isSuspended));
    }
  }
  return instances;
}

function instanceAfter(
  { key, intent, timestamp, value }: RecordOf<'PROCESS_INSTANCE'>,
  known: RecordedInstance | undefined,
  isSuspended: boolean,
): RecordedInstance {
  const date = new Date(timestamp).toISOString();
  const end =
    intent === 'ELEMENT_COMPLETED' ? 'COMPLETED' : intent === 'ELEMENT_TERMINATED' ? 'TERMINATED' : undefined;
  return {
    processInstanceKey: keyToText(key),
    parentProcessInstanceKey:
      value.parentProcessInstanceKey === NO_KEY ? null : keyToText(value.parentProcessInstanceKey),
    state: end ?? (isSuspended ? 'SUSPENDED' : 'ACTIVE'),
    businessId: known?.businessId ?? (value.businessId || null),
    processDefinitionId: value.bpmnProcessId,
    processDefinitionVersion: value.version,
    processDefinitionKey: keyToText(value.processDefinitionKey),
    startDate: known?.startDate ?? date,
    endDate: end === undefined ? null : date,
    tags: known?.tags ?? value.tags,
    tenantId: value.tenantId,
  };
}

function keyOf(text: string | null): Key {
  return keyFromText(text ?? '') ?? NO_KEY;
}
