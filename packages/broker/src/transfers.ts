/**
 * Tracks the running transfers of a partition's data, such as the upload of a snapshot. They are shown in the cluster's status,
 * and their progress is logged at intervals.
 */
import { formatProgress, type Runtime, type Timer, type TransferProgress } from '@grevy/protocol';
import type { BrokerLogger } from './broker-logger.js';
import { TRANSFER_LOG_PERIOD_MS } from './limits.js';

/** Takes the bytes that have been moved so far, and the current estimate of the total. */
export type ReportProgress = (doneBytes: number, totalBytes: number) => void;

export class Transfers {
  readonly #running = new Set<{ progress: TransferProgress }>();

  constructor(
    private readonly runtime: Pick<Runtime, 'after'>,
    private readonly logger: Pick<BrokerLogger, 'info'>,
  ) {}

  get running(): readonly TransferProgress[] {
    return [...this.#running].map(({ progress }) => progress);
  }

  /**
   * Runs `work`, and lists it among the running transfers until it settles. Progress is logged on a timer, so a blocked transfer
   * is logged too.
   */
  async track<Result>(
    subject: Pick<TransferProgress, 'partitionId' | 'kind'>,
    work: (report: ReportProgress) => Promise<Result>,
  ): Promise<Result> {
    const transfer = { progress: { ...subject, doneBytes: 0, totalBytes: 0 } };
    const logLater = (): Timer =>
      this.runtime.after(TRANSFER_LOG_PERIOD_MS, () => {
        const { progress } = transfer;
        this.logger.info(
          progress,
          `Transferring the ${progress.kind.toLowerCase()} of partition ${progress.partitionId}: ${formatProgress(progress)}`,
        );
        timer = logLater();
      });
    let timer = logLater();
    this.#running.add(transfer);
    try {
      return await work((doneBytes, totalBytes) => {
        transfer.progress = { ...subject, doneBytes, totalBytes: Math.max(doneBytes, totalBytes) };
      });
    } finally {
      timer.cancel();
      this.#running.delete(transfer);
    }
  }
}
