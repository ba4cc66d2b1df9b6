/**
 * A store for exporter positions that syncs the exporter's output files before it stores a position. The exported records must be
 * durable by then, because the log may be compacted as soon as the position is stored.
 */
import { open } from 'node:fs/promises';
import { systemErrorCode } from '@grevy/log';
import type { PositionStore } from './position-store.js';

export function syncingBeforeSave(store: PositionStore, files: readonly string[]): PositionStore {
  return {
    load: () => store.load(),
    async save(positions) {
      for (const file of files) await syncIfPresent(file);
      await store.save(positions);
    },
  };
}

async function syncIfPresent(file: string): Promise<void> {
  try {
    // Windows syncs only a file that is open for writing.
    const handle = await open(file, 'r+');
    await handle.datasync().finally(() => handle.close());
  } catch (error) {
    if (systemErrorCode(error) !== 'ENOENT') throw error;
  }
}
