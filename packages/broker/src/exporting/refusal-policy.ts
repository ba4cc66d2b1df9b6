/**
 * What happens to a record that the target permanently refuses:
 * - `file`: after `tries` attempts, the record goes into the file of refused records, and exporting continues
 * - `file-on-any-error`: like `file`, but any error of a single-record exporter counts as a refusal. This is for exporters that
 *   do not classify their errors. If the target is down for long, records are then set aside too.
 * - `wait`: the record is retried forever, as in Zeebe
 */
export interface RefusalPolicy {
  readonly then: 'file' | 'file-on-any-error' | 'wait';
  /** How often the target must refuse a record before the record is set aside. */
  readonly tries: number;
}

export const DEFAULT_REFUSAL_POLICY: RefusalPolicy = { then: 'file', tries: 5 };
