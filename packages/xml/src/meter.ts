/** Counts the work that a document causes, so that its reader can keep to a budget (ADR 185). */

/** Receives counts of the work of reading a document. Any method may throw, which aborts the reading. */
export interface XmlMeter {
  /** Reports parsed elements and attributes. */
  xmlNodes(count: number): void;
  /**
   * Reports each access to the children, attributes or text of an element. A validation rule that searches a large element
   * repeatedly is thus charged without knowing about the meter.
   */
  lookups(count: number): void;
}
