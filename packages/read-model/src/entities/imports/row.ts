/** The rows of an import. `storage/schema-additions.ts` has the table. */

export interface ImportTables {
  readonly importParts: ImportPartRow;
}

/**
 * An imported call hierarchy may arrive in several parts. This row holds one part until all have arrived, and searches do not see
 * it.
 */
export interface ImportPartRow {
  readonly root: number;
  readonly part: number;
  /** The value of the event PART_STORED in its binary form. */
  readonly value: Uint8Array;
}
