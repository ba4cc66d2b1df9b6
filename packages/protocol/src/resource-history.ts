/**
 * The interface through which a gateway queries the read model for the history of a deployed resource. This file has only types.
 */
import type { Access } from './access.js';
import type { BatchOperationItem } from './values/batch-operation-chunk.js';

/**
 * Queries the history of a deployed resource. The first three methods reflect every command that was acknowledged before the
 * call, and reject if they cannot guarantee that.
 */
export interface ResourceHistory {
  /** Returns the kind of a resource, or `unknown` if the caller can see neither the resource nor any of its history. */
  kindOf(resourceKey: string, access: Access): Promise<'process' | 'decisions' | 'unknown'>;
  /** The ended instances of a process definition, or the evaluated decisions of a decision requirements graph. */
  itemsOf(resourceKey: string, access: Access): Promise<readonly BatchOperationItem[]>;
  /** Whether a process definition has active or suspended instances. */
  hasRunningInstances(resourceKey: string, access: Access): Promise<boolean>;
  /** Waits until the read model shows the deleting batch operation with all `itemCount` items. Returns false on a timeout. */
  showsDeletion(batchOperationKey: string, itemCount: number): Promise<boolean>;
}
