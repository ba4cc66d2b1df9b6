/** Checks that a scenario has the same outcome on one partition as on several. */
import type { AnyRecord, MessageSubscriptionValue, RecordOf } from '@grevy/protocol';
import { rowsOf } from '../../engine-rows.js';
import type { Oracle } from '../../oracle.js';
import type { Product } from '../../product.js';
import type { Outcome } from './outcome.js';
import { TwinRun } from './twin-run.js';

export function partitionsOracle(product: Product): Oracle {
  const { installation } = product;
  return new TwinRun(product, {
    rule: 'partitions: the outcome is the same on one and on several',
    installation: { ...installation, brokers: 1, partitions: installation.partitions === 1 ? 3 : 1 },
    isSentTwice: () => false,
    hadChoice,
  });
}

/**
 * Whether the last step's outcome may legitimately depend on the partitioning. docs/concepts/architecture.md lists these cases.
 */
export function hadChoice(outcome: Outcome): boolean {
  return outcome.records.some((record) => {
    const { valueType, intent, value, rejectionType, rejectionReason } = record;
    if (valueType === 'JOB_BATCH')
      return value.jobs.length >= value.maxJobsToActivate || isLimited(outcome, value.type);
    if (valueType === 'RESOURCE_DELETION') return rejectionType === 'INVALID_STATE';
    if (valueType === 'PROCESS_INSTANCE_MODIFICATION') return missesElementOfOtherPartition(outcome, record);
    // A signal can be rejected because its sender may not update a waiting instance. Only that instance's partition rejects it
    // (spec 32 §4.1), so the outcome depends on the number of partitions. Signal start events cause no such difference, because
    // every partition has them.
    if (valueType === 'SIGNAL')
      return rejectionType === 'FORBIDDEN' && rejectionReason.includes("'UPDATE_PROCESS_INSTANCE'");
    if (valueType !== 'MESSAGE_SUBSCRIPTION' || intent !== 'CORRELATING') return false;
    return (
      hasRival(outcome, value) || startsAtEventSubProcess(outcome, value) || stopsMovingToken(outcome, record)
    );
  });
}

/** Whether a modification was rejected because it terminates an element instance that lives on another partition. */
function missesElementOfOtherPartition(
  { product }: Outcome,
  { partitionId, rejectionReason, value }: RecordOf<'PROCESS_INSTANCE_MODIFICATION'>,
): boolean {
  return (
    rejectionReason.includes('terminate instructions with an element instance that could not be found') &&
    value.terminateInstructions.some(({ elementInstanceKey }) =>
      product.partitionIds.some(
        (id) => id !== partitionId && product.stateOf(id).elementInstances.has(elementInstanceKey),
      ),
    )
  );
}

/**
 * Whether a job policy limits the job type. The partitions then share the limit, so the order in which jobs are activated depends
 * on the number of partitions.
 */
function isLimited({ product }: Outcome, jobType: string): boolean {
  return [...product.stateOf(1).jobPolicies.all()].some(
    ({ value }) => value.jobType === jobType && value.maxActive + value.rateActivations > 0,
  );
}

/** Whether another instance of the process has waited for the same message. */
function hasRival({ product, records }: Outcome, chosen: MessageSubscriptionValue): boolean {
  const subscriptions = [
    ...rowsOf(product, (state) => state.messageSubscriptions.table),
    ...records.filter((record) => record.valueType === 'MESSAGE_SUBSCRIPTION'),
  ];
  const shared = ['tenantId', 'bpmnProcessId', 'messageName', 'correlationKey'] as const;
  return subscriptions.some(
    ({ value }) =>
      value.processInstanceKey !== chosen.processInstanceKey &&
      shared.every((field) => value[field] === chosen[field]),
  );
}

/**
 * Whether a start instruction started the instance at an event sub-process. The outcome then depends on timing: the sub-process
 * may start before a buffered message arrives, because the message's subscription is still being opened.
 */
function startsAtEventSubProcess(
  { records }: Outcome,
  { processInstanceKey }: MessageSubscriptionValue,
): boolean {
  const startedIds = records.flatMap(({ valueType, value }) =>
    valueType === 'PROCESS_INSTANCE_CREATION' && value.processInstanceKey === processInstanceKey
      ? value.startInstructions.map(({ elementId }) => elementId)
      : [],
  );
  return records.some(
    ({ valueType, value }) =>
      valueType === 'PROCESS_INSTANCE' &&
      value.bpmnElementType === 'EVENT_SUB_PROCESS' &&
      startedIds.includes(value.elementId),
  );
}

/**
 * Whether a buffered message was correlated so quickly that it interrupted a token between two wait states. That can happen only
 * if the message and the instance are on the same partition. A message from another partition arrives after the token has reached
 * its next wait state.
 */
function stopsMovingToken({ records }: Outcome, correlating: AnyRecord): boolean {
  const batch = records.filter(
    ({ partitionId, sourceRecordPosition }) =>
      partitionId === correlating.partitionId && sourceRecordPosition === correlating.sourceRecordPosition,
  );
  const isBuffered = batch.some(({ key, intent }) => key === correlating.key && intent === 'CREATED');
  return (
    isBuffered &&
    batch.some(
      ({ recordType, intent, position }) =>
        position > correlating.position &&
        recordType === 'COMMAND_REJECTION' &&
        (intent === 'ACTIVATE_ELEMENT' || intent === 'COMPLETE_ELEMENT'),
    )
  );
}
