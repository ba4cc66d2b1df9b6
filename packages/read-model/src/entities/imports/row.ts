/** The rows of an import. `storage/schema-additions.ts` has the table. */

export interface ImportTables {
  readonly importParts: ImportPartRow;
}

/** A stored part of an imported hierarchy whose other parts have not all arrived. Searches do not see it. */
export interface ImportPartRow {
  readonly root: number;
  readonly part: number;
  /** The value of the event PART_STORED in its binary form. */
  readonly value: Uint8Array;
}
