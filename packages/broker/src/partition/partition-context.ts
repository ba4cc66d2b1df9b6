/** What a partition asks of the broker around it. All of it but the offers to subscriptions happens after the commit. */
import type { JobPush, JobStreamRegistry } from '@grevy/engine';
import type { CommandRequest } from '@grevy/protocol';
import type { BrokerLogger } from '../broker-logger.js';
import type { ExporterThread } from '../exporting/exporter-thread.js';
import type { PollSubscriptions } from '../poll-subscriptions.js';

export interface PartitionContext {
  readonly logger: BrokerLogger;
  readonly jobStreams: JobStreamRegistry & { readonly subscriptions?: PollSubscriptions };
  /** Where partitions share a thread, they may share this one, too. */
  readonly exporterThread?: ExporterThread;
  /** Aborts when a partition that is still opening is no longer wanted: it stops waiting for other brokers. */
  readonly cancelled?: AbortSignal | undefined;
  /** Called every few milliseconds while the engine computes, also in the middle of a command. */
  readonly onProgress?: (() => void) | undefined;
  jobsAvailable(jobType: string): void;
  /** Pushes a job to its stream; when nobody takes it the broker writes YIELD. */
  pushJob(push: JobPush): void;
  /** Brings a command to another partition; it may get lost on the way, the engine's checks send it again. */
  sendCommand(command: CommandRequest): void;
  statusChanged(): void;
}
