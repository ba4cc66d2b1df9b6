/** Whose starts a partition is shedding, why, and for how long: for its status, its metrics and its log. */
import { SHEDDING_BREAK_MS } from '../limits.js';
import type { WorkOwner } from './work-owner.js';

export type ShedReason = 'limit' | 'backlog' | 'history';

export interface ShedProcess extends WorkOwner {
  readonly reason: ShedReason;
  readonly forMs: number;
  /** For how long a gateway has been rejecting these starts instead of only delaying them. */
  readonly rejectedForMs: number;
}

export class ShedStarts {
  readonly #byProcess = new Map<string, { shed: ShedProcess; lastMs: number; lastRejectedMs: number }>();

  add({ tenantId, bpmnProcessId }: WorkOwner, reason: ShedReason, isRejecting: boolean, nowMs: number): void {
    const id = `${tenantId}\u0000${bpmnProcessId}`;
    const { shed: known, lastMs = -Infinity, lastRejectedMs = -Infinity } = this.#byProcess.get(id) ?? {};
    const extended = (forMs = 0, seenMs: number) =>
      nowMs - seenMs < SHEDDING_BREAK_MS ? forMs + nowMs - lastMs : 0;
    const forMs = extended(known?.forMs, lastMs);
    const rejectedForMs = extended(known?.rejectedForMs, lastRejectedMs);
    const shed = { tenantId, bpmnProcessId, reason, forMs, rejectedForMs };
    this.#byProcess.set(id, { shed, lastMs: nowMs, lastRejectedMs: isRejecting ? nowMs : lastRejectedMs });
  }

  /** Leaves out short bursts, which the gateways absorb. */
  current(monotonicMs: number): readonly ShedProcess[] {
    for (const [id, { lastMs }] of this.#byProcess)
      if (monotonicMs - lastMs >= SHEDDING_BREAK_MS) this.#byProcess.delete(id);
    return [...this.#byProcess.values()]
      .map(({ shed }) => shed)
      .filter(({ forMs }) => forMs >= SHEDDING_BREAK_MS);
  }
}
