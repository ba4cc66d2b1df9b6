/**
 * Assigns each command its class for back-pressure (spec 15 §7). The compiler requires a row for each value type that has
 * commands.
 */
import type { DueCommand, EngineState } from '@grevy/engine';
import type { AnyRecord, CommandIntentOf, ValueType } from '@grevy/protocol';

/**
 * The back-pressure class of a command: `finishing` completes accepted work, `repair` is an operator's repair or administration,
 * and `new` starts new work.
 */
export type CommandClass = 'finishing' | 'repair' | 'new';

/**
 * How back-pressure treats a command. An `exempt` command is never rejected, and does not use up the capacity of any command
 * class.
 */
export type Admission = CommandClass | 'exempt';

type Row<V extends ValueType> = readonly [commandClass: CommandClass, ...exempt: CommandIntentOf<V>[]];

const CLASSES: { readonly [V in ValueType as CommandIntentOf<V> extends never ? never : V]: Row<V> } = {
  PROCESS_INSTANCE_CREATION: ['new'],
  CONDITIONAL_EVALUATION: ['new'],
  SIGNAL: ['new'],
  IMPORT: ['new'],
  HISTORY: ['new'],

  // These commands are exempt from back-pressure, because the workers' capacity already limits them, and a rejection would make a
  // job wait or run twice.
  JOB: ['finishing', 'COMPLETE', 'FAIL', 'THROW_ERROR', 'YIELD', 'UPDATE_TIMEOUT', 'REPORT_SECRET_ERROR'],
  JOB_BATCH: ['finishing', 'ACTIVATE'],
  USER_TASK: ['finishing'],
  MESSAGE: ['finishing'],
  MESSAGE_CORRELATION: ['finishing'],
  VARIABLE_DOCUMENT: ['finishing'],
  AD_HOC_SUB_PROCESS_INSTRUCTION: ['finishing'],
  PROCESS_INSTANCE_BUSINESS_ID: ['finishing'],
  // A decision evaluation counts as finishing, because it creates no further work, and a worker may need it to complete a job.
  DECISION_EVALUATION: ['finishing'],

  PROCESS_INSTANCE: ['repair', 'CANCEL'],
  PROCESS_INSTANCE_SUSPENSION: ['repair', 'SUSPEND'],
  DEPLOYMENT: ['repair', 'CREATE', 'DISTRIBUTE'],
  // These commands must pass under load, because high load is why an operator pauses jobs, stops a batch operation or adds
  // partitions.
  JOB_POLICY: ['repair', 'PAUSE', 'SET'],
  SCHEDULE: ['repair', 'PAUSE'],
  BATCH_OPERATION_LIFECYCLE_MANAGEMENT: ['repair', 'START', 'SUSPEND', 'CANCEL', 'FAIL'],
  SCALE: ['repair', 'SCALE_UP'],
  // The chunks that carry a batch operation's items are exempt from back-pressure, because a gateway sends only one at a time.
  BATCH_OPERATION_CHUNK: ['repair', 'CREATE'],
  // These commands are exempt from back-pressure. Sign-outs must work under load too, and compaction points are needed to erase
  // deleted data by its deadline.
  SIGN_OUT: ['repair', 'CREATE'],
  COMPACTION_POINT: ['repair', 'MARK'],
  // Added protection must not wait for the load to end.
  RULES: ['repair', 'STORE'],
  // A purge is exempt from back-pressure, because a test may have left a process that keeps the partition busy forever.
  PURGE: ['repair', 'PURGE'],
  AUDIT_ENTRY: ['repair'],
  AUTHORIZATION: ['repair'],
  BATCH_OPERATION_CREATION: ['repair'],
  CHECKPOINT: ['repair'],
  CLOCK: ['repair'],
  CLUSTER_VARIABLE: ['repair'],
  GLOBAL_LISTENER: ['repair'],
  GLOBAL_LISTENER_BATCH: ['repair'],
  GROUP: ['repair'],
  GROUP_NAMES: ['repair'],
  HISTORY_DELETION: ['repair'],
  IDENTITY_QUERY: ['repair'],
  IDENTITY_SETUP: ['repair'],
  IMPORT_QUERY: ['repair'],
  INCIDENT: ['repair'],
  JOB_RECOVERY: ['repair'],
  LOWEST_KEY: ['repair'],
  MULTI_INSTANCE: ['repair'],
  MAPPING_RULE: ['repair'],
  PASSWORD: ['repair'],
  PEOPLE_QUERY: ['repair'],
  PERSON: ['repair'],
  PROCESS_INSTANCE_MIGRATION: ['repair'],
  PROCESS_INSTANCE_MODIFICATION: ['repair'],
  READY_ROLE: ['repair'],
  RESOURCE_DELETION: ['repair'],
  ROLE: ['repair'],
  TENANT: ['repair'],
  TIMER: ['repair'],
  USER: ['repair'],
  WEBHOOK_CLAIM: ['repair'],

  // The partitions themselves write the following commands, to continue work that they have already accepted.
  COMMAND_DISTRIBUTION: ['finishing', 'ACKNOWLEDGE'],
  DEPLOYMENT_DISTRIBUTION: ['finishing', 'COMPLETE'],
  BATCH_OPERATION_EXECUTION: ['finishing'],
  BUSINESS_ID_CLAIM: ['finishing'],
  CATCH_UP: ['finishing'],
  COMPENSATION_SUBSCRIPTION: ['finishing'],
  CONDITIONAL_SUBSCRIPTION: ['finishing'],
  IDEMPOTENCY_KEY: ['finishing'],
  JOB_PERMIT: ['finishing'],
  JOB_QUEUE: ['finishing'],
  MESSAGE_BATCH: ['finishing'],
  MESSAGE_QUEUE: ['finishing'],
  MESSAGE_SUBSCRIPTION: ['finishing'],
  PROCESS_DRAINING: ['finishing'],
  PROCESS_INSTANCE_BATCH: ['finishing'],
  PROCESS_INSTANCE_REPAIR: ['finishing'],
  PROCESS_MESSAGE_SUBSCRIPTION: ['finishing'],
};

const ROWS: Partial<Record<ValueType, readonly [CommandClass, ...string[]]>> = CLASSES;

export function admissionOf(command: DueCommand | AnyRecord, state: EngineState): Admission {
  const row = ROWS[command.valueType];
  if (row === undefined || isStartMessage(command, state)) return 'new';
  return row.includes(command.intent) ? 'exempt' : row[0];
}

function isStartMessage({ valueType, value }: DueCommand | AnyRecord, state: EngineState): boolean {
  return (
    (valueType === 'MESSAGE' || valueType === 'MESSAGE_CORRELATION') &&
    state.messageStartEventSubscriptions.ofMessage(value.tenantId, value.name).length > 0
  );
}
