/** The rows of correlations. `storage/schema.ts` explains the columns that many tables have. */

export interface CorrelationTables {
  readonly correlations: CorrelationRow;
}

export interface CorrelationRow {
  /** The key is derived from the partition and the position of the record. */
  readonly key: number;
  readonly subscription: number;
  readonly message: number;
  readonly instance: number | null;
  /** The element instance that received the message, or null for a start event. */
  readonly elementInstance: number | null;
  readonly definition: number;
  readonly elementId: string;
  readonly messageName: string;
  readonly correlationKey: string | null;
  readonly correlatedMs: number;
}
