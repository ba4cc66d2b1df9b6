/**
 * Counts the matches of a search in the background, if there are too many to count during the request. Such a count may read the
 * whole history, so it begins only when the same search is repeated, for example to read the next page. No search waits for a
 * count.
 */
import { type Access, ownerOf, type Runtime } from '@grevy/protocol';
import { BoundedMap } from '@grevy/runtime';
import { estimatedBytes, FairBudget } from '@grevy/runtime/memory';
import {
  MAX_KNOWN_TOTALS,
  MAX_WAITING_COUNT_BYTES,
  MAX_WAITING_COUNTS,
  RESTS_PER_COUNT,
  TOTAL_LIFETIME_MS,
} from '../limits.js';
import type { EntityKind, Filter, Page } from '../query.js';
import type { FileQueries } from './query-threads.js';

interface Total {
  readonly totalItems: number;
  /** The monotonic time after which the next search triggers a new count. */
  readonly staleMs: number;
}

interface Counted {
  readonly filter: Filter;
  readonly access: Access;
}

export class Totals {
  /**
   * The cached total of each search. Counting starts only when a search is run a second time. The first run just adds a
   * placeholder that is already marked as stale.
   */
  readonly #known = new BoundedMap<string, Total>(MAX_KNOWN_TOTALS);
  readonly #waiting = new Set<string>();
  readonly #memory = new FairBudget(MAX_WAITING_COUNT_BYTES);

  constructor(
    private readonly queries: FileQueries,
    private readonly runtime: Runtime,
  ) {}

  /** Gives the page its exact total if that is known. */
  complete(entity: EntityKind, filter: Filter, access: Access, page: Page): Page {
    if (!page.hasMoreTotalItems) return page;
    const counted = { filter, access };
    const name = JSON.stringify([entity, filter, access.tenants, access.permissions]);
    const known = this.#known.get(name);
    if (known === undefined) this.#known.set(name, { totalItems: 0, staleMs: -Infinity });
    else if (this.runtime.monotonicMs() >= known.staleMs) void this.#count(name, entity, counted);
    // The search stopped counting early, so the real total is higher than the page's total. A cached total that is not higher
    // must be out of date, and is not used.
    if (known === undefined || known.totalItems <= page.totalItems) return page;
    return { ...page, totalItems: known.totalItems, hasMoreTotalItems: false };
  }

  async #count(name: string, entity: EntityKind, counted: Counted): Promise<void> {
    if (this.#waiting.has(name) || this.#waiting.size >= MAX_WAITING_COUNTS) return;
    const { grow, release } = this.#memory.reserve(ownerOf(counted.access));
    if (!grow(estimatedBytes(counted))) return;
    this.#waiting.add(name);
    const begunMs = this.runtime.monotonicMs();
    try {
      const totalItems = await this.queries.count({ kind: 'count', entity, ...counted });
      const endedMs = this.runtime.monotonicMs();
      const restMs = Math.max(TOTAL_LIFETIME_MS, RESTS_PER_COUNT * (endedMs - begunMs));
      this.#known.set(name, { totalItems, staleMs: endedMs + restMs });
    } catch {
      // The error is ignored, because the next search starts another count.
    } finally {
      release();
      this.#waiting.delete(name);
    }
  }
}
