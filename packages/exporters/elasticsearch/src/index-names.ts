/** Names of indices, templates and aliases (spec 04 §B2). Readers of the exported records find them by these. */
import type { RecordFormat, ValueType } from '@grevy/protocol';

/** The version in the index names for each record format. Readers use it to decide how to interpret an index. */
const INDEX_VERSIONS: Readonly<Record<RecordFormat, string>> = {
  '8.3': '8.3.13',
  '8.9': '8.9.0',
  '8.10': '8.10.0',
};

const DAY_MS = 24 * 60 * 60 * 1_000;

export class IndexNames {
  readonly #prefix: string;
  readonly #version: string;
  /** Caches the index name of each value type for one day, because consecutive records usually go to the same index. */
  readonly #ofDay = new Map<ValueType, string>();
  #day = Number.NaN;

  constructor(prefix: string, recordFormat: RecordFormat) {
    this.#version = INDEX_VERSIONS[recordFormat];
    this.#prefix = prefix;
  }

  alias(valueType: ValueType): string {
    return `${this.#prefix}-${dashed(valueType)}`;
  }

  template(valueType: ValueType): string {
    return `${this.#prefix}_${dashed(valueType)}_${this.#version}`;
  }

  /**
   * Returns a wildcard pattern for the indices of a value type, in all 8.x versions. An index prefix cannot contain an
   * underscore, so the pattern for the prefix `zeebe` never matches the indices of a longer prefix such as `zeebe-test`.
   */
  pattern(valueType: ValueType): string {
    return `${this.#prefix}_${dashed(valueType)}_8.*.*_2*-*-*`;
  }

  /**
   * Returns the name of the index for a record.
   * @param timestamp the record's time in milliseconds, whose UTC date becomes part of the name
   */
  index(valueType: ValueType, timestamp: number): string {
    const day = Math.floor(timestamp / DAY_MS);
    if (day !== this.#day) {
      this.#day = day;
      this.#ofDay.clear();
    }
    const name = (): string =>
      `${this.template(valueType)}_${new Date(timestamp).toISOString().slice(0, 10)}`;
    return this.#ofDay.getOrInsertComputed(valueType, name);
  }
}

function dashed(valueType: ValueType): string {
  return valueType.toLowerCase().replaceAll('_', '-');
}
