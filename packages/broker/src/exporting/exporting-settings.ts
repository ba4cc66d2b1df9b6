/** The settings for all exporters of a partition. They are plain data, because they are sent to the exporting thread. */
export interface ExportingSettings {
  /** Positions of records that no exporter gets. */
  readonly skippedRecords?: readonly number[];
}
