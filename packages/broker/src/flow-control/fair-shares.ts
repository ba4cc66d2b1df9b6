/**
 * Tracks which tenants, and which processes of each tenant, have recently caused the most load. An overloaded partition first
 * rejects new work from these tenants and processes (spec 15 §7).
 */
import { HEAVY_SHARE } from '../limits.js';
import type { WorkOwner } from './work-owner.js';

/** A node in the tree that divides a partition's load among its tenants, and each tenant's load among its processes. */
export class Share {
  /** The number of commands in flight that start new work. */
  inFlight = 0;
  /**
   * The number of records that this tenant or process has recently caused. It is halved at regular intervals, so that old work
   * counts less.
   */
  #work = 0;
  #workOfLargestPart = 0;
  readonly #parts = new Map<string, Share>();

  constructor(private readonly whole?: Share) {}

  /**
   * Whether this process is among those that cause the most load in its tenant, and the tenant is among those that cause the most
   * load on the partition.
   */
  get isHeavy(): boolean {
    const { whole } = this;
    return whole === undefined || (whole.isHeavy && this.#work >= whole.#workOfLargestPart * HEAVY_SHARE);
  }

  of({ tenantId, bpmnProcessId }: WorkOwner): Share {
    return this.#part(tenantId).#part(bpmnProcessId);
  }

  addWork(records: number): void {
    this.#work += records;
    if (this.whole === undefined) return;
    this.whole.#workOfLargestPart = Math.max(this.whole.#workOfLargestPart, this.#work);
    this.whole.addWork(records);
  }

  fade(intervals: number): void {
    this.#work /= 2 ** intervals;
    this.#workOfLargestPart /= 2 ** intervals;
    for (const [id, part] of this.#parts) {
      part.fade(intervals);
      if (part.#work < 1 && part.inFlight === 0 && part.#parts.size === 0) this.#parts.delete(id);
    }
  }

  #part(id: string): Share {
    let part = this.#parts.get(id);
    if (part === undefined) this.#parts.set(id, (part = new Share(this)));
    return part;
  }
}
