/**
 * Writes a batch operation and its items to the log in chunks, and starts it (ADR 124). Execution begins only after the last
 * chunk, so if the gateway fails midway, the operation ends as FAILED without having changed anything.
 */
import {
  type AnyPermission,
  type BatchOperationItem,
  type BatchOperationType,
  type InputOf,
  type Key,
  NO_KEY,
  perResource,
  VALUE_TYPES,
  type ValueType,
} from '@grevy/protocol';
import { messageOf } from '@grevy/protocol/message-of';
import type { Caller } from '../caller.js';
import type { Referenced, UnaryCommand } from '../command.js';
import { GrpcError, StatusCode } from '../grpc/status.js';
import { MAX_CHUNK_ATTEMPTS, MAX_CHUNK_ITEMS } from '../limits.js';
import type { CommandSender, RecordCommand } from '../routing/command-sender.js';
import { FIRST_PARTITION } from '../routing/round-robin.js';
import { authorize } from '../authorize.js';

export type BatchOperationPlan = Pick<
  InputOf<'BATCH_OPERATION_CREATION'>,
  | 'batchOperationType'
  | 'targetProcessDefinitionKey'
  | 'mappingInstructions'
  | 'mapsEqualIds'
  | 'jobChanges'
  | 'resubscribedIds'
  | 'recreatedJobIds'
  | 'replacedFormIds'
  | 'updatedTaskIds'
  | 'rejectsConflicts'
  | 'acceptedConflictIds'
  | 'moveInstructions'
  | 'includesCalledInstances'
  | 'skipsListeners'
  | 'isErasure'
>;

type Pages = Iterable<readonly BatchOperationItem[]> | AsyncIterable<readonly BatchOperationItem[]>;

export interface CreateBatchOperation extends Referenced {
  readonly plan: BatchOperationPlan;
  /**
   * The selected items, without duplicates, and only those that the caller may change. An error from the iterator fails the
   * command.
   */
  readonly items: Pages;
}

export interface CreatedBatchOperation {
  readonly batchOperationKey: Key;
  readonly batchOperationType: BatchOperationType;
  readonly itemCount: number;
}

export const createBatchOperation: UnaryCommand<CreateBatchOperation, CreatedBatchOperation> = {
  permission: perResource('BATCH.CREATE'),
  execute: (request, caller, { commands }) => {
    authorize(caller.access, permissionToCreate(request.plan.batchOperationType));
    return logBatchOperation(request, caller, commands);
  },
};

export function permissionToCreate(
  kind: BatchOperationType | 'DELETE_PROCESS_DEFINITION' | 'DELETE_DECISION_DEFINITION',
): AnyPermission {
  const permitted = kind === 'RESUME_PROCESS_INSTANCE' ? 'SUSPEND_PROCESS_INSTANCE' : kind;
  return [`BATCH.CREATE_BATCH_OPERATION_${permitted}`, 'BATCH.CREATE'];
}

/** Writes a batch operation to the log and starts it. The caller's permission must already have been checked. */
export async function logBatchOperation(
  { plan, items, operationReference }: CreateBatchOperation,
  caller: Caller,
  commands: CommandSender,
): Promise<CreatedBatchOperation> {
  const chunks = chunksOf(items);
  // Read the first chunk before creating the operation, so that a failing search leaves no operation behind.
  let next = await chunks.next();
  const value = VALUE_TYPES.BATCH_OPERATION_CREATION.value.create(plan);
  const { key } = await commands.sendTo(
    FIRST_PARTITION,
    { valueType: 'BATCH_OPERATION_CREATION', intent: 'CREATE', key: NO_KEY, value, operationReference },
    caller,
  );
  const selection = new LoggedSelection(key, commands, caller, operationReference);
  try {
    for (; next.done !== true; next = await chunks.next()) await selection.add(next.value);
    await selection.start();
  } catch (error) {
    selection.abandon(error);
    throw error;
  }
  return {
    batchOperationKey: key,
    batchOperationType: plan.batchOperationType,
    itemCount: selection.itemCount,
  };
}

async function* chunksOf(pages: Pages): AsyncGenerator<readonly BatchOperationItem[], void, undefined> {
  for await (const page of pages) {
    for (let first = 0; first < page.length; first += MAX_CHUNK_ITEMS) {
      yield page.slice(first, first + MAX_CHUNK_ITEMS);
    }
  }
}

const LIFECYCLE = 'BATCH_OPERATION_LIFECYCLE_MANAGEMENT';

/** The errors after which it is unknown whether the command was written to the log. */
const UNKNOWN_OUTCOMES: readonly StatusCode[] = [StatusCode.ABORTED, StatusCode.DEADLINE_EXCEEDED];

class LoggedSelection {
  itemCount = 0;
  #chunkNumber = 0;

  constructor(
    private readonly key: Key,
    private readonly commands: CommandSender,
    private readonly caller: Caller,
    private readonly operationReference: bigint | undefined,
  ) {}

  async add(items: readonly BatchOperationItem[]): Promise<void> {
    this.#chunkNumber += 1;
    const value = { batchOperationKey: this.key, chunkNumber: this.#chunkNumber, items };
    await this.#sendOnce({ valueType: 'BATCH_OPERATION_CHUNK', intent: 'CREATE', key: this.key, value }, [
      StatusCode.ALREADY_EXISTS,
    ]);
    this.itemCount += items.length;
  }

  /** Starts the operation. A retry that finds the operation already running or ended counts as a success. */
  start(): Promise<void> {
    return this.#sendOnce(this.#lifecycleCommand('START'), [
      StatusCode.FAILED_PRECONDITION,
      StatusCode.NOT_FOUND,
    ]);
  }

  /**
   * Marks the batch operation as failed, with the error as the reason. If the FAIL command does not succeed either, the partition
   * ends the operation after a timeout.
   */
  abandon(error: unknown): void {
    const reason = messageOf(error);
    const command = this.#lifecycleCommand(
      'FAIL',
      `The selection failed, and no item was changed: ${reason}`,
    );
    this.commands.sendTo(FIRST_PARTITION, command, this.caller).catch(() => undefined);
  }

  #lifecycleCommand(intent: 'START' | 'FAIL', errorMessage = ''): RecordCommand<typeof LIFECYCLE> {
    const value = VALUE_TYPES[LIFECYCLE].value.create({ batchOperationKey: this.key, errorMessage });
    return { valueType: LIFECYCLE, intent, key: this.key, value };
  }

  /**
   * Sends a command, and retries while its outcome is unknown. That is safe because the engine never applies it twice.
   * @param repeated the status codes with which the engine rejects a command that it has already applied
   */
  async #sendOnce<V extends ValueType>(
    command: RecordCommand<V>,
    repeated: readonly StatusCode[],
  ): Promise<void> {
    const { commands, caller, operationReference } = this;
    for (let attempt = 1; ; attempt += 1) {
      // Stop if the client has disconnected, because nobody would learn the operation's key.
      if (caller.gone) throw new GrpcError(StatusCode.CANCELLED, 'The client has gone away.');
      try {
        await commands.sendTo(FIRST_PARTITION, { ...command, operationReference }, caller);
        return;
      } catch (error) {
        if (!(error instanceof GrpcError)) throw error;
        if (attempt > 1 && repeated.includes(error.code)) return;
        if (attempt === MAX_CHUNK_ATTEMPTS || !UNKNOWN_OUTCOMES.includes(error.code)) throw error;
      }
    }
  }
}
