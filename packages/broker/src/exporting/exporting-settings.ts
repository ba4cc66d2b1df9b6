/** The settings for all exporters of a partition. They are plain data, because they are sent to the exporting thread. */
export interface ExportingSettings {
  /** Positions of records that no exporter gets. */
  readonly skippedRecords?: readonly number[];
  /** The number of records that the log keeps for an exporter that is missing from the settings. */
  readonly maxLagOfMissing?: number | undefined;
  /** Whether the position of an exporter that is missing from the settings is deleted at once, as suits development. */
  readonly forgetsMissing?: boolean;
}
