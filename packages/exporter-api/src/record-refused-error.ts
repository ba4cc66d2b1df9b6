/**
 * Thrown from `export` when the target permanently rejects a record because of its content. After several tries the record goes
 * into the file of refused records, and exporting continues with the next record.
 *
 * Any other error means that the target is unavailable, so the record is retried until it succeeds. The exception is an
 * `ExporterContractError`, which stops the exporter.
 *
 * This is the default behaviour, which the setting `grevy.exporting.onRefusedRecord` can change.
 */
export class RecordRefusedError extends Error {
  override readonly name = 'RecordRefusedError';
}
