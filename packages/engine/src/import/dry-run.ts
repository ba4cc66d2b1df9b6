/** The dry run of an import: the engine's own validation in memory, without a log (spec 37 §6). */
import type { ImportFinding, InstanceEntry, Key, MessageEntry, ResourceEntry } from '@grevy/protocol';

/** The server that is to take the import. `GET /v2/grevy/import` reports its settings. */
export interface DryRunTarget {
  readonly partitionCount: number;
  readonly routingPartitionCount: number;
  /** Of the source, one for each of its partitions. */
  readonly highestKeys: readonly Key[];
  readonly nowMs: number;
  readonly enforcesUniqueBusinessIds?: boolean;
  readonly runsUserTasksAsJobs?: boolean;
  readonly allowsStraightThroughLoops?: boolean;
  readonly maxBatchBytes?: number;
}

/**
 * No findings mean an exact import. Only the resources stay in memory, so the dry run misses two things that the server rejects:
 * a key that two hierarchies share, and a start lock without its instance.
 */
export interface ImportDryRun {
  /** Before all hierarchies, and in the order of the import: the versions of one id ascend. */
  resource(entry: ResourceEntry): readonly ImportFinding[];
  hierarchy(rootKey: Key, entries: readonly InstanceEntry[]): readonly ImportFinding[];
  message(entry: MessageEntry): readonly ImportFinding[];
}

export function startImportDryRun(target: DryRunTarget): ImportDryRun {
  throw new Error(`The engine cannot yet import into ${target.partitionCount} partitions`);
}
