/** What a partition knows of partitions that were added after the first start (ADR 165). */
import { NO_KEY } from '@grevy/protocol';
import { object, type Infer } from '@grevy/protocol/schema';
import { entityCodec } from './entity-codec.js';
import type { StringTable } from './table/string-table.js';
import type { TableSet } from './table/table-set.js';

const scalingStatus = object((field) => ({
  /** The partition counts of the last ANNOUNCED or SCALED_UP event, or 0 if there was none. */
  partitionCount: field.int(0),
  readyPartitionCount: field.int(0),
  /** Whether all definitions have been copied to this partition. It is set only on a partition that was added. */
  hasDefinitions: field.boolean(false),
  /**
   * The key of the last step of a scale-up that this partition has applied. One partition generates the keys of all steps, so a
   * later step has a higher key.
   */
  lastStepKey: field.key(NO_KEY),
}));
export type ScalingStatus = Infer<typeof scalingStatus>;

const ONLY_ROW = 'partition';
const NEVER_SCALED = scalingStatus.create({});

export class Scaling {
  readonly #table: StringTable<ScalingStatus>;

  constructor(tables: TableSet) {
    this.#table = tables.stringTable('scaling', entityCodec(scalingStatus));
  }

  get status(): ScalingStatus {
    return (this.#table.size === 0 ? undefined : this.#table.get(ONLY_ROW)) ?? NEVER_SCALED;
  }

  update(changes: Partial<ScalingStatus>): void {
    this.#table.put(ONLY_ROW, { ...this.status, ...changes });
  }
}
