/**
 * Commands that cannot be sent yet. Instead of polling, they wait for a notification of a leader, or of
 * capacity at a busy partition.
 *
 * Invariant: at most `MAX_WAITING_COMMANDS` wait for one thing; their bytes are bounded with those of all requests.
 */
import type { Bus, Runtime, ValueOf, ValueType } from '@grevy/protocol';
import { BoundedMap } from '@grevy/runtime';
import { tooManyWaitingCommands } from '../errors.js';
import { MAX_BACKPRESSURE_QUEUES, MAX_WAITING_COMMANDS } from '../limits.js';
import { BackpressureQueue } from './backpressure-queue.js';

type Wake = () => void;

/** For commands that any partition may take. */
export const ANY_PARTITION = 0;

/** Each process, message and signal of a tenant has its own queue, so that nothing waits behind another's flood. */
const FLOW_FIELDS: { readonly [V in ValueType]?: readonly (keyof ValueOf<V>)[] } = {
  PROCESS_INSTANCE_CREATION: ['tenantId', 'bpmnProcessId', 'processDefinitionKey'],
  CONDITIONAL_EVALUATION: ['tenantId', 'processDefinitionKey'],
  MESSAGE: ['tenantId', 'name'],
  MESSAGE_CORRELATION: ['tenantId', 'name'],
  SIGNAL: ['tenantId', 'signalName'],
};

/** A command, of whose value only the fields above are needed. */
export interface Flow {
  readonly valueType: ValueType;
  readonly value: object;
}

export class WaitingCommands {
  readonly #forLeaders = new Set<Wake>();
  readonly #forCapacity = new BoundedMap<string, BackpressureQueue>(MAX_BACKPRESSURE_QUEUES);
  readonly #unsubscribe: () => void;

  /** @param maxBackpressureWaitMs what the gateway's settings allow a command to take */
  constructor(
    bus: Bus,
    private readonly maxBackpressureWaitMs: number,
    private readonly runtime: Runtime,
  ) {
    this.#unsubscribe = bus.onTopologyChange(() => {
      for (const wake of [...this.#forLeaders]) wake();
    });
  }

  /** Resolves when the topology has changed, or after the time. @throws GrpcError when too many wait already */
  async leaderNews(maxMs: number): Promise<void> {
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

  /** Undefined if no command of the flow has had to wait for capacity at the partition. */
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

  /** A partition has answered a command, and so may take another one of its flow. */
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
