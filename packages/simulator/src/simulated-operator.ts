/**
 * A client that cancels instances and deletes their history with batch operations. It suspends, resumes and cancels some
 * operations, and abandons others while creating them. `BatchOperationEvents` checks the results in the logs.
 */
import type { GrevyClient } from '@grevy/client';
import { GrpcError, StatusCode, type Caller, type GatewayServices } from '@grevy/gateway';
import {
  controlBatchOperation,
  type ControlBatchOperation,
} from '@grevy/gateway/commands/control-batch-operation';
import { createBatchOperation } from '@grevy/gateway/commands/create-batch-operation';
import { deleteProcessInstanceHistory } from '@grevy/gateway/commands/delete-history';
import {
  DEFAULT_TENANT_ID,
  FULL_ACCESS,
  keyFromText,
  type BatchOperationItem,
  type BatchOperationType,
  type Key,
} from '@grevy/protocol';
import { definitions } from './simulated-broadcaster.js';
import type { SimulatedProcess } from './simulated-process.js';

/** A process that waits forever at a job that no worker takes. */
export const PARKED = {
  name: 'parked.bpmn',
  content: definitions(`
  <bpmn:process id="parked" isExecutable="true">
    <bpmn:startEvent id="start" />
    <bpmn:sequenceFlow id="a" sourceRef="start" targetRef="park" />
    <bpmn:serviceTask id="park"><bpmn:extensionElements><zeebe:taskDefinition type="park" /></bpmn:extensionElements></bpmn:serviceTask>
  </bpmn:process>`),
};

const INSTANCES_PER_ROUND = 5;
const LONGEST_PAUSE_MS = 30_000;
const LONGEST_SUSPENSION_MS = 8_000;
const RETRY_PAUSE_MS = 500;
const ABANDONED_SELECTIONS = 0.15;
const CALLER: Caller = { access: FULL_ACCESS, gone: false };

/**
 * The status codes with which the engine rejects a command because the operation has ended or is in another state. They are not
 * retried.
 */
const REJECTIONS: readonly StatusCode[] = [StatusCode.NOT_FOUND, StatusCode.FAILED_PRECONDITION];

export class SimulatedOperator {
  /** The number of items of each batch operation whose creation was confirmed. */
  readonly confirmedOperations = new Map<Key, number>();

  constructor(
    private readonly client: GrevyClient,
    private readonly services: GatewayServices,
    private readonly process: SimulatedProcess,
  ) {}

  /**
   * Runs rounds of cancellations and deletions until the given time. Failed calls are ignored, because only the logs are checked.
   */
  async workUntil(untilMs: number): Promise<void> {
    while (this.process.monotonicMs() < untilMs) {
      const keys = await this.#park();
      const cancellation = await this.#create('CANCEL_PROCESS_INSTANCE', keys);
      if (cancellation !== undefined) await this.#interfere(cancellation);
      await this.process.sleep(this.process.random() * LONGEST_PAUSE_MS);
      // The deletion fails for instances that are still running. That is tolerated, because a failure is a valid outcome for an
      // item of a batch operation.
      await Promise.allSettled([
        this.#create('DELETE_PROCESS_INSTANCE', keys.slice(1)),
        ...keys.slice(0, 2).map((resourceKey) => this.#delete(resourceKey)),
      ]);
    }
  }

  async #park(): Promise<readonly Key[]> {
    const created = await Promise.allSettled(
      Array.from({ length: INSTANCES_PER_ROUND }, () =>
        this.client.createProcessInstance({ bpmnProcessId: 'parked', variables: { secret: 1 } }),
      ),
    );
    return created.flatMap((result) =>
      result.status === 'fulfilled' ? (keyFromText(result.value.processInstanceKey) ?? []) : [],
    );
  }

  #delete(resourceKey: Key): Promise<unknown> {
    const request = { resourceKey, tenantId: DEFAULT_TENANT_ID, definitionIds: [] };
    return deleteProcessInstanceHistory.execute(request, CALLER, this.services);
  }

  /** Creates a batch operation and returns its key, or undefined if the creation was not confirmed. */
  async #create(batchOperationType: BatchOperationType, keys: readonly Key[]): Promise<Key | undefined> {
    const isAbandoned = this.process.random() < ABANDONED_SELECTIONS;
    const request = { plan: { batchOperationType }, items: pagesOf(keys, isAbandoned) };
    const created = createBatchOperation.execute(request, CALLER, this.services).catch(() => undefined);
    const operation = isAbandoned ? undefined : await created;
    if (operation !== undefined) this.confirmedOperations.set(operation.batchOperationKey, keys.length);
    return operation?.batchOperationKey;
  }

  async #interfere(key: Key): Promise<void> {
    const choice = this.process.random();
    if (choice < 0.3) return;
    if (choice < 0.8) {
      await this.#control(key, 'SUSPEND');
      await this.process.sleep(this.process.random() * LONGEST_SUSPENSION_MS);
    }
    await this.#control(key, choice < 0.6 ? 'RESUME' : 'CANCEL');
    // RESUME is sent once more later, because a SUSPEND command that got no response may still arrive after the first RESUME.
    this.process.after(LONGEST_PAUSE_MS * 2, () => void this.#control(key, 'RESUME'));
  }

  /** Sends the command until the engine has answered it. */
  async #control(batchOperationKey: Key, intent: ControlBatchOperation['intent']): Promise<void> {
    for (;;) {
      try {
        await controlBatchOperation.execute({ batchOperationKey, intent }, CALLER, this.services);
        return;
      } catch (error) {
        if (error instanceof GrpcError && REJECTIONS.includes(error.code)) return;
        await this.process.sleep(RETRY_PAUSE_MS);
      }
    }
  }
}

/**
 * Yields the items of a batch operation in two pages. If `isAbandoned`, the second page never comes, as if the gateway had died.
 */
async function* pagesOf(
  keys: readonly Key[],
  isAbandoned: boolean,
): AsyncGenerator<readonly BatchOperationItem[]> {
  const items = keys.map((key) => ({
    itemKey: key,
    decisionNumber: 0,
    messageType: 'NONE' as const,
    processInstanceKey: key,
    tenantId: DEFAULT_TENANT_ID,
  }));
  yield items.slice(0, 2);
  if (isAbandoned) await new Promise(() => undefined);
  yield items.slice(2);
}
