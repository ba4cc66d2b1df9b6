/** The delays and timeouts of exporting. */

export interface ExportingTiming {
  /** Waiting times before a failed export is tried again; the last one repeats. */
  readonly retryDelaysMs: readonly number[];
  /**
   * How often acknowledged positions are stored. After a crash, the records acknowledged since the last store are exported again.
   */
  readonly storePositionsIntervalMs: number;
  /** How long an export may take before the exporter counts as blocked. It is not interrupted. */
  readonly slowExportMs: number;
  /** How long closing waits for exporters that hang before it abandons them. */
  readonly closeTimeoutMs: number;
}

/** The retry delays are those of spec 04 §A5. */
export const DEFAULT_EXPORTING_TIMING: ExportingTiming = {
  retryDelaysMs: [2_000, 4_000, 8_000, 10_000],
  storePositionsIntervalMs: 1_000,
  slowExportMs: 30_000,
  closeTimeoutMs: 10_000,
};
