/**
 * Thrown from `export` when the target permanently rejects a record because of its content. After several tries the record goes
 * into the file of refused records, and exporting continues with the next record.
 *
 * Any other error means that the target is unavailable, so the record is retried until it succeeds.
 */
export class RecordRefusedError extends Error {
  override readonly name = 'RecordRefusedError';
}
