/** What all tables of one state share. */

import type { ColdReader } from './cold-reader.js';
import type { Progress } from './progress.js';
import type { UndoJournal } from './undo-journal.js';

export interface TableContext {
  readonly journal: UndoJournal;
  readonly progress: Progress;
  /**
   * The key just below the partition's first key. A table subtracts it from a key to find the key's page, so that the page
   * numbers start at 0 on every partition.
   */
  readonly partitionBase: number;
  /** Whether changes are collected for checkpoints. Off for a state that is never stored. */
  readonly tracksChanges: boolean;
  readonly coldReader: ColdReader | undefined;
  /** The number of checkpoints so far. Tables use it to measure how long an entity has been unused. */
  readonly epoch: number;
}
