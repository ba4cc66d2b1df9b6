/** The findings of a migration that `--strict` refuses, each with the ID that `--accept` takes. */
import { conflictIdOf as idOf, idOfTokenConflict } from '@grevy/protocol/migration-conflicts';
import type {
  KeptModel,
  KeptProperty,
  MigrationConflict,
  MigrationResult,
  MigrationVariables,
  MissingVariable,
} from './grevy/migration.js';
import {
  formatKeptModel,
  formatKeptProperty,
  formatMissingVariable,
  formatTokenConflict,
  formatUncheckedVariables,
} from './migration-words.js';

export function idOfProperty({ property, elementId, name }: KeptProperty): string {
  return idOf(property, elementId, name);
}

/**
 * Returns the ID of a migration conflict in which instances keep an old form or an old called process. `idOfProperty` returns the
 * same ID if the element is in the target process itself, so the user has to accept the conflict only once.
 */
export function idOfModel({ kind, calledProcessId, elementId }: KeptModel): string {
  return idOf(kind === 'form' ? 'FORM' : 'CALLED_PROCESS', calledProcessId ?? '', elementId);
}

export function idOfVariable({ name }: Pick<MissingVariable, 'name'>): string {
  return idOf('missing-variable', name);
}

type Findings = MigrationResult & Partial<MigrationVariables>;

/**
 * Lists the findings of a migration that count as conflicts. A check that could not be made counts as a conflict too. An old form
 * or called process that an instance keeps counts only if its results do not fit the target process.
 */
export function conflictsOf(findings: Findings): readonly MigrationConflict[] {
  const { tokenConflicts, keptProperties, keptModels = [], missingVariables = [] } = findings;
  const listed = <Entry extends { readonly count: number }>(
    entries: readonly Entry[],
    idOfEntry: (entry: Entry) => string,
    format: (entry: Entry) => string,
  ) => entries.map((entry) => ({ id: idOfEntry(entry), message: format(entry), count: entry.count }));
  const misfitting = keptModels.filter(({ misfits }) => misfits.length > 0);
  return [
    ...listed(tokenConflicts, idOfTokenConflict, formatTokenConflict),
    ...listed(misfitting, idOfModel, formatKeptModel),
    ...listed(keptProperties, idOfProperty, formatKeptProperty),
    ...listed(missingVariables, idOfVariable, formatMissingVariable),
    ...uncheckedParts(findings),
  ];
}

export function uncheckedParts(findings: Findings): readonly MigrationConflict[] {
  const { instancesWithUncheckedVariables: count = 0, uncheckedVariableReasons: reasons = [] } = findings;
  if (count === 0) return [];
  const instances = `${count.toLocaleString('en')} process instance${count === 1 ? '' : 's'}`;
  return [
    { id: idOf('unchecked', 'variables'), message: formatUncheckedVariables(instances, reasons), count },
  ];
}
