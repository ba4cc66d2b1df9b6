/** The partition's feature level, which determines the records and fields that may be written to its log (ADR 107). */
import { FEATURE_LEVELS, LATEST_FEATURE_LEVEL } from '@grevy/protocol';
import { object, type Infer } from '@grevy/protocol/schema';
import { UnknownEventError } from '../kernel/errors.js';
import { entityCodec } from './entity-codec.js';
import type { StringTable } from './table/string-table.js';
import type { TableSet } from './table/table-set.js';

const storedLevel = object((field) => ({ level: field.int() }));

const ONLY_ROW = 'partition';

export class FeatureLevel {
  readonly #table: StringTable<Infer<typeof storedLevel>>;
  /** Caches that the latest level has been reached. Every batch reads the level, and it never decreases. */
  #isLatest = false;

  constructor(tables: TableSet) {
    this.#table = tables.stringTable('feature-level', entityCodec(storedLevel));
  }

  get current(): number {
    if (this.#isLatest) return LATEST_FEATURE_LEVEL;
    const level = this.#table.get(ONLY_ROW)?.level ?? FEATURE_LEVELS.INITIAL;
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
    if (level > this.current) this.#table.put(ONLY_ROW, { level });
  }
}
