/** The rows of an import. `storage/schema-additions.ts` has the table. */

export interface ImportTables {
  readonly importParts: ImportPartRow;
}

/** A part of a hierarchy that is not complete yet. No search sees it. */
export interface ImportPartRow {
  readonly root: number;
  readonly part: number;
  /** The value of the event PART_STORED in its binary form. */
  readonly value: Uint8Array;
}
