/** The interface through which a running exporter reports its progress and schedules tasks (spec 04 §A2). */

export interface ScheduledTask {
  cancel(): void;
}

export interface ExporterController {
  /**
   * Acknowledges all records up to and including `position`. It may be called at any time, takes effect after the current
   * callback, and is ignored unless the position advances. A position beyond the log, or a non-number, stops the exporter.
   * @param metadata is stored with the position and read back after a restart. If it is omitted, the old metadata is kept.
   */
  updateLastExportedRecordPosition(position: number, metadata?: Uint8Array): void;
  /**
   * Stores metadata without changing the position, for an exporter whose state also changes over time. It takes effect after the
   * current callback. Servers always provide this method, but a test's controller may omit it.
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
   * Reports why the exporter is blocked, or with undefined that it has recovered. The server is unhealthy in between. Use it in
   * scheduled tasks, which must not throw. Servers always provide this method, but a test's controller may omit it.
   */
  reportBlocked?(reason: string | undefined): void;
  /**
   * Asks for the next records without the usual delay, because a reader of the read model waits for them.
   * @internal
   */
  requestRecords?(): void;
}
