/** Tracks the migration conflicts that `--accept` names. They are still reported, but they do not stop the migration. */
import type { MigrationConflict } from '@grevy/api';
import { conflictsOf } from '@grevy/api/migration-conflicts';
import type { Findings } from './migration-report.js';

export class AcceptedConflicts {
  readonly #ids: ReadonlySet<string>;

  constructor(ids: readonly string[]) {
    this.#ids = new Set(ids);
  }

  openIn(findings: Findings): readonly MigrationConflict[] {
    return conflictsOf(findings).filter(({ id }) => !this.#ids.has(id));
  }

  /** Returns all conflicts for the JSON output, each with a flag that says whether it is accepted. */
  marked(findings: Findings): readonly (MigrationConflict & { readonly accepted: boolean })[] {
    return conflictsOf(findings).map((conflict) => ({ ...conflict, accepted: this.#ids.has(conflict.id) }));
  }

  linesOn(findings: Findings): readonly string[] {
    const ids = [...idsIn(findings)].filter((id) => this.#ids.has(id));
    return ids.length === 0 ? [] : [`Accepted: ${ids.join(', ')}`];
  }

  /**
   * Returns the accepted IDs that match no conflict. They are not an error, because a repeated command finds fewer conflicts than
   * the first run.
   */
  unmatchedIn(findings: Findings): readonly string[] {
    const found = idsIn(findings);
    return [...this.#ids].filter((id) => !found.has(id));
  }
}

function idsIn(findings: Findings): ReadonlySet<string> {
  return new Set(conflictsOf(findings).map(({ id }) => id));
}
