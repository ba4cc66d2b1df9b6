/** Tracks the migration conflicts that `--accept` names. They are still reported, but they do not stop the migration. */
import type { MigrationConflict, TokenConflict } from '@grevy/api';
import { conflictsOf } from '@grevy/api/migration-conflicts';
import { rejectingIdsOf } from '@grevy/protocol/migration-conflicts';
import type { DryRun, Findings } from './migration-report.js';

export class AcceptedConflicts {
  readonly #ids: ReadonlySet<string>;

  constructor(ids: readonly string[]) {
    this.#ids = new Set(ids);
  }

  openIn(findings: Findings): readonly MigrationConflict[] {
    return conflictsOf(findings).filter(({ id }) => !this.#ids.has(id));
  }

  /** Returns the conflicts for which the server rejects an instance, also without `--strict`. */
  rejectingIn({ tokenConflicts }: Findings): readonly TokenConflict[] {
    return tokenConflicts.filter((conflict) => rejectingIdsOf([conflict], [...this.#ids]).length > 0);
  }

  /** Returns the advice on the conflicts that reject instances, if there are any. */
  adviceOn({ tokenConflicts }: Findings): readonly string[] {
    const ids = rejectingIdsOf(tokenConflicts, [...this.#ids]);
    return ids.length === 0
      ? []
      : [
          `Instances with these conflicts stay on their version. To migrate them anyway, add --accept ${ids.join(',')}`,
        ];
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
   * the first run. If one of the `selected` instances was not fully checked, any ID may match there, so none is returned.
   */
  unmatchedIn(dryRun: DryRun, selected: number): readonly string[] {
    if (dryRun.fingerprints.size < selected || dryRun.instancesWithUncheckedVariables > 0) return [];
    const found = idsIn(dryRun);
    return [...this.#ids].filter((id) => !found.has(id));
  }
}

/** Returns the IDs that a repeated flag names. Each of its values may be a comma-separated list. */
export function idsOf(flags: readonly string[]): readonly string[] {
  return flags.flatMap((each) => each.split(',')).map((id) => id.trim());
}

function idsIn(findings: Findings): ReadonlySet<string> {
  return new Set(conflictsOf(findings).map(({ id }) => id));
}
