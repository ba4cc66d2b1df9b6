/** The text of a migration's dry run and of its findings. */
import type {
  KeptModel,
  KeptProperty,
  MigrationDryRun,
  MigrationRejection,
  MigrationResult,
  MigrationVariables,
  MissingVariable,
} from '@grevy/api';
import {
  commandToSet,
  formatKeptModel,
  formatKeptProperty,
  formatMissingVariable,
  formatPartlyCompared,
  formatUncheckedVariables,
  isOption,
  keptModelAdvice,
  listedProperties,
  MISSING_VARIABLE_ADVICE,
  type Remedy,
  type RemedyOption,
  REMEDY_OPTIONS,
  REMEDY_WARNINGS,
} from '@grevy/api/migration-words';
import { MIGRATION_REMEDIES } from '@grevy/protocol';
import { counted } from '../../terminal/counted.js';

export const NOUN = 'process instance';

/** The variables that further instances would lack once a remedy evaluates their inputs again. */
export interface MissingAfterRemedy {
  readonly remedy: RemedyOption;
  readonly elementIds: readonly string[];
  readonly variables: readonly Pick<MissingVariable, 'name' | 'count'>[];
}

interface CheckedRemedies {
  readonly missingAfterRemedies?: readonly MissingAfterRemedy[];
}

export type DryRun = Omit<MigrationDryRun, 'isIncomplete'> & CheckedRemedies;
export type Findings = MigrationResult & MigrationVariables & CheckedRemedies;

/** How advice names the instances, which the words of the command may no longer select after the migration. */
export interface Selection {
  /** Quoted for a shell. */
  readonly words: string;
  /** The command that takes the option of a remedy, as in `run the command with …`. */
  readonly command: string;
}

const REMEDY_WORDS: Readonly<Record<Remedy, { readonly heading: string; readonly purpose: string }>> = {
  RESUBSCRIBE: {
    heading: 'Some events go on waiting for what the old version says:',
    purpose: 'To wait for what the target says',
  },
  RECREATE_JOB: {
    heading: 'Some jobs keep what the old version says:',
    purpose: 'To create them anew as the target says',
  },
  UPDATE_TASK: {
    heading: 'Some open tasks keep what the old version says:',
    purpose: 'To give them what the target says',
  },
  REPLACE_FORM: {
    heading: 'Some open tasks keep their old form:',
    purpose: 'To give them the form of the target',
  },
  RESTART: {
    heading: 'Some elements have started as the old version says:',
    purpose: 'To start them again after the migration',
  },
  NONE: { heading: 'Some elements keep what no migration can change:', purpose: '' },
};

export function formatDryRun(dryRun: DryRun, destination: string, selection: Selection): string {
  const { checked, migratable, rejections } = dryRun;
  return [
    `This would migrate ${migratable.toLocaleString('en')} of ${counted(checked, NOUN)} ${destination}.`,
    ...(rejections.length === 0 ? [] : [`${counted(checked - migratable, NOUN)} would not move:`]),
    ...rejections.map((rejection) => groupLine(rejection, rejection.reason)),
    ...formatFindings(dryRun, selection),
  ].join('\n');
}

/** What was not checked counts too. A kept version of a form or a called process counts only if it does not fit. */
export function hasConflicts(findings: Findings): boolean {
  const { keptProperties, keptModels, missingVariables } = findings;
  return (
    keptProperties.length + missingVariables.length > 0 ||
    findings.partlyComparedInstances + findings.instancesWithUncheckedVariables > 0 ||
    keptModels.some(({ misfits }) => misfits.length > 0)
  );
}

export function formatFindings(findings: Findings, selection: Selection): readonly string[] {
  const { instancesWithUncheckedVariables: unchecked, partlyComparedInstances: partlyCompared } = findings;
  const properties = listedProperties(findings);
  return [
    ...formatKeptModels(findings.keptModels),
    ...MIGRATION_REMEDIES.flatMap((remedy) => [
      ...formatKeptProperties(
        remedy,
        properties.filter((each) => each.remedy === remedy),
        selection,
      ),
      ...(findings.missingAfterRemedies ?? [])
        .filter((each) => each.remedy === remedy)
        .map((each) => formatMissingAfterRemedy(each, selection)),
    ]),
    ...formatMissingVariables(findings.missingVariables, selection),
    ...(unchecked === 0 ? [] : [formatUncheckedVariables(counted(unchecked, NOUN))]),
    ...(partlyCompared === 0 ? [] : [formatPartlyCompared(counted(partlyCompared, NOUN))]),
  ];
}

function formatKeptModels(models: readonly KeptModel[]): readonly string[] {
  if (models.length === 0) return [];
  const misfitting = models.filter(({ misfits }) => misfits.length > 0);
  const advised = models.filter((model) => model.kind === 'form' || misfitting.includes(model));
  return [
    misfitting.length > 0
      ? 'Warning: some open tasks or called instances do not fit the target, so instances can take a wrong path:'
      : 'Some open tasks or called instances stay as they are:',
    ...models.map((model) => groupLine(model, formatKeptModel(model))),
    ...new Set(advised.map(keptModelAdvice)),
  ];
}

function formatKeptProperties(
  remedy: Remedy,
  properties: readonly KeptProperty[],
  { command }: Selection,
): readonly string[] {
  if (properties.length === 0) return [];
  const { heading, purpose } = REMEDY_WORDS[remedy];
  const ids = [...new Set(properties.map(({ remedyElementId }) => remedyElementId))];
  const lines = [heading, ...properties.map((each) => groupLine(each, formatKeptProperty(each)))];
  if (isOption(remedy))
    lines.push(`${purpose}, run ${command} with ${REMEDY_OPTIONS[remedy].flag} ${ids.join(',')}`);
  if (remedy === 'RESTART')
    lines.push(
      `${purpose}, run ${ids.map((id) => `"grevy move KEY ${id} ${id}"`).join(' and ')} for each instance.`,
    );
  if (remedy !== 'RESUBSCRIBE' || properties.some(({ property }) => property === 'TIMER'))
    lines.push(REMEDY_WARNINGS[remedy]);
  return lines;
}

function formatMissingAfterRemedy(
  { remedy, elementIds, variables }: MissingAfterRemedy,
  { words }: Selection,
): string {
  const option = `${REMEDY_OPTIONS[remedy].flag} ${elementIds.join(',')}`;
  const missing = variables.map(({ name, count }) => `'${name}' in ${counted(count, NOUN)}`).join(', ');
  const command = commandToSet(variables, words);
  return `Warning: with ${option}, the new inputs would read missing variables as null: ${missing}. Set them first${command === undefined ? '.' : `: ${command}`}`;
}

export function formatMissingVariables(
  variables: readonly MissingVariable[],
  { words }: Selection,
): readonly string[] {
  if (variables.length === 0) return [];
  const command = commandToSet(variables, words);
  return [
    'Some instances lack variables that the target needs:',
    ...variables.map((variable) => groupLine(variable, formatMissingVariable(variable))),
    command === undefined
      ? MISSING_VARIABLE_ADVICE
      : `${MISSING_VARIABLE_ADVICE} To set one value in all of them, run: ${command}`,
  ];
}

function groupLine({ count, processInstanceKeys }: Omit<MigrationRejection, 'reason'>, text: string): string {
  return `  ${count.toLocaleString('en')}, such as ${processInstanceKeys[0] ?? ''}: ${text}`;
}
