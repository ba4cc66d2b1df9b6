/** The shards of the history. Each shard is a read model that has some of the partitions, and together they have all. */
import type { Change } from '@grevy/api';
import { keyFromText, partitionOfKey } from '@grevy/protocol';
import { ReadModelUnavailableError } from '../storage/open-database.js';
import type { QueriedReadModel } from '../until-aborted.js';

export interface Shard {
  readonly partitionIds: readonly number[];
  readonly readModel: QueriedReadModel;
}

export interface ShardSource {
  /**
   * Returns the shards in the stable order of their partitions; added partitions come last.
   * @throws {ReadModelUnavailableError} while the set of partitions is unknown
   */
  shards(): readonly Shard[];
  /** Calls the listener after each change in any shard. Returns a function that removes the listener. */
  onChange(listener: (change: Change) => void): () => void;
  close(): Promise<void>;
}

/** The partition on which definitions are deployed, and which assigns their keys. */
const DEPLOYMENT_PARTITION = 1;

/** The shards that a query is sent to. */
export class Shards {
  constructor(readonly all: readonly Shard[]) {}

  /** The shard of the deployment partition, which has the most complete set of definitions. */
  get definitions(): Shard {
    return this.ofPartition(DEPLOYMENT_PARTITION);
  }

  /** Returns the shard of the key's partition, or an arbitrary shard if the key belongs to no partition. */
  ofKey(key: string): Shard {
    // The key of a decision instance has a number after a dash.
    const stored = keyFromText(key.split('-')[0] ?? '');
    const partitionId = stored === undefined ? undefined : partitionOfKey(stored);
    return (
      this.all.find(({ partitionIds }) => partitionIds.some((id) => id === partitionId)) ?? this.definitions
    );
  }

  ofPartition(partitionId: number): Shard {
    const shard = this.all.find(({ partitionIds }) => partitionIds.includes(partitionId));
    if (shard === undefined) throw new ReadModelUnavailableError(`There is no partition ${partitionId}.`);
    return shard;
  }
}
