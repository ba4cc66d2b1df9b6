/** How records get from the loop of an exporter to the exporter: one by one, or in batches. */
import type { ExportedPosition, ExportedRecord } from '@grevy/exporter-api';
import type { AnyRecord } from '@grevy/protocol';

/** Signals that the target has lost records which it had confirmed, so that exporting has to resume after `position`. */
export class TargetBehind extends Error {
  constructor(
    readonly position: number,
    reason: string,
  ) {
    super(`${reason}. Exporting resumes after position ${position}`);
  }
}

export interface Delivery {
  /**
   * Opens the exporter.
   * @returns the position after which exporting begins, if that differs from the stored position
   * @throws {Error} if the exporter cannot be opened
   */
  open(): Promise<ExportedPosition | undefined>;
  /** Passes a record to the exporter. Returns a promise only if the export is asynchronous. */
  offer(record: ExportedRecord): Promise<void> | undefined;
  /**
   * Passes all records of a log batch at once. Only the read model's delivery has this method.
   * @param lagRecords how many committed records follow the batch
   * @returns false if the records have to be offered one by one instead
   */
  readonly project?: ((records: readonly AnyRecord[], lagRecords: number) => boolean) | undefined;
  /**
   * Retries records that were refused earlier. Records that are refused again go back into the file of refused records.
   * @throws {Error} if the target fails for another reason; such a failure is not retried
   */
  retry(records: readonly ExportedRecord[]): Promise<void>;
  /** Called when the loop has read all committed records, and periodically while it is reading. */
  settle(): Promise<void> | undefined;
  /** Closes the exporter. Positions that it acknowledges while closing still take effect. */
  close(): Promise<void>;
}
