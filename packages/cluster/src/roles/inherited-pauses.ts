/**
 * Each replica stores on its own disk whether an operator has paused processing or exporting. A joining replica has missed the
 * operator's request, so it adopts the pauses that the leader reports in its heartbeats.
 */
import type { ExportingOperation } from '@grevy/management';
import type { Pauses } from './node-heartbeat.js';

type PauseOperation = ExportingOperation | { readonly kind: 'pause-processing' | 'resume-processing' };

export interface PausableReplica {
  pauses(): Pauses;
  operate(operation: PauseOperation): Promise<void>;
}

const EXPORTING_OPERATIONS = {
  PAUSED: 'pause-exporting',
  SOFT_PAUSED: 'soft-pause-exporting',
  EXPORTING: 'resume-exporting',
} as const;

export class InheritedPauses {
  #isApplying = false;
  /**
   * The last pause or resume operation that has failed. It is retried, because it may have taken effect in memory without being
   * stored on disk.
   */
  #failed: PauseOperation | undefined;
  #isLikeLeader = false;

  constructor(private readonly replica: PausableReplica) {}

  get isLikeLeader(): boolean {
    return this.#isLikeLeader;
  }

  /**
   * Pauses or resumes this replica to match the pauses that the leader has reported. Each heartbeat triggers at most one
   * operation, which may be the retry of a failed one.
   */
  leaderReported(pauses: Pauses): void {
    if (this.#isApplying) return;
    const operation = this.#failed ?? operationTowards(pauses, this.replica.pauses());
    this.#isLikeLeader = operation === undefined;
    if (operation !== undefined) void this.#apply(operation);
  }

  async #apply(operation: PauseOperation): Promise<void> {
    this.#isApplying = true;
    this.#failed = await this.replica.operate(operation).then(
      () => undefined,
      () => operation,
    );
    this.#isApplying = false;
  }
}

function operationTowards(wanted: Pauses, own: Pauses): PauseOperation | undefined {
  if (wanted.isProcessingPaused !== own.isProcessingPaused) {
    return { kind: wanted.isProcessingPaused === true ? 'pause-processing' : 'resume-processing' };
  }
  if (wanted.exportingPause === own.exportingPause) return undefined;
  return { kind: EXPORTING_OPERATIONS[wanted.exportingPause ?? 'EXPORTING'] };
}
