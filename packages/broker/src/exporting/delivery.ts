/** How records get from the loop of an exporter to the exporter: one by one, or in batches. */
import type { ExportedPosition, ExportedRecord } from '@grevy/exporter-api';
import type { AnyRecord } from '@grevy/protocol';

export interface Delivery {
  /** Whether `open` may return a position, so that the stored one need not be in the log. */
  readonly mayMove: boolean;
  /**
   * Opens the exporter. @returns the position behind which exporting begins, if it is not the stored one
   * @throws {Error} when it cannot be opened
   */
  open(): Promise<ExportedPosition | undefined>;
  /** Passes a record that the exporter wants; a promise only if it takes time. */
  offer(record: ExportedRecord): Promise<void> | undefined;
  /**
   * Only for a projection: passes all records of a batch of the log.
   * @param lagRecords how many committed records follow the batch
   * @returns false if they are to be offered one by one instead
   */
  readonly project?: ((records: readonly AnyRecord[], lagRecords: number) => boolean) | undefined;
  /**
   * Passes records once more that were refused earlier. Those that are refused again are set aside again.
   * @throws {Error} when the target fails for another reason; it is not retried
   */
  retry(records: readonly ExportedRecord[]): Promise<void>;
  /** Called when there is nothing to read at present, and now and then in between. */
  settle(): Promise<void> | undefined;
  /** Lets the exporter finish; what it acknowledges meanwhile counts. */
  close(): Promise<void>;
}
