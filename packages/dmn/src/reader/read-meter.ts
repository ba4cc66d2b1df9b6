/** Counts the work of reading a file, for a caller who has a budget. */

/** Each method may throw, which ends the reading with that error. */
export interface DmnReadMeter {
  /** Elements and attributes that are parsed. */
  xmlNodes(count: number): void;
  /** Children, attributes and pieces of text that are looked at, each time. */
  lookups(count: number): void;
  /** An expression or unary tests, before they are compiled. */
  feelText(text: string): void;
}
