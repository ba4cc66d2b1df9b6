/**
 * The positions of one exporter.
 *
 * Invariants:
 *  1. The `effective` position follows the `acknowledged` one, except during a soft pause.
 *  2. Filtered records advance the position only if the exporter has acknowledged all records that it received.
 */
import type { StoredPosition } from './position-store.js';

export class ExporterProgress {
  #acknowledged: StoredPosition = { position: -1, metadata: undefined };
  #effective: StoredPosition = this.#acknowledged;
  #stored: StoredPosition = this.#acknowledged;
  #holds = false;
  /** Last record that was passed to the exporter. */
  #passedPosition = -1;
  #exportedPosition = -1;
  #unresolvedRecords = 0;

  /** @param onEffective called when the position that counts as exported (`effective`) has changed and has to be stored */
  constructor(private readonly onEffective: () => void) {}

  get acknowledged(): StoredPosition {
    return this.#acknowledged;
  }

  /** The position that counts as exported, and is stored next. */
  get effective(): StoredPosition {
    return this.#effective;
  }

  /** The position that survives a crash. */
  get stored(): StoredPosition {
    return this.#stored;
  }

  /** Position of the last record that was passed to the exporter or filtered out. */
  get exportedPosition(): number {
    return this.#exportedPosition;
  }

  /** The number of records that the export target has refused, and that an operator has neither retried nor discarded. */
  get unresolvedRecords(): number {
    return this.#unresolvedRecords;
  }

  /**
   * Adjusts the count of refused records that have not been retried or discarded yet. The count stops at zero, because the file
   * of refused records may contain a record twice, which is then subtracted twice.
   */
  countUnresolved(change: number): void {
    this.#unresolvedRecords = Math.max(0, this.#unresolvedRecords + change);
    // The position store saves the count of refused records together with the position, but only if the position object has
    // changed. Passing a copy of that object makes it save the new count.
    this.#count({ ...this.#effective });
  }

  /** Resumes from the exporter's stored position. */
  restore(stored: StoredPosition): void {
    this.#unresolvedRecords = stored.unresolvedRecords ?? 0;
    this.#acknowledged = this.#effective = this.#stored = stored;
    this.#passedPosition = this.#exportedPosition = stored.position;
  }

  /** Resumes from a position that the target has stored, which may be lower or higher than the broker's. */
  moveTo(position: number, metadata: Uint8Array | undefined): void {
    this.#acknowledged = { position, metadata, deliveredPosition: position };
    this.#passedPosition = this.#exportedPosition = position;
    if (!this.#holds) this.#count(this.#acknowledged);
  }

  /**
   * Begins or ends a soft pause. During such a pause, the exporter still gets records, but its acknowledgements do not advance
   * its stored position. The latest acknowledgement takes effect when the pause ends.
   */
  hold(holds: boolean): void {
    this.#holds = holds;
    if (!holds) this.#count(this.#acknowledged);
  }

  markStored(stored: StoredPosition): void {
    this.#stored = stored;
  }

  /** Marks the exporter as disabled, so that the log no longer keeps records for it. */
  giveUp(): void {
    this.#count({ ...this.#effective, isGivenUp: true });
  }

  /**
   * Remembers a position that was rejected because it lies beyond the end of the log. It is kept until the exporter has made
   * progress. See `StoredPosition.rejectedPosition`.
   */
  reject(rejectedPosition: number | undefined): void {
    if (rejectedPosition === undefined) return;
    this.#acknowledged = { ...this.#acknowledged, rejectedPosition };
    this.#count({ ...this.#effective, rejectedPosition });
  }

  passed(position: number): void {
    this.#passedPosition = this.#exportedPosition = position;
  }

  /** Skips a record that was filtered out or refused. */
  passedBy(position: number): void {
    if (position <= this.#exportedPosition) return;
    this.#exportedPosition = position;
    const { deliveredPosition } = this.#acknowledged;
    if (this.#acknowledged.position >= this.#passedPosition)
      this.#acknowledge(position, undefined, deliveredPosition);
  }

  /** Acknowledges a position. The call is ignored unless the position is above the last acknowledged position. */
  acknowledge(position: number, metadata: Uint8Array | undefined): void {
    const { deliveredPosition } = this.#acknowledged;
    this.#acknowledge(position, metadata, deliveredPosition);
    // If the exporter has acknowledged every record that it received, also advance past the records that were filtered out since.
    // On an idle partition, no later record would advance the position.
    if (this.#acknowledged.position >= this.#passedPosition)
      this.#acknowledge(this.#exportedPosition, undefined, deliveredPosition);
  }

  /** Notes that the target has stored a batch whose last record has `deliveredPosition`. */
  delivered(deliveredPosition: number, metadata: Uint8Array | undefined): void {
    this.#acknowledge(this.#exportedPosition, metadata, deliveredPosition);
  }

  /**
   * Changes the exporter's metadata but not its position. That is needed after retrying records that the export target had
   * refused.
   */
  replaceMetadata(metadata: Uint8Array | undefined): void {
    if (metadata === undefined) return;
    this.#acknowledged = { ...this.#acknowledged, metadata };
    if (!this.#holds) this.#count(this.#acknowledged);
  }

  #acknowledge(
    position: number,
    metadata: Uint8Array | undefined,
    deliveredPosition: number | undefined,
  ): void {
    if (!Number.isSafeInteger(position) || position <= this.#acknowledged.position) return;
    this.#acknowledged = {
      position,
      metadata: metadata ?? this.#acknowledged.metadata,
      ...(deliveredPosition === undefined ? {} : { deliveredPosition }),
    };
    if (!this.#holds) this.#count(this.#acknowledged);
  }

  #count(position: StoredPosition): void {
    if (position === this.#effective) return;
    this.#effective = position;
    this.onEffective();
  }
}
