/** What an exporter tells the engine, and asks of it, while it runs (spec 04 §A2). */

export interface ScheduledTask {
  cancel(): void;
}

export interface ExporterController {
  /**
   * "Everything up to and including `position` is exported." Ignored unless it is above the last one. May be called at
   * any time, takes effect after the current callback. A position beyond the log, or a value of another type, stops the exporter.
   * @param metadata stored with the position and read back after a restart; without it the stored one stays
   */
  updateLastExportedRecordPosition(position: number, metadata?: Uint8Array): void;
  /**
   * Stores metadata with the position as it is, for an exporter whose state also changes with time and not only with records.
   * It takes effect after the current callback. Servers always have it; a controller of a test need not.
   */
  replaceMetadata?(metadata: Uint8Array): void;
  /** The last position that was stored; -1 if none. */
  getLastExportedRecordPosition(): number;
  /** The metadata stored last. */
  readMetadata(): Uint8Array | undefined;
  /**
   * Runs `task` once after the delay, never during another callback. It must handle its own errors: one that escapes
   * stops this exporter until the server is restarted.
   */
  scheduleCancellableTask(delayMs: number, task: () => void | Promise<void>): ScheduledTask;
  /**
   * For an exporter that writes in scheduled tasks, where it must not throw: says why it gets no further, or with undefined
   * that it does again. The server is unhealthy in between. Servers always have it; a controller of a test need not.
   */
  reportBlocked?(reason: string | undefined): void;
}
