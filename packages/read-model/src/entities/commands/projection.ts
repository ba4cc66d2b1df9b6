/**
 * Projects the commands with which people change running instances. The routine commands of workers and applications are left out.
 */
import { type AnyRecord, partitionOfKey, type ValueType } from '@grevy/protocol';
import type { ProjectionStart, Projector } from '../../projection/projector.js';
import { keyOrNull, type Tables } from '../../projection/tables.js';
import { senderOf } from '../variables/authors.js';
import { instanceOf, placeOf } from './command-place.js';
import { COMMAND_RESULTS, type CommandRow } from './row.js';

const COMMANDS_OF_PEOPLE = new Map<ValueType, readonly string[]>([
  ['DEPLOYMENT', ['CREATE']],
  ['RESOURCE_DELETION', ['DELETE']],
  ['PROCESS_INSTANCE', ['CANCEL']],
  ['PROCESS_INSTANCE_BUSINESS_ID', ['ASSIGN']],
  ['PROCESS_INSTANCE_SUSPENSION', ['SUSPEND', 'RESUME']],
  ['PROCESS_INSTANCE_MODIFICATION', ['MODIFY']],
  ['PROCESS_INSTANCE_MIGRATION', ['MIGRATE']],
  ['AD_HOC_SUB_PROCESS_INSTRUCTION', ['ACTIVATE']],
  ['MULTI_INSTANCE', ['SKIP_ROW']],
  ['TIMER', ['FIRE', 'RESCHEDULE']],
  ['INCIDENT', ['RESOLVE']],
  ['JOB', ['UPDATE_RETRIES', 'UPDATE_TIMEOUT', 'UPDATE_PRIORITY']],
  ['VARIABLE_DOCUMENT', ['UPDATE']],
  ['SIGNAL', ['BROADCAST']],
]);

const DISTRIBUTED: ReadonlySet<string> = new Set(['DEPLOYMENT', 'RESOURCE_DELETION', 'SIGNAL']);

/**
 * The intents of the commands that a batch operation writes for its items. A follow-up command with one of these intents always
 * comes from a batch operation.
 */
const INTENTS_OF_BATCH_ITEMS: ReadonlySet<string> = new Set([
  'CANCEL',
  'SUSPEND',
  'RESUME',
  'MODIFY',
  'MIGRATE',
  'RESOLVE',
  'UPDATE_RETRIES',
]);

/** SQL for the tenant of a process instance, which many commands do not name. It gives null for an unknown instance. */
const tenantOfInstance = (key: string) =>
  `(SELECT p.tenantId FROM processInstances i JOIN processes p ON p.id = i.process WHERE i.key = ${key})`;

/**
 * Returns the intent under which a command is listed. A job update is listed by the attribute that it changes, whether it came
 * over REST or gRPC. A correction is listed as an update of variables.
 */
function intentOf(command: AnyRecord): string {
  if (command.valueType === 'VARIABLE_DOCUMENT' && command.intent === 'CORRECT') return 'UPDATE';
  if (command.valueType !== 'JOB' || command.intent !== 'UPDATE') return command.intent;
  const { changedAttributes } = command.value;
  if (changedAttributes.includes('retries')) return 'UPDATE_RETRIES';
  return changedAttributes.includes('priority') ? 'UPDATE_PRIORITY' : 'UPDATE_TIMEOUT';
}

function isOfPeople(record: AnyRecord): boolean {
  return COMMANDS_OF_PEOPLE.get(record.valueType)?.includes(intentOf(record)) === true;
}

/** Whether this is a distributed copy of a command, whose key comes from another partition. Only the original is listed. */
function isCopy({ key, partitionId, valueType }: AnyRecord): boolean {
  return DISTRIBUTED.has(valueType) && key > 0 && partitionOfKey(key) !== partitionId;
}

