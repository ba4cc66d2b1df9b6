/** Checkpoints of the engine's tables: in LMDB, written by a thread that the stores share, or in memory. */
export {
  CheckpointCorruptionError,
  CheckpointError,
  CheckpointFormatError,
  CheckpointWriteError,
  type EntityKey,
} from './checkpoint-error.js';
export { CheckpointStore } from './checkpoint-store.js';
export { DATA_FILE } from './environment.js';
export { verifyCopy } from './first-reading.js';
export type { Checkpoints, NextCheckpoint } from './checkpoints.js';
export { MemoryCheckpoints } from './memory-checkpoints.js';
