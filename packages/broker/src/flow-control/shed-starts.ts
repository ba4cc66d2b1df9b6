/** Whose starts a partition is shedding, why, and for how long: for its status, its metrics and its log. */
import { SHEDDING_BREAK_MS } from '../limits.js';
import type { WorkOwner } from './work-owner.js';

export type ShedReason = 'limit' | 'backlog' | 'history';

export interface ShedProcess extends WorkOwner {
  readonly reason: ShedReason;
  readonly forMs: number;
}

export class ShedStarts {
  readonly #byProcess = new Map<string, { readonly shed: ShedProcess; readonly lastMs: number }>();

  add({ tenantId, bpmnProcessId }: WorkOwner, reason: ShedReason, monotonicMs: number): void {
    const id = `${tenantId}\u0000${bpmnProcessId}`;
    const known = this.#byProcess.get(id);
    const goesOn = known !== undefined && monotonicMs - known.lastMs < SHEDDING_BREAK_MS;
    const forMs = goesOn ? known.shed.forMs + monotonicMs - known.lastMs : 0;
    this.#byProcess.set(id, { shed: { tenantId, bpmnProcessId, reason, forMs }, lastMs: monotonicMs });
  }

  /** Leaves out short bursts, which the gateways absorb. */
  current(monotonicMs: number): readonly ShedProcess[] {
    const lasting: ShedProcess[] = [];
    for (const [id, { shed, lastMs }] of this.#byProcess) {
      if (monotonicMs - lastMs >= SHEDDING_BREAK_MS) this.#byProcess.delete(id);
      else if (shed.forMs >= SHEDDING_BREAK_MS) lasting.push(shed);
    }
    return lasting;
  }
}
