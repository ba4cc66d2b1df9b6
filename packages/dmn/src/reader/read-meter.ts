/** Counts the work of reading a file, for a caller who has a budget. */

/** Receives counts of the work of reading a file. Any method may throw, which aborts the reading with that error. */
export interface DmnReadMeter {
  /** Reports parsed elements and attributes. */
  xmlNodes(count: number): void;
  /** Reports accesses to children, attributes and text nodes. Repeated accesses count again. */
  lookups(count: number): void;
  /** Reports the text of an expression or of unary tests, before it is compiled. */
  feelText(text: string): void;
}
