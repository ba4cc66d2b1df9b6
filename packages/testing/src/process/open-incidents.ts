/** The incidents that keep a process instance from going on: its own, and those of the instances that it has called. */
import type { AnyRecord, Key } from '@grevy/protocol';

export interface ProcessIncident {
  readonly errorType: string;
  readonly errorMessage: string;
  readonly elementId: string;
  /** The id of the called process, if the incident is in a called instance. */
  readonly calledProcessId?: string;
}

export interface OpenIncident {
  readonly incident: ProcessIncident;
  /** The call activities that lead to the incident, outermost first. */
  readonly callActivityIds: readonly string[];
}

/** Returns the open incidents of an instance and its called instances, in the order in which they were raised. */
export function openIncidents(
  records: readonly AnyRecord[],
  processInstanceKey: Key,
): readonly OpenIncident[] {
  /** Maps the instance and each instance that it has called to the keys of the call activities that lead there. */
  const callers = new Map<Key, readonly Key[]>([[processInstanceKey, []]]);
  const callActivityIds = new Map<Key, string>();
  const open = new Map<Key, { readonly incident: ProcessIncident; readonly callerKeys: readonly Key[] }>();
  for (const record of records) {
    if (record.recordType !== 'EVENT') continue;
    if (record.valueType === 'PROCESS_INSTANCE') {
      const { bpmnElementType, elementId, parentProcessInstanceKey, parentElementInstanceKey } = record.value;
      if (bpmnElementType === 'CALL_ACTIVITY') callActivityIds.set(record.key, elementId);
      const above = bpmnElementType === 'PROCESS' ? callers.get(parentProcessInstanceKey) : undefined;
      if (above !== undefined) callers.set(record.key, [...above, parentElementInstanceKey]);
    } else if (record.valueType === 'INCIDENT') {
      const { errorType, errorMessage, elementId, bpmnProcessId } = record.value;
      const callerKeys = callers.get(record.value.processInstanceKey);
      if (callerKeys === undefined) continue;
      const called = callerKeys.length === 0 ? {} : { calledProcessId: bpmnProcessId };
      if (record.intent === 'RESOLVED') open.delete(record.key);
      else open.set(record.key, { incident: { errorType, errorMessage, elementId, ...called }, callerKeys });
    }
  }
  return [...open.values()].map(({ incident, callerKeys }) => ({
    incident,
    callActivityIds: callerKeys.flatMap((key) => callActivityIds.get(key) ?? []),
  }));
}
