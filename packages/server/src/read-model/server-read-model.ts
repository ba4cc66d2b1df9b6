/** The read model of a server: that of a single broker, or those of the replicas on a broker of a cluster. */
import type { PartitionCompanion } from '@grevy/broker';
import type {
  MissingHistory,
  Progress,
  ReadModel,
  ReadModelImage,
  StartedReadModel,
} from '@grevy/read-model';
import type { ReadModelCopies } from '../cluster/read-model-copies.js';

export interface ServerReadModel extends PartitionCompanion {
  /** The read model that serves queries for every partition, whichever broker leads it. */
  readonly readModel: ReadModel;
  /** Whether one file has all partitions. Otherwise each partition has its own. */
  readonly isOneFile: boolean;
  /** Supplies copies to other replicas of the same partitions. It is undefined for a single broker. */
  readonly copies?: ReadModelCopies;
  /**
   * Starts the repairs, once other brokers can reach this one. It resolves when each replica has fetched its missing history from
   * any replica that has it.
   */
  start(): Promise<void>;
  /**
   * Returns this broker's read model of a partition.
   * @throws {ReadModelUnavailableError} if another replica has to serve the query
   */
  ownReadModel(partitionId: number): Promise<ReadModel>;
  /** Returns whether a replica's read model has no gap and keeps up with the log. A single broker lacks this method. */
  isCaughtUp?(partitionId: number): boolean;
  /** Returns the progress of this broker's read models. */
  progress(): Promise<readonly Progress[]>;
  /**
   * Returns the periods of history that this broker's read models lack. It omits a period if an operator has accepted its loss,
   * or if it is being fetched from another replica.
   */
  missingHistory(): readonly MissingHistory[];
  /** Accepts the loss of the history that these partitions currently lack, so that it is no longer reported. */
  acceptLoss(partitionIds: readonly number[]): Promise<void>;
  /** Returns the reason why one of this broker's read models cannot be written or read, or undefined if all work. */
  failure(): string | undefined;
  /** Returns the read model database files that this broker currently has. */
  files(): readonly Pick<
    StartedReadModel,
    'file' | 'exporter' | 'schemaRevision' | 'scrub' | 'erase' | 'isDamaged'
  >[];
  /** Opens a consistent copy (image) of the database file that contains the partition. */
  openImage(partitionId: number): Promise<ReadModelImage>;
  /**
   * Stops repairing the read models, and is called before the partitions close. The method is absent if this server does not
   * repair read models while its partitions run.
   */
  stopRepairs?(): Promise<void>;
  /** Closes the read models. The partitions must be closed first. */
  close(): Promise<void>;
}
