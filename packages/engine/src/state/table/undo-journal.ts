/**
 * Rolls the tables of one state back to where a batch began.
 *
 * Each table keeps its own stack of previous values, typed as the table is. The journal knows only in which
 * order the tables were changed, so that undoing in reverse order restores values and indexes alike.
 * Invariant: outside a batch the journal is empty.
 */

/** Something whose last change can be taken back. */
export interface Undoable {
  /** Takes the newest recorded change back. */
  undoLast(): void;
  /** Forgets all recorded changes: they are final. */
  forgetChanges(): void;
}

/** The order in which the changes of one batch were made. */
export class UndoJournal {
  /** The changed tables, and the table of each change. Both arrays are reused as stacks, and never shrink. */
  readonly #changed: Undoable[] = [];
  readonly #steps: Undoable[] = [];
  #changedCount = 0;
  #depth = 0;

  /**
   * Notes that `target` has been changed, so that a rollback can ask it to undo the change.
   * @param isFirst whether this is the target's first change in the current batch
   */
  record(target: Undoable, isFirst: boolean): void {
    this.#steps[this.#depth++] = target;
    if (isFirst) this.#changed[this.#changedCount++] = target;
  }

  get isEmpty(): boolean {
    return this.#depth === 0;
  }

  /** Makes every change of the batch final. */
  commit(): void {
    while (this.#changedCount > 0) this.#changed[--this.#changedCount]?.forgetChanges();
    this.#depth = 0;
  }

  /** Takes back every change of the batch, newest first. */
  rollback(): void {
    while (this.#depth > 0) this.#steps[--this.#depth]?.undoLast();
    this.commit();
  }
}
