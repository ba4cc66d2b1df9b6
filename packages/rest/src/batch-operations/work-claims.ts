/** Several gateways share the batch operations of a cluster: each is the work of one of them, until that is lost. */
import type { Runtime, Timer } from '@grevy/protocol';
import type { BatchOperations } from '@grevy/read-model';
import { CLAIM_PERIOD_MS } from '../limits.js';

export interface WorkClaims {
  /**
   * Whether this gateway may work on an operation.
   * @param isHeld whether it does already, or has just begun it
   */
  claim(batchOperationKey: string, isHeld: boolean): Promise<boolean>;
}

/** Without other gateways. */
export const ALL_MINE: WorkClaims = { claim: () => Promise.resolve(true) };

/** Says now and then that somebody works on an operation, and stops the work when another gateway has ended or taken it. */
export class HeldWork {
  #timer: Timer | undefined;

  constructor(
    private readonly batchOperationKey: string,
    private readonly options: {
      readonly claims: WorkClaims;
      readonly operations: BatchOperations;
      readonly runtime: Runtime;
      readonly onLost: () => void;
    },
  ) {
    this.#plan();
  }

  end(): void {
    this.#timer?.cancel();
    this.#timer = undefined;
  }

  #plan(): void {
    this.#timer = this.options.runtime.after(CLAIM_PERIOD_MS, () => {
      void this.#poll();
    });
  }

  async #poll(): Promise<void> {
    // Who cannot say that it works on it may lose it to another gateway.
    const isMine = await this.#isMine().catch(() => false);
    if (this.#timer === undefined) return;
    if (isMine) this.#plan();
    else this.options.onLost();
  }

  async #isMine(): Promise<boolean> {
    const { claims, operations } = this.options;
    if (!(await claims.claim(this.batchOperationKey, true))) return false;
    const operation = (await operations.unfinished()).find(
      ({ batchOperationKey }) => batchOperationKey === this.batchOperationKey,
    );
    return operation !== undefined && operation.state !== 'SUSPENDED';
  }
}
