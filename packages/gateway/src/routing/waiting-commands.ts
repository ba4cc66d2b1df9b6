/**
 * Holds the commands that cannot be sent yet, until a partition gets a leader or a busy partition has capacity.
 * Invariant: at most `MAX_WAITING_COMMANDS` wait for a leader, and as many in each capacity queue. Their memory counts against
 * the budget of all requests.
 */
import type { Bus, Runtime, ValueOf, ValueType } from '@grevy/protocol';
import { BoundedMap } from '@grevy/runtime';
import { tooManyWaitingCommands } from '../errors.js';
import { MAX_BACKPRESSURE_QUEUES, MAX_WAITING_COMMANDS } from '../limits.js';
import { BackpressureQueue } from './backpressure-queue.js';

type Wake = () => void;

/** The pseudo partition id of the queues for commands that any partition may take. */
export const ANY_PARTITION = 0;

/**
 * The fields that select a command's queue. Each process, message and signal of a tenant has its own, so that a flood of one does
 * not delay the others.
 */
const FLOW_FIELDS: { readonly [V in ValueType]?: readonly (keyof ValueOf<V>)[] } = {
  PROCESS_INSTANCE_CREATION: ['tenantId', 'bpmnProcessId', 'processDefinitionKey'],
  CONDITIONAL_EVALUATION: ['tenantId', 'processDefinitionKey'],
  MESSAGE: ['tenantId', 'name'],
  MESSAGE_CORRELATION: ['tenantId', 'name'],
  SIGNAL: ['tenantId', 'signalName'],
};

/** The parts of a command that select its queue. Only the `FLOW_FIELDS` of its value are read. */
export interface Flow {
  readonly valueType: ValueType;
  readonly value: object;
}

export class WaitingCommands {
  readonly #forLeaders = new Set<Wake>();
  readonly #forCapacity = new BoundedMap<string, BackpressureQueue>(MAX_BACKPRESSURE_QUEUES);
  readonly #unsubscribe: () => void;

  /**
   * Creates the queues of waiting commands.
   * @param maxBackpressureWaitMs the longest time that a command waits for a busy partition, which is the gateway's request
   * timeout
   */
  constructor(
    bus: Bus,
    private readonly maxBackpressureWaitMs: number,
    private readonly runtime: Runtime,
  ) {
    this.#unsubscribe = bus.onTopologyChange(() => {
      for (const wake of [...this.#forLeaders]) wake();
    });
  }

  /**
   * Resolves when the topology has changed, or after `maxMs`.
   * @throws GrpcError if too many commands are waiting already
   */
  async leaderChange(maxMs: number): Promise<void> {
    if (this.#forLeaders.size >= MAX_WAITING_COMMANDS) throw tooManyWaitingCommands();
    await new Promise<void>((resolve) => {
      const wake = (): void => {
        timer.cancel();
        this.#forLeaders.delete(wake);
        resolve();
      };
      const timer = this.runtime.after(maxMs, wake);
      this.#forLeaders.add(wake);
    });
  }

  /** Returns the queue for this kind of command at the partition, or undefined if no such command has had to wait there. */
  find(partitionId: number, flow: Flow): BackpressureQueue | undefined {
    return this.#forCapacity.size === 0 ? undefined : this.#forCapacity.get(idOf(partitionId, flow));
  }

  queueFor(partitionId: number, flow: Flow): BackpressureQueue {
    const queue =
      this.find(partitionId, flow) ?? new BackpressureQueue(this.runtime, this.maxBackpressureWaitMs);
    this.#forCapacity.set(idOf(partitionId, flow), queue);
    return queue;
  }

  isRejecting(partitionId: number, flow: Flow): boolean {
    if (this.find(partitionId, flow)?.isRejecting === true) return true;
    return (
      flow.valueType === 'PROCESS_INSTANCE_CREATION' && this.find(ANY_PARTITION, flow)?.isRejecting === true
    );
  }

  /**
   * Call this when a partition has responded to a command, and so may have capacity again. It notifies the queue for this
   * partition and `flow`, which retries a waiting command.
   */
  answered(partitionId: number, flow: Flow): void {
    this.find(partitionId, flow)?.answered();
    if (flow.valueType === 'PROCESS_INSTANCE_CREATION') this.find(ANY_PARTITION, flow)?.answered();
  }

  close(): void {
    this.#unsubscribe();
    for (const wake of [...this.#forLeaders]) wake();
    for (const queue of this.#forCapacity.values()) queue.close();
  }
}

function idOf(partitionId: number, { valueType, value }: Flow): string {
  let id = String(partitionId);
  for (const field of FLOW_FIELDS[valueType] ?? []) id += `\u0000${field}=${Reflect.get(value, field)}`;
  return id;
}
