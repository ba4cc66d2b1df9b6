/** What the management endpoints do in a whole cluster, at whichever broker or gateway they are asked. */
import type { Key } from '@grevy/protocol';
import type { PartitionOperation } from './partition-operation.js';

export type ExportingOperation = Extract<PartitionOperation, { readonly kind: `${string}-exporting` }>;

export interface ManagedCluster {
  /** Resolves when every replica acts accordingly. @throws Error that names the brokers that do not; the others do */
  operateAll(operation: ExportingOperation): Promise<void>;
  /** Resolves when the leader of its partition has it. @throws Error when there is none */
  ban(processInstanceKey: Key): Promise<void>;
}
