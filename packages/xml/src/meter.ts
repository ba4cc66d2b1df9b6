/** Counts the work that a document causes, so that its reader can keep to a budget (ADR 185). */

/** Each method may throw, which ends the reading. */
export interface XmlMeter {
  /** Elements and attributes that are parsed. */
  xmlNodes(count: number): void;
  /**
   * Children, attributes and pieces of text that the tree gives to its reader, each time it gives them. A rule that searches
   * the same large element again and again is counted here, without knowing of the meter.
   */
  lookups(count: number): void;
}
