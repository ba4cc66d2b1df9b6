/** Decides which commands a partition rejects while it is on hold, that is, paused for an import or an export (spec 37 §4). */
import { holdReason, type AnyRecord, type CommandIntentOf, type ValueType } from '@grevy/protocol';
import type { EngineState } from '../state/engine-state.js';

type WithCommands = { [V in ValueType]: [CommandIntentOf<V>] extends [never] ? never : V }[ValueType];

/**
 * Whether clients may send the commands of a value type while the partition is on hold for an import or export. Only commands
 * that change no instance or definition are allowed.
 */
const IS_ALLOWED: Readonly<Record<WithCommands, boolean>> = {
  AUDIT_ENTRY: true,
  AUTHORIZATION: true,
  CHECKPOINT: true,
  CLOCK: true,
  CLUSTER_VARIABLE: true,
  COMMAND_DISTRIBUTION: true,
  COMPACTION_POINT: true,
  GLOBAL_LISTENER: true,
  GLOBAL_LISTENER_BATCH: true,
  GROUP: true,
  GROUP_NAMES: true,
  IDENTITY_QUERY: true,
  IDENTITY_SETUP: true,
  IMPORT: true,
  IMPORT_QUERY: true,
  JOB_PERMIT: true,
  JOB_POLICY: true,
  SCHEDULE: true,
  JOB_QUEUE: true,
  LOWEST_KEY: true,
  MAPPING_RULE: true,
  PASSWORD: true,
  PEOPLE_QUERY: true,
  PERSON: true,
  PURGE: true,
  READY_ROLE: true,
  ROLE: true,
  RULES: true,
  SIGN_OUT: true,
  TENANT: true,
  USER: true,
  WEBHOOK_CLAIM: true,

  AD_HOC_SUB_PROCESS_INSTRUCTION: false,
  BATCH_OPERATION_CHUNK: false,
  BATCH_OPERATION_CREATION: false,
  BATCH_OPERATION_EXECUTION: false,
  BATCH_OPERATION_LIFECYCLE_MANAGEMENT: false,
  BUSINESS_ID_CLAIM: false,
  CATCH_UP: false,
  COMPENSATION_SUBSCRIPTION: false,
  CONDITIONAL_EVALUATION: false,
  CONDITIONAL_SUBSCRIPTION: false,
  DECISION_EVALUATION: false,
  DEPLOYMENT: false,
  DEPLOYMENT_DISTRIBUTION: false,
  HISTORY: false,
  HISTORY_DELETION: false,
  IDEMPOTENCY_KEY: false,
  INCIDENT: false,
  JOB: false,
  JOB_BATCH: false,
  JOB_RECOVERY: false,
  MESSAGE: false,
  MESSAGE_BATCH: false,
  MESSAGE_CORRELATION: false,
  MESSAGE_QUEUE: false,
  MESSAGE_SUBSCRIPTION: false,
  MULTI_INSTANCE: false,
  PROCESS_DRAINING: false,
  PROCESS_INSTANCE: false,
  PROCESS_INSTANCE_BATCH: false,
  PROCESS_INSTANCE_BUSINESS_ID: false,
  PROCESS_INSTANCE_CREATION: false,
  PROCESS_INSTANCE_MIGRATION: false,
  PROCESS_INSTANCE_MODIFICATION: false,
  PROCESS_INSTANCE_REPAIR: false,
  PROCESS_INSTANCE_SUSPENSION: false,
  PROCESS_MESSAGE_SUBSCRIPTION: false,
  RESOURCE_DELETION: false,
  SCALE: false,
  SIGNAL: false,
  TIMER: false,
  USER_TASK: false,
  VARIABLE_DOCUMENT: false,
};

/** Returns the reason why a hold rejects a client's command with INVALID_STATE, or undefined if the command may be processed. */
export function holdViolation(
  { imports }: EngineState,
  { valueType, intent }: { readonly valueType: AnyRecord['valueType']; readonly intent: string },
): string | undefined {
  const { hold } = imports.status;
  const allowed: Readonly<Partial<Record<ValueType, boolean>>> = IS_ALLOWED;
  if (hold === 'NONE' || allowed[valueType] === true) return undefined;
  // The server is on hold during an export, but a job's YIELD is still allowed. A gateway can then return the jobs that were on
  // their way to a worker when the export began.
  return hold === 'EXPORT' && intent === 'YIELD' ? undefined : holdReason(hold === 'EXPORT');
}
