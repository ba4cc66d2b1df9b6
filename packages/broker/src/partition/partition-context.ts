/**
 * The services that a partition needs from its broker. The partition calls them only after the records that cause the call are
 * committed. The exception is a new job, which may be offered to waiting long polls before the commit.
 */
import type { JobPush, JobStreamRegistry } from '@grevy/engine';
import type { CommandRequest } from '@grevy/protocol';
import type { BrokerLogger } from '../broker-logger.js';
import type { ExporterThread } from '../exporting/exporter-thread.js';
import type { PollSubscriptions } from '../poll-subscriptions.js';

export interface PartitionContext {
  readonly logger: BrokerLogger;
  readonly jobStreams: JobStreamRegistry & { readonly subscriptions?: PollSubscriptions };
  /** The exporter thread that the partitions of one thread may share. */
  readonly exporterThread?: ExporterThread;
  /** Aborts when a partition that is still opening is no longer wanted: it stops waiting for other brokers. */
  readonly cancelled?: AbortSignal | undefined;
  /** Called every few milliseconds while the engine computes, also in the middle of a command. */
  readonly onProgress?: (() => void) | undefined;
  jobsAvailable(jobType: string): void;
  /** Pushes a job to its stream. If the stream does not accept the job, the broker writes a YIELD command. */
  pushJob(push: JobPush): void;
  /** Sends a command to another partition. The command may be lost, in which case it is sent again. */
  sendCommand(command: CommandRequest): void;
  statusChanged(): void;
}
