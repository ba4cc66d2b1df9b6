/** Checks that `caught error()` returns an error that was thrown in the process instance that reads it (spec 11 §11.11.4). */
import type { AnyRecord, Key, RecordOf } from '@grevy/protocol';
import { ERROR_VARIABLE } from '../models/names.js';
import { type Oracle, Violation } from '../oracle.js';
import type { Product } from '../product.js';

interface Thrown {
  /** The error code. It is absent for an error end event, because no log record contains that event's code. */
  readonly code?: string;
  readonly message: string;
  readonly elementId: string;
}

export function caughtErrorsOracle(product: Product): Oracle {
  return {
    inspect() {
      for (const id of product.partitionIds)
        checkCaughtErrors(product.records.filter(({ partitionId }) => partitionId === id));
    },
  };
}

/** Checks the caught errors in the records of one partition. */
export function checkCaughtErrors(records: readonly AnyRecord[]): void {
  const events = records.filter(({ recordType }) => recordType === 'EVENT');
  const errorsOfInstances = new Map<Key, readonly Thrown[]>();
  /**
   * The instances that were migrated or modified. In such an instance, an error event can be activated although no error was
   * thrown.
   */
  const repaired = new Set<Key>();
  let element: RecordOf<'PROCESS_INSTANCE'> | undefined;
  for (const [index, event] of events.entries()) {
    const { valueType, value } = event;
    if (valueType === 'PROCESS_INSTANCE') element = event;
    if (valueType === 'PROCESS_INSTANCE_MIGRATION' || valueType === 'PROCESS_INSTANCE_MODIFICATION')
      repaired.add(value.processInstanceKey);
    if (valueType === 'PROCESS_EVENT') {
      const earlier = errorsOfInstances.get(value.processInstanceKey) ?? [];
      errorsOfInstances.set(value.processInstanceKey, earlier.concat(thrownBy(events[index - 1]) ?? []));
    }
    const isMapping =
      element?.intent === 'ELEMENT_COMPLETING' &&
      element.value.bpmnEventType === 'ERROR' &&
      element.sourceRecordPosition === event.sourceRecordPosition;
    if (!isMapping || valueType !== 'VARIABLE' || value.name !== ERROR_VARIABLE) continue;
    const found = JSON.parse(value.value) as Thrown | null;
    const errors = errorsOfInstances.get(value.processInstanceKey) ?? [];
    const isRight =
      found === null
        ? errors.length === 0 || repaired.has(value.processInstanceKey)
        : errors.some((error) => matches(found, error));
    if (!isRight)
      throw new Violation(
        'caught errors: an event reads a thrown error',
        `the record at ${event.position} has ${value.value}`,
      );
  }
}

function thrownBy(event: AnyRecord | undefined): Thrown | undefined {
  if (event?.valueType === 'JOB' && event.intent === 'ERROR_THROWN') {
    const { errorCode, errorMessage, elementId } = event.value;
    return { code: errorCode, message: errorMessage, elementId };
  }
  if (event?.valueType !== 'PROCESS_INSTANCE') return undefined;
  const { bpmnElementType, bpmnEventType, elementId } = event.value;
  return bpmnElementType === 'END_EVENT' && bpmnEventType === 'ERROR'
    ? { message: '', elementId }
    : undefined;
}

function matches(found: Thrown, { code = found.code, message, elementId }: Thrown): boolean {
  return found.code === code && found.message === message && found.elementId === elementId;
}
