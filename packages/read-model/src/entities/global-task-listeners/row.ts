/** The rows of global task listeners. `storage/schema.ts` explains the columns that many tables have. */

export interface GlobalListenerTables {
  readonly globalListeners: GlobalListenerRow;
}

export interface GlobalListenerRow {
  readonly key: number;
  readonly id: string;
  readonly type: string;
  /** The event types that the listener handles, as a JSON list. */
  readonly eventTypes: string;
  readonly retries: number;
  readonly afterNonGlobal: number;
  readonly priority: number;
  readonly source: string;
}
