/** The types of the changes that tables and indexes write to a checkpoint. */

/** One entry of a checkpoint: its bytes, or `undefined` when it was deleted. */
export interface TableChange<K extends number | string> {
  readonly key: K;
  readonly bytes: Uint8Array | undefined;
}

/** A slice of a checkpoint: changes of one table. */
export interface TableChanges {
  readonly table: string;
  readonly changes: readonly TableChange<number | string>[];
}
