/**
 * Determines which kinds of data an import source provably contains in full (ADR 217). Without such proof, the data counts as
 * possibly missing.
 */
import {
  counterOfKey,
  type Key,
  makeKey,
  partitionOfKey,
  VALUE_TYPES,
  type ValueType,
} from '@grevy/protocol';
import type { SourceSummary } from '../bundle/bundle-item.js';
import type { Evidence } from '../bundle/evidence.js';

/**
 * Returns the evidence of completeness for an import source that exposes its current state. Such a source is complete from the
 * first key on, unlike exported records, whose oldest part may have expired.
 */
export function evidenceOfState(
  partitionCount: number,
  unverifiedKeys: Iterable<Key>,
  unseen: readonly string[] = [],
): Evidence {
  return {
    valueTypes: Object.keys(VALUE_TYPES).filter((type) => !unseen.includes(type)),
    completeFrom: Array.from({ length: partitionCount }, (_, index) => makeKey(index + 1, 0)),
    unverifiedKeys: [...unverifiedKeys],
  };
}

/**
 * For each kind of reader, whether it reads the source engine's complete state instead of reconstructing it. Third-party readers
 * count as complete, because they must report any gaps themselves.
 */
const READS_ENGINE_STATE: Readonly<Record<SourceSummary['reader'], boolean>> = {
  grevy: true,
  'state-dump': true,
  other: true,
  records: false,
  rest: false,
};

export class SourceEvidence {
  /**
   * Whether the import bundle says which of the source's data it has in full. A bundle from exported records or REST searches
   * does not say that if it has no evidence file.
   */
  readonly exists: boolean;
  readonly #valueTypes: ReadonlySet<string>;
  readonly #completeFrom: ReadonlyMap<number, Key>;
  readonly #unverifiedKeys: ReadonlySet<Key>;
  /** The partitions that may lack records, at their beginning or later. */
  readonly incompletePartitionIds: readonly number[];

  constructor({ reader, partitions, evidence: given }: SourceSummary) {
    const evidence =
      given ?? (READS_ENGINE_STATE[reader] ? evidenceOfState(partitions.length, []) : undefined);
    this.exists = evidence !== undefined;
    this.#valueTypes = new Set(evidence?.valueTypes);
    this.#completeFrom = new Map(evidence?.completeFrom.map((key) => [partitionOfKey(key), key]));
    this.#unverifiedKeys = new Set(evidence?.unverifiedKeys);
    this.incompletePartitionIds = partitions
      .map(({ partitionId }) => partitionId)
      .filter((id) => !this.isCompleteSince(makeKey(id, 0)));
  }

  shows(valueType: ValueType): boolean {
    return this.#valueTypes.has(valueType);
  }

  /** Whether the source shows every entity of the type, however old it is. */
  showsAll(valueType: ValueType): boolean {
    return this.shows(valueType) && this.incompletePartitionIds.length === 0;
  }

  /** Whether nothing is missing on the key's partition since the key was issued. */
  isCompleteSince(key: Key): boolean {
    const first = this.#completeFrom.get(partitionOfKey(key));
    return first !== undefined && counterOfKey(first) <= counterOfKey(key);
  }

  isUnverified(key: Key): boolean {
    return this.#unverifiedKeys.has(key);
  }
}
