/** The findings of a migration that `--strict` refuses, each with the ID that `--accept` takes. */
import type {
  KeptModel,
  KeptProperty,
  MigrationConflict,
  MigrationResult,
  MigrationVariables,
  MissingVariable,
  TokenConflict,
} from './grevy/migration.js';
import {
  formatKeptModel,
  formatKeptProperty,
  formatMissingVariable,
  formatPartlyCompared,
  formatTokenConflict,
  formatUncheckedTokens,
  formatUncheckedVariables,
} from './migration-words.js';

/**
 * Builds a conflict's ID from its kind and its place in the target. The ID contains no key, version or value, so it is the same
 * in every run and installation. It needs no shell quoting, and has no comma.
 */
function idOf(kind: string, ...names: readonly string[]): string {
  const escaped = (name: string) =>
    name.replaceAll(/[^\p{L}\p{N}_.-]/gu, (character) => `%${character.codePointAt(0)?.toString(16) ?? ''}`);
  return [kind.toLowerCase().replaceAll('_', '-'), ...names.filter((name) => name !== '').map(escaped)].join(
    ':',
  );
}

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

export function idOfTokenConflict({ kind, elementId, otherElementId }: TokenConflict): string {
  return idOf(kind, elementId, otherElementId);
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
  const { instancesWithUncheckedVariables = 0, uncheckedVariableReasons: reasons = [] } = findings;
  const part = (name: string, count: number, format: (instances: string) => string) => {
    const instances = `${count.toLocaleString('en')} process instance${count === 1 ? '' : 's'}`;
    return count === 0 ? [] : [{ id: idOf('unchecked', name), message: format(instances), count }];
  };
  return [
    ...part('variables', instancesWithUncheckedVariables, (instances) =>
      formatUncheckedVariables(instances, reasons),
    ),
    ...part('properties', findings.partlyComparedInstances, formatPartlyCompared),
    ...part('tokens', findings.instancesWithUncheckedTokens, formatUncheckedTokens),
  ];
}
