/** Maps records to spans. A span is built from the record that ends it, so no span is kept while an instance waits. */
import type { Attributes } from '@opentelemetry/api';
import {
  type AnyRecord,
  type Key,
  keyToText,
  NO_CATCH_EVENT_FOUND,
  NO_KEY,
  type RecordOf,
  type RemoteSpan,
  remoteSpanOf,
  type ValueType,
} from '@grevy/protocol';

/** The entities whose lifetimes are spans. */
const ENTITY_TYPES: ReadonlySet<ValueType> = new Set(['PROCESS_INSTANCE', 'JOB', 'INCIDENT']);

export const TRACED_VALUE_TYPES: ReadonlySet<ValueType> = ENTITY_TYPES.union(
  new Set<ValueType>([
    'PROCESS_INSTANCE_CREATION',
    'MESSAGE_SUBSCRIPTION',
    'MESSAGE_START_EVENT_SUBSCRIPTION',
  ]),
);

/** The span of `key` in the trace of a process instance. */
export interface SpanReference {
  readonly processInstanceKey: Key;
  readonly key: Key;
}

/** A span that ends at the time of its record. */
export interface RecordSpan {
  readonly name: string;
  /** The process instance whose trace the span belongs to. */
  readonly processInstanceKey: Key;
  /** The key of the entity whose lifetime the span covers, or undefined for a span without duration. */
  readonly key?: Key;
  /** The key of the parent span, or `NO_KEY` for the root of a trace. */
  readonly parentKey: Key;
  readonly attributes: Attributes;
  readonly link?: SpanReference | RemoteSpan;
  /** The span's error, if any. Its message may contain the values of variables. */
  readonly error?: { readonly type: string; readonly message: string };
}

/** Whether the record creates or activates its entity, and so marks the start time of that entity's span. */
export function startsSpan({ valueType, intent }: AnyRecord): boolean {
  return ENTITY_TYPES.has(valueType) && (intent === 'ELEMENT_ACTIVATING' || intent === 'CREATED');
}

export function spanOf(record: AnyRecord): RecordSpan | undefined {
  if (record.valueType === 'PROCESS_INSTANCE') return elementSpan(record) ?? callSpan(record);
  if (record.valueType === 'JOB') return jobSpan(record);
  return record.valueType === 'INCIDENT' ? incidentSpan(record) : requestSpan(record);
}

/**
 * Returns a span that links an instance to the request that has started it or sent it a message. The root span cannot have that
 * link, because it is built from the instance's last record.
 */
function requestSpan({ valueType, intent, value }: AnyRecord): RecordSpan | undefined {
  const isStart = valueType === 'PROCESS_INSTANCE_CREATION' && intent === 'CREATED';
  const isMessage =
    (valueType === 'MESSAGE_SUBSCRIPTION' || valueType === 'MESSAGE_START_EVENT_SUBSCRIPTION') &&
    intent === 'CORRELATED';
  if (!isStart && !isMessage) return undefined;
  const link = remoteSpanOf(value.traceparent);
  if (link === undefined) return undefined;
  const { processInstanceKey, bpmnProcessId, tenantId } = value;
  return {
    name: 'messageName' in value ? `message ${value.messageName}` : `start ${bpmnProcessId}`,
    processInstanceKey,
    parentKey: 'elementInstanceKey' in value ? value.elementInstanceKey : processInstanceKey,
    attributes: {
      'bpmn.process.id': bpmnProcessId,
      'bpmn.process_instance.key': keyToText(processInstanceKey),
      'bpmn.tenant.id': tenantId,
    },
    link,
  };
}

function elementSpan({ key, intent, value }: RecordOf<'PROCESS_INSTANCE'>): RecordSpan | undefined {
  if (intent !== 'ELEMENT_COMPLETED' && intent !== 'ELEMENT_TERMINATED') return undefined;
  const { processInstanceKey, parentProcessInstanceKey, bpmnEventType, businessId, tags } = value;
  const isCalled = value.bpmnElementType === 'PROCESS' && parentProcessInstanceKey !== NO_KEY;
  return {
    name: value.elementId,
    processInstanceKey,
    key,
    parentKey: value.flowScopeKey,
    attributes: {
      ...elementAttributes(value, key),
      'bpmn.process.version': value.version,
      'bpmn.element.type': value.bpmnElementType,
      'bpmn.outcome': intent === 'ELEMENT_COMPLETED' ? 'completed' : 'terminated',
      ...(bpmnEventType !== 'UNSPECIFIED' && { 'bpmn.event.type': bpmnEventType }),
      ...(businessId !== '' && { 'bpmn.process_instance.business_id': businessId }),
      ...(tags.length > 0 && { 'bpmn.process_instance.tags': [...tags] }),
    },
    ...(isCalled && {
      link: { processInstanceKey: parentProcessInstanceKey, key: value.parentElementInstanceKey },
    }),
  };
}

