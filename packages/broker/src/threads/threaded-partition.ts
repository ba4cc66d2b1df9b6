/** A partition on another thread, as the broker sees it. */
import type { DueCommand } from '@grevy/engine';
import type { LogBatch } from '@grevy/log';
import type { PartitionOperation, PartitionStatus } from '@grevy/operations';
import {
  DEFAULT_TENANT_ID,
  type BusClient,
  type CommandRequest,
  type Respond,
  type ValueType,
} from '@grevy/protocol';
import { readLocalLog } from '../backup/read-local-log.js';
import type { PartitionContext } from '../partition/partition-context.js';
import type { PartitionPort } from '../partition/partition-port.js';
import type { PartitionSettings } from '../partition/partition-settings.js';
import type { Answer, Question } from './thread-messages.js';

const INTERNAL_TENANTS: readonly string[] = [DEFAULT_TENANT_ID];

/** The way to the thread, which other partitions may share. */
export interface ThreadLink {
  readonly bus: BusClient;
  ask(question: Question): Promise<Answer>;
  /** Closes the partition, and the thread with its last one. */
  close(): Promise<void>;
}

export class ThreadedPartition implements PartitionPort {
  constructor(
    private readonly settings: PartitionSettings,
    readonly context: PartitionContext,
    private readonly thread: ThreadLink,
    private currentStatus: PartitionStatus,
  ) {}

  get partitionId(): number {
    return this.settings.partitionId;
  }

  get status(): PartitionStatus {
    return this.currentStatus;
  }

  statusIs(status: PartitionStatus): void {
    const changed = status.health !== this.currentStatus.health;
    this.currentStatus = status;
    if (changed) this.context.statusChanged();
  }

  submit<V extends ValueType>(request: CommandRequest<V>, respond: Respond): number | undefined {
    return this.thread.bus.submit(request, respond);
  }

  forget(requestId: number): void {
    this.thread.bus.forget(requestId);
  }

  write(commands: readonly DueCommand[]): void {
    const { partitionId } = this;
    for (const command of commands) {
      this.thread.bus.post({ ...command, partitionId, authorizedTenants: INTERNAL_TENANTS });
    }
  }

  async checkpoint(): Promise<void> {
    await this.thread.ask({ kind: 'checkpoint' });
  }

  async operate(operation: PartitionOperation): Promise<void> {
    await this.thread.ask({ kind: 'operate', operation });
  }

  readLog(lastPosition: number): AsyncIterable<LogBatch> {
    return readLocalLog(this.settings.directories, lastPosition);
  }

  async metrics(): Promise<object[]> {
    return (await this.thread.ask({ kind: 'metrics' })).metrics ?? [];
  }

  close(): Promise<void> {
    return this.thread.close();
  }
}
