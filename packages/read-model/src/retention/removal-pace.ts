/**
 * Decides how many expired rows the cleanup removes in one step. New records have to wait during a step, so it must be short. The
 * steps therefore shrink while removal is slower than usual, for example on a slow disk. They are also small while records
 * arrive, because the removal competes with commands for the processors and the disk (ADR 303).
 */
import { BUSY_REMOVAL_SHARE, MAX_REMOVAL_MS, MIN_REMOVAL_SHARE } from '../limits.js';
import { type SetBound, USUAL_BOUND } from './bounded-set.js';

export class RemovalPace {
  /**
   * The size of the next removal step, as a fraction of the usual size `USUAL_BOUND`. It is chosen so that the step takes at most
   * about `MAX_REMOVAL_MS`.
   */
  #share = 1;

  /**
   * Returns how many instances and rows the next cleanup step may remove.
   * @param addedRows the number of rows written since the last step. The limit is raised by this number, so that the cleanup
   * keeps up with any load.
   * @param isBusy whether records are arriving. The step then removes little more than twice the added rows.
   */
  boundFor(addedRows: number, isBusy: boolean): SetBound {
    const share = Math.min(this.#share, isBusy ? BUSY_REMOVAL_SHARE + addedRows / USUAL_BOUND.rows : 1);
    return {
      instances: Math.ceil(USUAL_BOUND.instances * share) + addedRows,
      rows: Math.ceil(USUAL_BOUND.rows * share) + addedRows,
    };
  }

  removed({ rows }: SetBound, durationMs: number): void {
    const fitting = (rows / USUAL_BOUND.rows) * (MAX_REMOVAL_MS / durationMs);
    // Grow by at most a factor of two. A step may have been quick only because few rows were left to remove.
    this.#share = Math.max(MIN_REMOVAL_SHARE, Math.min(fitting, 2 * this.#share, 1));
  }
}
