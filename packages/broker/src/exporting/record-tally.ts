/**
 * Counts each record once, after all exporters have passed it: as exported if any exporter wants the record, and otherwise as
 * skipped.
 */
import type { ExportedRecord } from '@grevy/exporter-api';
import type { AnyRecord, ValueType } from '@grevy/protocol';
import { lastPositionIn } from './feed-batch.js';
import type { RecordSelection } from './record-selection.js';

interface Counts {
  exported: number;
  skipped: number;
}

export class RecordTally {
  readonly #counts = new Map<ValueType, Counts>();
  readonly #selection: RecordSelection;
  #countedPosition: number;

  /**
   * Creates a tally of exported and skipped records.
   * @param selection the records that at least one exporter wants
   * @param from the log position after which counting begins
   */
  constructor(selection: RecordSelection, from: number) {
    this.#selection = selection;
    this.#countedPosition = from;
  }

  get exported(): Partial<Record<ValueType, number>> {
    return this.#totalsOf('exported');
  }

  get skipped(): Partial<Record<ValueType, number>> {
    return this.#totalsOf('skipped');
  }

  /**
   * Updates the counts of exported and skipped records. A record is counted once, when the slowest exporter has moved past it.
   * @param records the records that one exporter has just moved past
   * @param slowestPosition the position of the slowest exporter
   */
  passed(records: readonly (AnyRecord | ExportedRecord)[], slowestPosition: number): void {
    if (slowestPosition <= this.#countedPosition) return;
    let last: ValueType | undefined;
    let counts: Counts = { exported: 0, skipped: 0 };
    for (const exported of records) {
      const { position, valueType } = exported;
      if (position > slowestPosition) return;
      // A document of variables counts as its members, of which the slowest exporter may have passed only some.
      const lastPosition = Math.min(lastPositionIn(exported), slowestPosition);
      const count = lastPosition - Math.max(position - 1, this.#countedPosition);
      if (count <= 0) continue;
      // The lookup is usually skipped, because most records have the same value type as the previous record.
      if (valueType !== last) {
        last = valueType;
        counts = this.#countsOf(valueType);
      }
      if (this.#selection.has(exported)) counts.exported += count;
      else counts.skipped += count;
      this.#countedPosition = lastPosition;
    }
  }

  #countsOf(valueType: ValueType): Counts {
    const known = this.#counts.get(valueType);
    if (known !== undefined) return known;
    const counts = { exported: 0, skipped: 0 };
    this.#counts.set(valueType, counts);
    return counts;
  }

  #totalsOf(which: keyof Counts): Partial<Record<ValueType, number>> {
    const counted = [...this.#counts].filter(([, counts]) => counts[which] > 0);
    return Object.fromEntries(counted.map(([valueType, counts]) => [valueType, counts[which]]));
  }
}
