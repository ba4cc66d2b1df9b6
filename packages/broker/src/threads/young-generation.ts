/** Sizes V8's young generation for a thread that runs several partitions. */
import type { ResourceLimits } from 'node:worker_threads';
import { MAX_YOUNG_MB_OF_THREAD, YOUNG_MB_PER_PARTITION } from '../limits.js';

export function limitsOfThreadFor(partitionCount: number): ResourceLimits {
  return {
    maxYoungGenerationSizeMb: Math.min(partitionCount * YOUNG_MB_PER_PARTITION, MAX_YOUNG_MB_OF_THREAD),
  };
}
