/** Formats batch operations and commands for display. */
import type { BatchOperation, CommandLogEntry } from '@grevy/api';
import { inPlainWords } from '@grevy/api/plain-words';
import { entryOf, labelOf } from '@grevy/api/unknown-kind';
import { counted, numberText } from '../format/numbers.js';
import { STATE_WORDS } from '../format/states.js';

interface OperationWords {
  readonly command: string;
  readonly ongoing: string;
  readonly done: string;
  readonly item: string;
}

const UPDATE = { command: 'Update', ongoing: 'Updating', done: 'Updated', item: 'variable' };
const DELETION = { command: 'Delete', ongoing: 'Deleting', done: 'Deleted' };

const OPERATIONS: Readonly<Record<BatchOperation['batchOperationType'], OperationWords>> = {
  CANCEL_PROCESS_INSTANCE: { command: 'Cancel', ongoing: 'Canceling', done: 'Canceled', item: 'instance' },
  SUSPEND_PROCESS_INSTANCE: {
    command: 'Suspend',
    ongoing: 'Suspending',
    done: 'Suspended',
    item: 'instance',
  },
  RESUME_PROCESS_INSTANCE: { command: 'Resume', ongoing: 'Resuming', done: 'Resumed', item: 'instance' },
  RESOLVE_INCIDENT: { command: 'Retry', ongoing: 'Retrying', done: 'Retried', item: 'incident' },
  DELETE_PROCESS_INSTANCE: { ...DELETION, item: 'instance' },
  DELETE_DECISION_INSTANCE: { ...DELETION, item: 'decision instance' },
  DELETE_PROCESS_DEFINITION: { ...DELETION, item: 'item' },
  DELETE_DECISION_DEFINITION: { ...DELETION, item: 'item' },
  ADD_VARIABLE: UPDATE,
  UPDATE_VARIABLE: UPDATE,
  UPDATE_JOB: { ...UPDATE, item: 'job' },
  MODIFY_PROCESS_INSTANCE: {
    command: 'Move tokens in',
    ongoing: 'Moving tokens in',
    done: 'Moved tokens in',
    item: 'instance',
  },
  MIGRATE_PROCESS_INSTANCE: { command: 'Migrate', ongoing: 'Migrating', done: 'Migrated', item: 'instance' },
};

function wordsOf(type: BatchOperation['batchOperationType']): OperationWords {
  return entryOf(OPERATIONS, type, (name) => ({
    command: `${name}:`,
    ongoing: 'Changing',
    done: 'Changed',
    item: 'item',
  }));
}

export const STATE_LABELS: Readonly<Record<BatchOperation['state'], string>> = {
  CREATED: STATE_WORDS.pending,
  ACTIVE: STATE_WORDS.active,
  SUSPENDED: STATE_WORDS.suspended,
  COMPLETED: STATE_WORDS.completed,
  PARTIALLY_COMPLETED: 'Partially completed',
  CANCELED: STATE_WORDS.canceled,
  FAILED: STATE_WORDS.failed,
};

export function isInProgress({ state }: BatchOperation): boolean {
  return state === 'CREATED' || state === 'ACTIVE';
}

export function isUnfinished(operation: BatchOperation): boolean {
  return isInProgress(operation) || operation.state === 'SUSPENDED';
}

/** Returns the title of a batch operation, such as `Cancel 12 instances`. */
export function formatOperation({ batchOperationType, operationsTotalCount }: BatchOperation): string {
  const { command, item } = wordsOf(batchOperationType);
  return `${command} ${counted(operationsTotalCount, item)}`;
}

/**
 * Describes the progress of a batch operation: `Canceling 12 instances…`, and later `Canceled 12 instances.` or `Canceled 10 of
 * 12 instances; 2 failed.`
 */
export function formatProgress(operation: BatchOperation): string {
  const {
    state,
    operationsTotalCount: total,
    operationsCompletedCount: completed,
    operationsFailedCount: failed,
  } = operation;
  const { ongoing, done, item } = wordsOf(operation.batchOperationType);
  const items = counted(total, item);
  if (isInProgress(operation)) return `${ongoing} ${items}…`;
  const result = `${done} ${completed === total ? '' : `${numberText(completed)} of `}${items}`;
  const failures = failed === 0 ? '' : `; ${numberText(failed)} failed`;
  const end = state === 'COMPLETED' ? '' : ` Batch operation ${labelOf(STATE_LABELS, state).toLowerCase()}.`;
  return `${result}${failures}.${end}`;
}

const COMMANDS: Readonly<Record<string, string>> = {
  'DEPLOYMENT CREATE': 'Deploy',
  'RESOURCE_DELETION DELETE': 'Delete resource',
  'PROCESS_INSTANCE_CREATION CREATE': 'Start instance',
  'PROCESS_INSTANCE_CREATION CREATE_WITH_AWAITING_RESULT': 'Start instance and await result',
  'PROCESS_INSTANCE CANCEL': 'Cancel instance',
  'PROCESS_INSTANCE_SUSPENSION SUSPEND': 'Suspend instance',
  'PROCESS_INSTANCE_SUSPENSION RESUME': 'Resume instance',
  'PROCESS_INSTANCE_MODIFICATION MODIFY': 'Move tokens',
  'MULTI_INSTANCE SKIP_ROW': 'Skip row',
  'PROCESS_INSTANCE_BUSINESS_ID ASSIGN': 'Assign business ID',
  'PROCESS_INSTANCE_MIGRATION MIGRATE': 'Migrate instance',
  'AD_HOC_SUB_PROCESS_INSTRUCTION ACTIVATE': 'Activate elements',
  'TIMER FIRE': 'Fire timer',
  'TIMER RESCHEDULE': 'Reschedule timer',
  'INCIDENT RESOLVE': 'Retry incident',
  'JOB COMPLETE': 'Complete job',
  'JOB FAIL': 'Fail job',
  'JOB THROW_ERROR': 'Throw error',
  'JOB UPDATE_RETRIES': 'Update job retries',
  'JOB UPDATE_TIMEOUT': 'Update job timeout',
  'JOB UPDATE_PRIORITY': 'Update job priority',
  'VARIABLE_DOCUMENT UPDATE': 'Set variables',
  'MESSAGE PUBLISH': 'Publish message',
  'SIGNAL BROADCAST': 'Broadcast signal',
  'DECISION_EVALUATION EVALUATE': 'Evaluate decision',
};

export function formatCommand({ valueType, intent }: CommandLogEntry): string {
  return COMMANDS[`${valueType} ${intent}`] ?? `${valueType} ${intent}`.toLowerCase().replaceAll('_', ' ');
}

const DEPLOYMENT_PREFIX = /^Expected to deploy new resources, but encountered the following errors:\s*/;

/** Returns why a command was rejected, or an empty string if it was not. */
export function formatRejectionReason({ rejectionReason }: CommandLogEntry): string {
  return inPlainWords(rejectionReason ?? '').replace(DEPLOYMENT_PREFIX, '');
}

/** Why an item of a batch operation has failed, without the preamble that names its instance. */
export function formatFailure(errorMessage: string): string {
  const reason = inPlainWords(errorMessage).replace(/^.*?Expected to \w+ process instance ('\d+' )?but /, '');
  return reason.charAt(0).toUpperCase() + reason.slice(1);
}
