/** Formats the result of a migration's dry run and its findings as text. */
import type {
  KeptModel,
  KeptProperty,
  MigrationDryRun,
  MigrationRejection,
  MigrationResult,
  MigrationVariables,
  MissingVariable,
  TokenConflict,
} from '@grevy/api';
import {
  conflictsOf,
  idOfModel,
  idOfProperty,
  idOfVariable,
  uncheckedParts,
} from '@grevy/api/migration-conflicts';
import {
  commandToModify,
  commandToSet,
  formatImmediateEvent,
  formatKeptModel,
  formatKeptProperty,
  formatMissingVariable,
  formatTokenConflict,
  isOfCompensation,
  isOption,
  keptModelAdvice,
  listedProperties,
  MISSING_VARIABLE_ADVICE,
  MODIFICATION_ADVICE,
  type Remedy,
  type RemedyOption,
  REMEDY_OPTIONS,
  REMEDY_WARNINGS,
  TOKEN_CONFLICT_ADVICE,
} from '@grevy/api/migration-words';
import { MIGRATION_REMEDIES } from '@grevy/protocol';
import { idOfTokenConflict } from '@grevy/protocol/migration-conflicts';
import { counted } from '../../terminal/counted.js';
import { formatText } from '../../terminal/format-text.js';

export const NOUN = 'process instance';

/**
 * Some options of a migration, such as recreating jobs, evaluate input mappings again. This lists the variables that instances
 * would lack for those mappings if the option `remedy` were used.
 */
export interface MissingAfterRemedy {
  readonly remedy: RemedyOption;
  readonly elementIds: readonly string[];
  readonly variables: readonly Pick<MissingVariable, 'name' | 'count'>[];
}

export interface Findings extends MigrationResult, MigrationVariables {
  readonly missingAfterRemedies?: readonly MissingAfterRemedy[];
  /**
   * One `grevy` command for each migrated instance that needs its tokens repaired by a modification. It is set only after the
   * migration has run.
   */
  readonly repairCommands?: readonly string[];
}

export interface DryRun extends Findings, Pick<MigrationDryRun, 'checked' | 'migratable' | 'rejections'> {
  /** The fingerprint of each checked instance, by instance key. */
  readonly fingerprints: ReadonlyMap<string, string>;
}

/** The parts of the user's command line that the report repeats when it suggests a next command. */
export interface Selection {
  /** The search terms, quoted for a shell. */
  readonly words: string;
  /** The command to which the user should add a remedy option. It appears in advice such as `run the command with …`. */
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
    ...rejections.map((rejection) => groupLine(rejection, formatText(rejection.reason))),
    ...formatFindings(dryRun, selection),
  ].join('\n');
}

export function formatFindings(findings: Findings, selection: Selection): readonly string[] {
  const properties = listedProperties(findings);
  return [
    ...formatTokenConflicts(findings),
    ...formatCompensations(findings),
    ...formatImmediateEvents(findings),
    ...formatKeptModels(findings),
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
    // A newer server may report remedies that this version does not know, so those properties are listed too.
    ...properties
      .filter(({ remedy }) => !MIGRATION_REMEDIES.includes(remedy))
      .map((each) => groupLine(each, formatKeptProperty(each), idOfProperty(each))),
    ...formatMissingVariables(findings.missingVariables, selection),
    ...uncheckedParts(findings).map(({ id, message }) => `${message} [${id}]`),
  ].map(formatText);
}

function lineOf(conflict: TokenConflict): string {
  return groupLine(conflict, formatTokenConflict(conflict), idOfTokenConflict(conflict));
}

function formatCompensations({ tokenConflicts }: Findings): readonly string[] {
  const lines = tokenConflicts.filter(isOfCompensation).map(lineOf);
  return lines.length === 0 ? [] : ['Warning: some completed steps would not be compensated:', ...lines];
}

function formatTokenConflicts({ tokenConflicts, repairCommands }: Findings): readonly string[] {
  const conflicts = tokenConflicts.filter((conflict) => !isOfCompensation(conflict));
  if (conflicts.length === 0) return [];
  const heading = 'Warning: the tokens of some instances do not fit the target:';
  if (repairCommands !== undefined) {
    const commands = repairCommands.map((command) => `  ${command}`);
    return [
      heading,
      ...conflicts.map(lineOf),
      ...(commands.length === 0 ? [] : ['To repair them, run:', ...commands]),
    ];
  }
  return [
    heading,
    ...conflicts.flatMap((conflict) => {
      const command = commandToModify(
        conflict,
        conflict.count === 1 ? (conflict.processInstanceKeys[0] ?? '') : 'KEY',
      );
      return [
        lineOf(conflict),
        ...(command === undefined ? [] : [`    To repair this after the migration, run: ${command}`]),
      ];
    }),
    TOKEN_CONFLICT_ADVICE,
    ...(conflicts.some(({ terminateIds }) => terminateIds.length > 0) ? [MODIFICATION_ADVICE] : []),
  ];
}

function formatImmediateEvents({ immediateEvents: events }: Findings): readonly string[] {
  if (events.length === 0) return [];
  return [
    'Warning: in some instances, the migration triggers an event:',
    ...events.map((event) => groupLine(event, formatImmediateEvent(event))),
  ];
}

function formatKeptModels(findings: Findings): readonly string[] {
  const { keptModels: models } = findings;
  const conflictIds = new Set(conflictsOf(findings).map(({ id }) => id));
  const idOf = (model: KeptModel) => (conflictIds.has(idOfModel(model)) ? idOfModel(model) : undefined);
  if (models.length === 0) return [];
  const misfitting = models.filter(({ misfits }) => misfits.length > 0);
  const advised = models.filter((model) => model.kind === 'form' || misfitting.includes(model));
  return [
    misfitting.length > 0
      ? 'Warning: some open tasks or called instances do not fit the target, so instances can take a wrong path:'
      : 'Some open tasks or called instances stay as they are:',
    ...models.map((model) => groupLine(model, formatKeptModel(model), idOf(model))),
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
  const lines = [
    heading,
    ...properties.map((each) => groupLine(each, formatKeptProperty(each), idOfProperty(each))),
  ];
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
    ...variables.map((variable) =>
      groupLine(variable, formatMissingVariable(variable), idOfVariable(variable)),
    ),
    command === undefined
      ? MISSING_VARIABLE_ADVICE
      : `${MISSING_VARIABLE_ADVICE} To set one value in all of them, run: ${command}`,
  ];
}

/**
 * Formats one line for a group of instances.
 * @param id the ID of the conflict, which the user can pass to `--accept`
 */
function groupLine(
  { count, processInstanceKeys }: Omit<MigrationRejection, 'reason'>,
  text: string,
  id?: string,
): string {
  return `  ${count.toLocaleString('en')}, such as ${processInstanceKeys[0] ?? ''}: ${text}${id === undefined ? '' : ` [${id}]`}`;
}
