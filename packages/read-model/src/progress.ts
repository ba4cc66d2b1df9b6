/** What the read model shows by now, and what has just changed. */

/** How far the read model has come in a partition. */
export interface Progress {
  readonly partitionId: number;
  /** Position of the last record that it shows. */
  readonly position: number;
  /** Epoch milliseconds of that record. */
  readonly recordTimeMs: number;
  /** Epoch milliseconds since which history is complete; undefined if it always was. */
  readonly completeSinceMs: number | undefined;
}

/** What a batch of records has touched, so that a page knows whether to ask again. */
export interface Change {
  readonly processInstanceKeys: readonly string[];
  readonly processDefinitionKeys: readonly string[];
  /** Whether the definition of everything that was touched is named, even if not all instances are. */
  readonly hasAllDefinitions: boolean;
  /** More than fit were touched: ask again for everything. */
  readonly isIncomplete: boolean;
}
