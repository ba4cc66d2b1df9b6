/** The port through which a gateway learns what a deployed resource has left in the history. Types only. */
import type { Access } from './access.js';
import type { BatchOperationItem } from './values/batch-operation-chunk.js';

/** The first three methods see every command that was acknowledged before the call, or they reject with the reason. */
export interface ResourceHistory {
  /** `unknown` unless the caller can see the resource, or something that it has left behind. */
  kindOf(resourceKey: string, access: Access): Promise<'process' | 'decisions' | 'unknown'>;
  /** The ended instances of a process definition, or the evaluated decisions of a decision requirements graph. */
  itemsOf(resourceKey: string, access: Access): Promise<readonly BatchOperationItem[]>;
  /** Whether a process definition has active or suspended instances. */
  hasRunningInstances(resourceKey: string, access: Access): Promise<boolean>;
  /** Waits until the batch operation that deletes these items is shown with all of them; false if that takes too long. */
  showsDeletion(batchOperationKey: string, itemCount: number): Promise<boolean>;
}
