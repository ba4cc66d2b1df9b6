/** The cluster-wide operations of the management endpoints. They work at any broker or gateway. */
import type { Key } from '@grevy/protocol';
import type { ExporterConsent, PartitionOperation } from './partition-operation.js';

export type ExportingOperation = Extract<PartitionOperation, { readonly kind: `${string}-exporting` }>;

/** The IDs of a broker's exporters. Only the leader of a partition knows which are missing, or have stopped at a gap. */
export type BrokerExporters = Readonly<Record<'configured' | 'missing' | 'atGap', readonly string[]>>;

export type ClusterExporters = Readonly<{ brokers: readonly BrokerExporters[]; isComplete: boolean }>;

export interface ManagedCluster {
  /**
   * Applies an operation to every replica, and resolves when it has taken effect.
   * @throws Error that names the brokers on which it failed. The other brokers have applied it.
   */
  operateAll(operation: ExportingOperation | ExporterConsent): Promise<void>;
  /** Returns the exporters of each broker that responds, and whether all brokers have responded. */
  exporters(): Promise<ClusterExporters>;
  /**
   * Bans a process instance, and resolves when its partition's leader has received the request.
   * @throws Error if the partition has no leader
   */
  ban(processInstanceKey: Key): Promise<void>;
}
