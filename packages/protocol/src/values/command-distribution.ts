/** COMMAND_DISTRIBUTION (spec 03 §8.7): a command is carried to other partitions. */
import type { Infer } from '../schema/description.js';
import { command, event } from '../schema/intents.js';
import { object } from '../schema/object.js';
import { batchOperationChunk } from './batch-operation-chunk.js';
import { batchOperationCreation } from './batch-operation-creation.js';
import { batchOperationLifecycleManagement } from './batch-operation-lifecycle-management.js';
import { businessIdClaim } from './business-id-claim.js';
import { catchUp } from './catch-up.js';
import { clusterVariable } from './cluster-variable.js';
import { clock } from './clock.js';
import { deployment } from './deployment.js';
import { globalListener } from './global-listener.js';
import { groupNames } from './group-names.js';
import { importValue } from './import.js';
import { jobPermit } from './job-permit.js';
import { jobPolicy } from './job-policy.js';
import { messageQueue } from './message-queue.js';
import { message } from './message.js';
import { messageSubscription } from './message-subscription.js';
import { processDraining } from './process-draining.js';
import { purge } from './purge.js';
import { resourceDeletion } from './resource-deletion.js';
import { scale } from './scale.js';
import { signal } from './signal.js';

/**
 * The value types of the commands that one partition can send to other partitions. The fields of COMMAND_DISTRIBUTION and the
 * engine's outbox are derived from this table. Its order is stored, so only append to it.
 */
export const EXCHANGED_VALUES = {
  DEPLOYMENT: deployment,
  RESOURCE_DELETION: resourceDeletion,
  SIGNAL: signal,
  MESSAGE_SUBSCRIPTION: messageSubscription,
  BATCH_OPERATION_CREATION: batchOperationCreation,
  BATCH_OPERATION_CHUNK: batchOperationChunk,
  BATCH_OPERATION_LIFECYCLE_MANAGEMENT: batchOperationLifecycleManagement,
  CLUSTER_VARIABLE: clusterVariable,
  CLOCK: clock,
  MESSAGE: message,
  GLOBAL_LISTENER: globalListener,
  PURGE: purge,
  SCALE: scale,
  GROUP_NAMES: groupNames,
  IMPORT: importValue,
  PROCESS_DRAINING: processDraining,
  MESSAGE_QUEUE: messageQueue,
  CATCH_UP: catchUp,
  BUSINESS_ID_CLAIM: businessIdClaim,
  JOB_POLICY: jobPolicy,
  JOB_PERMIT: jobPermit,
} as const;

export type DistributedValueType = 'NULL_VAL' | keyof typeof EXCHANGED_VALUES;

export const DISTRIBUTED_VALUE_TYPES = [
  'NULL_VAL',
  ...Object.keys(EXCHANGED_VALUES),
] as readonly DistributedValueType[];

const COMMAND_VALUES = { EMPTY: object(() => ({})), ...EXCHANGED_VALUES } as const;

export const commandDistribution = object((field) => ({
  /** In STARTED and FINISHED, the partition that distributes the command; otherwise the partition that receives it. */
  partitionId: field.int(),
  valueType: field.enumeration(DISTRIBUTED_VALUE_TYPES, 'NULL_VAL'),
  /** Intent of the distributed command. */
  intent: field.identifier('UNKNOWN'),
  /** The distributed command in STARTED, `EMPTY_COMMAND_VALUE` in all other intents. */
  commandValue: field.variant(COMMAND_VALUES),
}));
export type CommandDistributionValue = Infer<typeof commandDistribution>;

/** The command value of every intent but STARTED: `{}` in JSON. */
export const EMPTY_COMMAND_VALUE: CommandDistributionValue['commandValue'] = { type: 'EMPTY', value: {} };

export const commandDistributionIntents = {
  STARTED: event(0),
  DISTRIBUTING: event(1),
  ACKNOWLEDGE: command(2),
  ACKNOWLEDGED: event(3),
  FINISHED: event(4),
} as const;