function isOfBatchItem(record: AnyRecord): boolean {
  const isJobUpdate = record.valueType === 'JOB' && record.intent === 'UPDATE';
  return (isJobUpdate || INTENTS_OF_BATCH_ITEMS.has(record.intent)) && isOfPeople(record);
}

export function projectCommands(tables: Tables, { partitionId }: ProjectionStart): Projector<never> {
  const commandLog = new CommandLog(tables, partitionId);
  return { everyRecord: (record) => commandLog.apply(record) };
}

export class CommandLog {
  /** The positions of the commands that were sent since the start and have no result yet. */
  readonly #pending = new Set<number>();
  /**
   * The position of the last command that was stored before this process started. Such older commands are not in `#pending`, so
   * the database is asked whether they still lack a result.
   */
  readonly #lastStoredPosition: number;
  readonly #lookedUp = new Set<number>();

  constructor(
    private readonly tables: Tables,
    private readonly partitionId: number,
  ) {
    this.#lastStoredPosition =
      tables.database
        .prepare<{ last: number | null }>('SELECT max(position) AS last FROM commands WHERE partition = ?')
        .get(partitionId)?.last ?? 0;
  }

  apply(record: AnyRecord): void {
    if (record.recordType === 'COMMAND') this.#sent(record);
    else if (this.#takePending(record.sourceRecordPosition))
      this.#answered(record, record.sourceRecordPosition);
    // When a command for an item of a batch operation is rejected, the rejection directly follows the command in the log.
    else if (record.recordType === 'COMMAND_REJECTION' && isOfBatchItem(record))
      this.#answered(record, record.position - 1);
  }

  /**
   * Returns whether the command at this position still had no result. The result is true only once per command, for the first log
   * record that the command causes.
   */
  #takePending(position: number): boolean {
    const isNew = this.#pending.size > 0 && this.#pending.delete(position);
    if (position > this.#lastStoredPosition || this.#lookedUp.has(position)) return isNew;
    this.#lookedUp.add(position);
    const stored = this.tables.database.prepare<Pick<CommandRow, 'result'>>(
      'SELECT result FROM commands WHERE partition = ? AND position = ?',
    );
    return isNew || stored.get(this.partitionId, position)?.result === COMMAND_RESULTS.indexOf('PENDING');
  }

  #sent(command: AnyRecord): void {
    // A command with a source position is a follow-up of another command, and counts as already processed.
    const isProcessed = command.sourceRecordPosition > 0;
    if (!(isProcessed ? isOfBatchItem(command) : isOfPeople(command)) || isCopy(command)) return;
    if (!isProcessed) this.#pending.add(command.position);
    const { instance, tenantId } = placeOf(this.tables, command);
    this.tables.statements.add(
      `INSERT OR REPLACE INTO commands
       (partition, position, sentMs, valueType, intent, target, instance, tenantId, actor, result)
       VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9, ?10)`,
      command.partitionId,
      command.position,
      command.timestamp,
      command.valueType,
      intentOf(command),
      keyOrNull(command.key),
      instance,
      tenantId,
      senderOf(this.tables, command),
      COMMAND_RESULTS.indexOf(isProcessed ? 'DONE' : 'PENDING'),
    );
  }

  #answered(record: AnyRecord, commandPosition: number): void {
    const isRejected = record.recordType === 'COMMAND_REJECTION';
    this.tables.statements.add(
      `UPDATE commands SET result = ?1, rejectionType = ?2, rejectionReason = ?3, instance = coalesce(instance, ?4),
       tenantId = coalesce(${tenantOfInstance('coalesce(instance, ?4)')}, tenantId) WHERE partition = ?5 AND position = ?6`,
      COMMAND_RESULTS.indexOf(isRejected ? 'REJECTED' : 'DONE'),
      isRejected ? record.rejectionType : null,
      isRejected ? record.rejectionReason : null,
      isRejected ? null : instanceOf(this.tables, record),
      record.partitionId,
      commandPosition,
    );
  }
}
