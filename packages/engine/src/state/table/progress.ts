/** Reports to the engine's host that a command is still being processed. The host cannot change the result (ADR 35). */
import { READS_PER_PROGRESS_REPORT } from '../../limits.js';

export class Progress {
  #readsUntilReport = READS_PER_PROGRESS_REPORT;

  constructor(readonly report: (() => void) | undefined) {}

  countRead(): void {
    if (--this.#readsUntilReport > 0) return;
    this.#readsUntilReport = READS_PER_PROGRESS_REPORT;
    this.report?.();
  }
}
