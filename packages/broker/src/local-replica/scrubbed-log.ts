/**
 * Lets the background integrity check (the scrubber) verify a single broker's log. If a segment is damaged, the state in memory
 * is still intact. So a checkpoint is taken, after which compaction can delete that segment.
 */
import { CorruptLogError, type SegmentLog } from '@grevy/log';
import type { ScrubbedStore } from '../disk/scrubber.js';

export function scrubbedLog(log: SegmentLog, takeCheckpoint: () => Promise<void>): ScrubbedStore {
  let isDamaged = false;
  return {
    name: 'log',
    isDamaged: () => isDamaged,
    async verify(pace) {
      try {
        await log.verify(pace);
        isDamaged = false;
      } catch (error) {
        if (!(error instanceof CorruptLogError)) throw error;
        isDamaged = true;
        await takeCheckpoint();
        const { segment, offset } = error.location;
        throw new Error(
          `The log is damaged in ${segment} at byte ${offset}: ${error.problem}. Keep the broker running: ` +
            'it compacts this segment after the next command, unless an exporter still needs the segment.',
          { cause: error },
        );
      }
    },
  };
}