/**
 * Returns a separate span that links a call activity to the called instance, because the call activity's own records do not name
 * that instance.
 */
function callSpan({ key, intent, value }: RecordOf<'PROCESS_INSTANCE'>): RecordSpan | undefined {
  const isProcessStart = intent === 'ELEMENT_ACTIVATING' && value.bpmnElementType === 'PROCESS';
  if (!isProcessStart || value.parentProcessInstanceKey === NO_KEY) return undefined;
  return {
    name: `call ${value.bpmnProcessId}`,
    processInstanceKey: value.parentProcessInstanceKey,
    parentKey: value.parentElementInstanceKey,
    attributes: {
      'bpmn.process_instance.key': keyToText(value.parentProcessInstanceKey),
      'bpmn.called_process.id': value.bpmnProcessId,
      'bpmn.called_process_instance.key': keyToText(key),
      'bpmn.tenant.id': value.tenantId,
    },
    link: { processInstanceKey: key, key },
  };
}

const JOB_OUTCOMES: Partial<Record<RecordOf<'JOB'>['intent'], string>> = {
  COMPLETED: 'completed',
  CANCELED: 'canceled',
  ERROR_THROWN: 'error_thrown',
  FAILED: 'failed',
  TIMED_OUT: 'timed_out',
};

function jobSpan({ key, intent, value }: RecordOf<'JOB'>): RecordSpan | undefined {
  const outcome = JOB_OUTCOMES[intent];
  if (outcome === undefined) return undefined;
  const { processInstanceKey, elementInstanceKey, type, worker, errorCode, jobListenerEventType } = value;
  const attributes = {
    ...elementAttributes(value, elementInstanceKey),
    'bpmn.job.key': keyToText(key),
    'bpmn.job.type': type,
    'bpmn.job.kind': value.jobKind,
    'bpmn.job.retries': value.retries,
    'bpmn.outcome': outcome,
    ...(worker !== '' && { 'bpmn.job.worker': worker }),
    ...(jobListenerEventType !== 'UNSPECIFIED' && { 'bpmn.job.listener_event': jobListenerEventType }),
    ...(intent === 'ERROR_THROWN' && { 'bpmn.error.code': errorCode }),
  };
  // If no event catches a thrown BPMN error, the job remains and gets an incident. So this counts as a failed attempt, and not as
  // the end of the job.
  const isUncaught = intent === 'ERROR_THROWN' && value.elementId === NO_CATCH_EVENT_FOUND;
  if (intent !== 'FAILED' && intent !== 'TIMED_OUT' && !isUncaught) {
    return { name: `job ${type}`, processInstanceKey, key, parentKey: elementInstanceKey, attributes };
  }
  const error = { type: intent, message: intent === 'TIMED_OUT' ? '' : value.errorMessage };
  return { name: `failed attempt ${type}`, processInstanceKey, parentKey: key, attributes, error };
}

/**
 * Returns a span for the creation or resolution of an incident. It is sent at once, because the enclosing spans stay open until
 * the incident is resolved.
 */
function incidentSpan({ key, intent, value }: RecordOf<'INCIDENT'>): RecordSpan | undefined {
  if (intent !== 'CREATED' && intent !== 'RESOLVED') return undefined;
  const { processInstanceKey, elementInstanceKey, errorType, errorMessage, jobKey } = value;
  const common = {
    processInstanceKey,
    parentKey: elementInstanceKey,
    attributes: {
      ...elementAttributes(value, elementInstanceKey),
      'bpmn.incident.key': keyToText(key),
      ...(jobKey !== NO_KEY && { 'bpmn.job.key': keyToText(jobKey) }),
    },
  };
  return intent === 'CREATED'
    ? { ...common, name: `incident ${errorType}`, error: { type: errorType, message: errorMessage } }
    : { ...common, name: `resolve ${errorType}`, key };
}

function elementAttributes(
  value: RecordOf<'PROCESS_INSTANCE' | 'JOB' | 'INCIDENT'>['value'],
  elementInstanceKey: Key,
): Attributes {
  return {
    'bpmn.process.id': value.bpmnProcessId,
    'bpmn.process_definition.key': keyToText(value.processDefinitionKey),
    'bpmn.process_instance.key': keyToText(value.processInstanceKey),
    // After an uncaught BPMN error, the records of the job and its incident have the marker `NO_CATCH_EVENT_FOUND` instead of an
    // element ID. The attribute is then omitted.
    ...(value.elementId !== NO_CATCH_EVENT_FOUND && { 'bpmn.element.id': value.elementId }),
    'bpmn.element_instance.key': keyToText(elementInstanceKey),
    'bpmn.tenant.id': value.tenantId,
  };
}
