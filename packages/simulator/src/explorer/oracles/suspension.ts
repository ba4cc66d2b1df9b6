/**
 * Checks that a suspended instance makes no progress, that nothing stays deferred after a resumption, and that a draining
 * definition gets no new instance (spec 36 §2, §8).
 */
import type { AnyRecord, Key } from '@grevy/protocol';
import { rowsOf } from '../engine-rows.js';
import { type Oracle, Violation } from '../oracle.js';
import type { Product } from '../product.js';

/** The events that show progress of an instance, and so must not occur while it is suspended. */
const PROGRESS: ReadonlySet<string> = new Set([
  'PROCESS_INSTANCE ELEMENT_COMPLETING',
  'PROCESS_INSTANCE SEQUENCE_FLOW_TAKEN',
  'PROCESS_INSTANCE_MODIFICATION MODIFIED',
  'TIMER TRIGGERED',
  'PROCESS_MESSAGE_SUBSCRIPTION CORRELATED',
  'CONDITIONAL_SUBSCRIPTION TRIGGERED',
  'JOB COMPLETED',
  'JOB FAILED',
  'JOB ERROR_THROWN',
  'JOB_BATCH ACTIVATED',
  'USER_TASK ASSIGNING',
  'USER_TASK UPDATING',
  'USER_TASK COMPLETING',
]);

export function suspensionOracle(product: Product): Oracle {
  let checkedRecords = 0;
  const suspended = new Set<Key>();
  /** The deleted definitions, each as `<partition> <definition key>`. */
  const deleted = new Set<string>();
  /**
   * For each partition, the position of the last migration command that removed tokens from sequence flows. That command writes
   * SEQUENCE_FLOW_TAKEN to put the tokens back, which must not be reported as progress of a suspended instance.
   */
  const tokenMigrations = new Map<number, number>();
  /**
   * For each partition, the position of the last migration command. A migration may update user tasks of a suspended instance,
   * which must not be reported as forbidden progress.
   */
  const migrations = new Map<number, number>();
  const follow = (event: AnyRecord): void => {
    const { valueType, intent, key, value, partitionId, sourceRecordPosition } = event;
    if (intent === 'SEQUENCE_FLOW_DELETED') tokenMigrations.set(partitionId, sourceRecordPosition);
    if (intent === 'SEQUENCE_FLOW_TAKEN' && tokenMigrations.get(partitionId) === sourceRecordPosition) return;
    if (intent === 'ELEMENT_MIGRATED') migrations.set(partitionId, sourceRecordPosition);
    const isTaskChange = valueType === 'USER_TASK' && (intent === 'ASSIGNING' || intent === 'UPDATING');
    if (isTaskChange && migrations.get(partitionId) === sourceRecordPosition) return;
    if (valueType === 'PROCESS_INSTANCE_SUSPENSION' && intent === 'SUSPENDED') suspended.add(key);
    if (valueType === 'PROCESS_INSTANCE_SUSPENSION' && intent === 'RESUMED') suspended.delete(key);
    if (valueType === 'PROCESS' && intent === 'DELETING')
      deleted.add(`${partitionId} ${value.processDefinitionKey}`);
    if (valueType === 'PROCESS_INSTANCE' && value.bpmnElementType === 'PROCESS') {
      // A canceled instance no longer counts as suspended, because the listeners of the cancellation have to run.
      if (intent === 'ELEMENT_TERMINATING') suspended.delete(key);
      const isGained = intent === 'ELEMENT_ACTIVATING' || intent === 'ELEMENT_MIGRATED';
      if (isGained && deleted.has(`${partitionId} ${value.processDefinitionKey}`))
        throw new Violation('draining: a deleted definition gets no instance', `${key} has ${intent}`);
    }
    const moved = PROGRESS.has(`${valueType} ${intent}`)
      ? instancesOf(event).find((each) => suspended.has(each))
      : undefined;
    if (moved !== undefined)
      throw new Violation(`suspension: a suspended instance has no ${valueType} ${intent}`, String(moved));
  };
  const inspect = (): void => {
    for (const record of product.records.slice(checkedRecords))
      if (record.recordType === 'EVENT') follow(record);
    checkedRecords = product.records.length;
    checkNothingStaysBehind(product);
  };
  return { afterCall: inspect, inspect };
}

function instancesOf({ valueType, value }: AnyRecord): readonly Key[] {
  if (valueType === 'JOB_BATCH') return value.jobs.map(({ processInstanceKey }) => processInstanceKey);
  return 'processInstanceKey' in value ? [value.processInstanceKey] : [];
}

function checkNothingStaysBehind(product: Product): void {
  const suspended = new Set(rowsOf(product, (state) => state.suspensions.table).map(({ key }) => key));
  const ofMessages = rowsOf(product, (state) => state.messageSubscriptions.table);
  const isClosed = ({
    value,
  }: {
    readonly value: { readonly elementInstanceKey: Key; readonly messageName: string };
  }) =>
    !ofMessages.some(
      (other) =>
        other.value.elementInstanceKey === value.elementInstanceKey &&
        other.value.messageName === value.messageName,
    );
  const held = {
    job: rowsOf(product, (state) => state.jobs).filter(
      ({ state }) => state === 'SUSPENDED' || state.endsWith('_KEPT'),
    ),
    // Start timers are excluded, because searches/start-timers.ts checks whether they are paused.
    timer: rowsOf(product, (state) => state.timers.table).filter(
      ({ isSuspended, value }) => isSuspended && value.elementInstanceKey > 0,
    ),
    command: rowsOf(product, (state) => state.suspensions.deferredCommands).map((value) => ({ value })),
    'message subscription': rowsOf(product, (state) => state.processMessageSubscriptions.table)
      .filter(({ value }) => hasBeenSuspended(product, value.processInstanceKey))
      .filter(isClosed),
  };
  for (const [kind, rows] of Object.entries(held)) {
    const left = rows.find(({ value }) => !suspended.has(value.processInstanceKey));
    if (left !== undefined)
      throw new Violation(
        `suspension: no ${kind} stays behind after a resumption`,
        JSON.stringify(left.value),
      );
  }
}

function hasBeenSuspended({ records }: Product, processInstanceKey: Key): boolean {
  return records.some(({ intent, key }) => intent === 'SUSPENDED' && key === processInstanceKey);
}
