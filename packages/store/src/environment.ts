/** The LMDB environment of a store: one file, one map from entry keys to sealed values. */

import { open, type RootDatabase } from 'lmdb';

export type Environment = RootDatabase<Buffer, Buffer>;

/** The file in which LMDB keeps everything. */
export const DATA_FILE = 'data.mdb';
export const LOCK_FILE = 'lock.mdb';

/**
 * Keeps LMDB from retaining its list of free pages between commits. lmdb 3.5 may save a retained list only in part, and then
 * fails the commit with `MDB_BAD_TXN` (ADR 330). The library reads this option, but does not declare it.
 */
const FREE_LIST_OPTIONS = { maxFreeSpaceToRetain: 0 };

/**
 * Opens the LMDB environment, on either thread of a store. Each commit waits for its sync, because overlapping syncs would
 * complicate recovery.
 */
export function openEnvironment(directory: string, mapSizeBytes: number): Environment {
  return open<Buffer, Buffer>({
    path: directory,
    noSubdir: false,
    encoding: 'binary',
    keyEncoding: 'binary',
    overlappingSync: false,
    mapSize: mapSizeBytes,
    maxDbs: 1,
    ...FREE_LIST_OPTIONS,
  });
}

interface Statistics extends Record<
  'pageSize' | 'treeBranchPageCount' | 'treeLeafPageCount' | 'overflowPages',
  number
> {
  /** The statistics of the list of free pages. */
  readonly free: { readonly entryCount: number };
}

export function statisticsOf(environment: Environment): Statistics {
  // The cast is needed because the library declares the statistics as an empty object.
  return environment.getStats() as Statistics;
}

/** The size of the pages that hold entries. */
export function usedBytesOf(environment: Environment): number {
  const { pageSize, treeBranchPageCount, treeLeafPageCount, overflowPages } = statisticsOf(environment);
  return pageSize * (treeBranchPageCount + treeLeafPageCount + overflowPages);
}
