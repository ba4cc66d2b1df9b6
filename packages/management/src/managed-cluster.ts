/** The cluster-wide operations of the management endpoints. They work at any broker or gateway. */
import type { Key } from '@grevy/protocol';
import type { PartitionOperation } from './partition-operation.js';

export type ExportingOperation = Extract<PartitionOperation, { readonly kind: `${string}-exporting` }>;

export interface ManagedCluster {
  /**
   * Applies an operation to every replica, and resolves when it has taken effect.
   * @throws Error that names the brokers on which it failed. The other brokers have applied it.
   */
  operateAll(operation: ExportingOperation): Promise<void>;
  /**
   * Bans a process instance, and resolves when its partition's leader has received the request.
   * @throws Error if the partition has no leader
   */
  ban(processInstanceKey: Key): Promise<void>;
}
