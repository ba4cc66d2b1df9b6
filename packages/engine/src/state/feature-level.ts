/** The partition's feature level, which determines the records and fields that may be written to its log (ADR 107). */
import { FEATURE_LEVELS, LATEST_FEATURE_LEVEL } from '@grevy/protocol';
import { object, type Infer } from '@grevy/protocol/schema';
import { UnknownEventError } from '../kernel/errors.js';
import { entityCodec } from './entity-codec.js';
import type { SingleRow } from './table/single-row.js';
import type { TableSet } from './table/table-set.js';

const storedLevel = object((field) => ({ level: field.int() }));

export class FeatureLevel {
  readonly #table: SingleRow<Infer<typeof storedLevel>>;
  /** Caches that the latest level has been reached. Every batch reads the level, and it never decreases. */
  #isLatest = false;

  constructor(tables: TableSet) {
    this.#table = tables.singleRow('feature-level', entityCodec(storedLevel), {
      level: FEATURE_LEVELS.INITIAL,
    });
  }

  get current(): number {
    if (this.#isLatest) return LATEST_FEATURE_LEVEL;
    const { level } = this.#table.value;
    this.#isLatest = level === LATEST_FEATURE_LEVEL;
    return level;
  }

  /** Whether the records that a feature level introduced may be written. */
  has(level: keyof typeof FEATURE_LEVELS): boolean {
    return this.current >= FEATURE_LEVELS[level];
  }

  /**
   * Raises the feature level, unless it is already at least as high.
   * @throws UnknownEventError if this version does not know the level
   */
  raise(level: number): void {
    if (level > LATEST_FEATURE_LEVEL) {
      throw new UnknownEventError(
        `The log has feature level ${level}, and this version of Grevy reads up to ${LATEST_FEATURE_LEVEL}. ` +
          `Start a newer version on this data.`,
      );
    }
    if (level > this.current) this.#table.put({ level });
  }
}
