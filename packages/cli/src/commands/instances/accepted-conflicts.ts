/** The conflicts of a migration that `--accept` names. They are still reported, but stop nothing. */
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

  /** All conflicts, for JSON. */
  marked(findings: Findings): readonly (MigrationConflict & { readonly accepted: boolean })[] {
    return conflictsOf(findings).map((conflict) => ({ ...conflict, accepted: this.#ids.has(conflict.id) }));
  }

  linesOn(findings: Findings): readonly string[] {
    const ids = [...idsIn(findings)].filter((id) => this.#ids.has(id));
    return ids.length === 0 ? [] : [`Accepted: ${ids.join(', ')}`];
  }

  /** An ID that matches nothing is no error, because a repeated command finds fewer conflicts than the first one. */
  unmatchedIn(findings: Findings): readonly string[] {
    const found = idsIn(findings);
    return [...this.#ids].filter((id) => !found.has(id));
  }
}

function idsIn(findings: Findings): ReadonlySet<string> {
  return new Set(conflictsOf(findings).map(({ id }) => id));
}
