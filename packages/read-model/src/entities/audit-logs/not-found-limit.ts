/**
 * Limits how many audit entries an actor can cause per period with commands that are rejected as NOT_FOUND. Any caller can send
 * such commands without a permission, and could otherwise fill the disk. The periods are measured by the timestamps of the
 * records.
 */
import { omittedEntriesDescription } from '@grevy/protocol';
import { NOT_FOUND_ENTRIES_PER_ACTOR, NOT_FOUND_PERIOD_MS } from '../../limits.js';
import type { Tables } from '../../projection/tables.js';
import type { AuditRow } from './row.js';

interface Tally {
  count: number;
  /** The first entry beyond the limit. Its description is replaced with the number of omitted entries, including itself. */
  summary: AuditRow | undefined;
}

export class NotFoundLimit {
  #period = 0;
  readonly #byActor = new Map<number | null, Tally>();

  constructor(private readonly tables: Tables) {}

  /**
   * Counts a new audit entry against its actor's limit. The actor's entries beyond the limit are replaced by one summary entry
   * that says how many were omitted.
   */
  apply(row: AuditRow): void {
    const tally = this.#tallyOf(row);
    tally.count += 1;
    const omitted = tally.count - NOT_FOUND_ENTRIES_PER_ACTOR;
    if (omitted <= 0) return;
    const { auditLog } = this.tables;
    if (tally.summary === undefined) tally.summary = row;
    else auditLog.remove(row.key);
    const description = omittedEntriesDescription(omitted, 'changes of unknown entities');
    auditLog.put(Object.assign(tally.summary, { description }));
  }

  #tallyOf({ actor, timestampMs }: AuditRow): Tally {
    const period = Math.floor(timestampMs / NOT_FOUND_PERIOD_MS);
    if (period !== this.#period) this.#byActor.clear();
    this.#period = period;
    return this.#byActor.getOrInsertComputed(actor, () => ({ count: 0, summary: undefined }));
  }
}
