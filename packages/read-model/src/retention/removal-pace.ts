/**
 * Decides how many rows the cleanup removes in one step. New records have to wait during a step, and removing a row can take
 * several times as long, for example on a slow disk. So the steps shrink while they are slow.
 */
import { MAX_REMOVAL_MS, MIN_REMOVAL_SHARE } from '../limits.js';
import { type SetBound, USUAL_BOUND } from './bounded-set.js';

export class RemovalPace {
  /** The fraction of `USUAL_BOUND`, the usual size of one removal step, that is estimated to fit into `MAX_REMOVAL_MS`. */
  #share = 1;

  /**
   * Returns the bound of the next set.
   * @param addedRows the rows written since the last step. They are always added in full, so that the cleanup keeps up with any
   * load.
   */
  boundFor(addedRows: number): SetBound {
    return {
      instances: Math.ceil(USUAL_BOUND.instances * this.#share) + addedRows,
      rows: Math.ceil(USUAL_BOUND.rows * this.#share) + addedRows,
    };
  }

  removed({ rows }: SetBound, durationMs: number): void {
    const fitting = (rows / USUAL_BOUND.rows) * (MAX_REMOVAL_MS / durationMs);
    // The share at most doubles, because a step may be quick only because the last set of a round is not full.
    this.#share = Math.max(MIN_REMOVAL_SHARE, Math.min(fitting, 2 * this.#share, 1));
  }
}
