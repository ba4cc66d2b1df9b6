/** Records when a job of each type was last activated. */
import type { Database, Statement } from '../../storage/sqlite.js';

/** Caches the last name, because most activations have the same job type and tenant as the previous activation. */
let last: { readonly type: string; readonly tenantId: string; readonly name: string } | undefined;

/**
 * Returns the name under which a job type's activations are recorded for one tenant. They are also recorded under the plain job
 * type.
 */
export function typeWithinTenant(type: string, tenantId: string): string {
  if (last?.type !== type || last.tenantId !== tenantId)
    last = { type, tenantId, name: JSON.stringify([tenantId, type]) };
  return last.name;
}

export class JobActivations {
  readonly #latestMs = new Map<number, number>();
  readonly #note: Statement;

  constructor(database: Database) {
    this.#note = database.prepare(
      `INSERT INTO jobActivations (type, activatedMs) VALUES (?, ?)
       ON CONFLICT (type) DO UPDATE SET activatedMs = max(activatedMs, excluded.activatedMs)`,
    );
  }

  /**
   * Records an activation.
   * @param type the id of the job type in the table `names`
   */
  add(type: number, activatedMs: number): void {
    this.#latestMs.set(type, Math.max(activatedMs, this.#latestMs.get(type) ?? 0));
  }

  write(): void {
    for (const [type, activatedMs] of this.#latestMs) this.#note.run(type, activatedMs);
  }

  written(): void {
    this.#latestMs.clear();
  }
}
