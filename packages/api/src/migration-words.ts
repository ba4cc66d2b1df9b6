/**
 * Formats the findings of a migration for the monitor and the command line: token conflicts, missing variables, and the
 * properties and models that an instance keeps from its old version.
 */
import type { ConflictingWork, TokenConflictValue } from '@grevy/protocol';
import type {
  ImmediateEvent,
  KeptModel,
  KeptProperty,
  MigrationDryRun,
  MissingVariable,
  TokenConflict,
} from './grevy/migration.js';
import { withPermissionAdvice } from './identity/permission-advice.js';
import { shellWord } from './shell-word.js';
import { formatUnknownKind, labelOf } from './unknown-kind.js';

const PROPERTY_NAMES: Readonly<Record<KeptProperty['property'], string>> = {
  MESSAGE_NAME: 'message',
  CORRELATION_KEY: 'correlation key',
  SIGNAL_NAME: 'signal',
  TIMER: 'timer',
  CONDITION: 'condition',
  JOB_TYPE: 'job type',
  RETRIES: 'retries',
  JOB_PRIORITY: 'job priority',
  HEADER: 'header',
  LINKED_RESOURCE: 'linked resource',
  INPUT: 'input',
  OUTPUT: 'output',
  ASSIGNEE: 'assignee',
  CANDIDATE_GROUPS: 'candidate groups',
  CANDIDATE_USERS: 'candidate users',
  DUE_DATE: 'due date',
  FOLLOW_UP_DATE: 'follow-up date',
  TASK_PRIORITY: 'priority',
  FORM: 'form',
  LISTENERS: 'listeners',
  IMPLEMENTATION: 'implementation',
  RESULT: 'result',
  CALLED_PROCESS: 'called process',
  BUSINESS_ID: 'business ID',
  PARENT_VARIABLES: 'setting to pass on all variables',
  INPUT_COLLECTION: 'input collection',
  INPUT_ELEMENT: 'input element',
  ACTIVE_ELEMENTS: 'active elements',
};

/** The placeholder that is shown instead of a value that the caller is not allowed to read, or that might contain a password. */
export const WITHHELD_TEXT = '…';

export function formatKeptProperty({ elementId, property, name, kept, target }: KeptProperty): string {
  const noun = labelOf(PROPERTY_NAMES, property);
  const subject = name === '' ? noun : property === 'LISTENERS' ? `${name} ${noun}` : `${noun} '${name}'`;
  const wanted =
    target === '' ? 'none' : target === WITHHELD_TEXT ? (kept === '' ? 'one' : 'another') : `'${target}'`;
  if (kept === '') return `'${elementId}' has no ${subject}; the target has ${wanted}.`;
  const value = kept === WITHHELD_TEXT ? '' : `${subject.endsWith("'") ? ' as' : ''} '${kept}'`;
  return `'${elementId}' keeps the ${subject}${value}; the target has ${wanted}.`;
}

export function formatImmediateEvent({ elementId, isTimer }: ImmediateEvent): string {
  return isTimer
    ? `The timer '${elementId}' fires at once, because its time in the target has passed.`
    : `The event '${elementId}' fires at once, because its condition in the target is true already.`;
}

export type Remedy = KeptProperty['remedy'];

/**
 * The remedies that a migration can apply when an element would keep a property of its old version. Each is requested with a
 * field in the REST request, or with a command-line flag.
 */
export const REMEDY_OPTIONS = {
  RESUBSCRIBE: { field: 'resubscribeElementIds', flag: '--resubscribe' },
  RECREATE_JOB: { field: 'recreateJobElementIds', flag: '--recreate-job' },
  UPDATE_TASK: { field: 'updateTaskElementIds', flag: '--update-task' },
  REPLACE_FORM: { field: 'replaceFormElementIds', flag: '--replace-form' },
} as const satisfies Partial<Record<Remedy, { field: string; flag: string }>>;

export type RemedyOption = keyof typeof REMEDY_OPTIONS;

export function isOption(remedy: Remedy): remedy is RemedyOption {
  return remedy in REMEDY_OPTIONS;
}

/** The side effects that a person should know before choosing a remedy. */
export const REMEDY_WARNINGS = {
  RESUBSCRIBE:
    'A resubscribed timer starts again in every selected instance, also in those that run the target already. If its new date has passed, it fires at once.',
  RECREATE_JOB:
    'The old job is canceled, even if a worker is working on it or a person has claimed it. Changed input mappings are evaluated again.',
  UPDATE_TASK:
    'Only what the target has changed is replaced, so a claimed task stays with its assignee unless the target names another.',
  REPLACE_FORM: 'The tasks keep their keys, assignees and variables.',
  RESTART: 'The element repeats all of its work, also the finished items of a loop.',
  NONE: 'If the difference matters, set the variables that it affects, or leave these instances on their version.',
} as const satisfies Readonly<Record<Remedy, string>>;

/**
 * Returns the properties that instances keep from their old version after a migration. Forms and called processes are left out if
 * `keptModels` reports them separately.
 */
export function listedProperties({
  keptProperties,
  keptModels,
}: Pick<MigrationDryRun, 'keptProperties' | 'keptModels'>): readonly KeptProperty[] {
  const hasModel = (id: string) =>
    keptModels.some(({ calledProcessId, elementId }) => calledProcessId === null && elementId === id);
  return keptProperties.filter(
    ({ property, elementId }) => !(['FORM', 'CALLED_PROCESS'].includes(property) && hasModel(elementId)),
  );
}

type KeptPlace = Pick<KeptModel, 'calledProcessId' | 'elementId' | 'kind' | 'id'>;

export function formatKeptModel({
  calledProcessId,
  elementId,
  kind,
  id,
  misfits,
}: KeptPlace & Pick<KeptModel, 'misfits'>): string {
  const element = `'${elementId}'${calledProcessId === null ? '' : ` in the called process '${calledProcessId}'`}`;
  const kept =
    kind === 'form'
      ? `The open task ${element} keeps its version of the form '${id}'.`
      : `The instance that ${element} has called keeps its version of '${id}'.`;
  return [kept, ...(misfits.length > 0 ? misfits : ['No conflict was found in its variables.'])].join(' ');
}

export function keptModelAdvice({ calledProcessId, elementId, kind, id }: KeptPlace): string {
  if (kind === 'process')
    return `Migrate the called instances too, and begin with "grevy migrate ${id} --dry-run". If one has its result already, leave it and its caller on their versions.`;
  return `To give the open tasks the new form, migrate ${calledProcessId === null ? '' : `${calledProcessId} `}with --replace-form ${elementId}`;
}

export const MISSING_VARIABLE_ADVICE =
  'A missing variable is read as null. Set it, unless it is optional or a worker still provides it.';

/**
 * Returns the CLI command that sets the missing variables. Returns undefined if only fields of variables are missing, because
 * that command can set only whole variables.
 * @param selection the command's arguments that select the instances, quoted for a shell
 */
export function commandToSet(
  variables: readonly Pick<MissingVariable, 'name'>[],
  selection: string,
): string | undefined {
  const entries = variables.flatMap(({ name }) =>
    /^[^.]+$/.test(name) ? `${JSON.stringify(name)}: VALUE` : [],
  );
  return entries.length === 0
    ? undefined
    : `grevy set-variables ${selection} --if-missing --variables ${shellWord(`{${entries.join(', ')}}`)}`;
}

export function formatMissingVariable({
  name,
  writtenBy,
  readBy,
}: Omit<MissingVariable, 'processInstanceKeys'>): string {
  if (readBy === '')
    return `'${name}' is missing. The calling process may read it, but the target writes it at '${writtenBy}', which is already passed.`;
  if (writtenBy === '') return `'${name}' is missing. The target needs it at '${readBy}'.`;
  return `'${name}' is missing. The target reads it at '${readBy}', but writes it at '${writtenBy}', which is already passed.`;
}

/**
 * Formats the note that variables were not checked.
 * @param instances the number of instances with its noun, such as `3 process instances`
 * @param reasons why they were not checked
 */
export function formatUncheckedVariables(instances: string, reasons: readonly string[]): string {
  return [
    `The variables of ${instances} were not checked.`,
    ...reasons.map((text) => withPermissionAdvice(text)),
  ].join(' ');
}

type DescribedConflict = Omit<TokenConflict, 'count' | 'processInstanceKeys'>;

const CONFLICTING_WORK: Readonly<Record<ConflictingWork, (id: string, rows: string) => string>> = {
  'finished-rows': (id, rows) =>
    `The loop '${id}' would start again with all its rows, and so repeat ${rows} that had finished or would keep running.`,
  'skipped-rows': (id, rows) =>
    `The loop '${id}' would start again with all its rows, including ${rows} that an operator has skipped.`,
  'future-rows': (id, rows) =>
    `The loop '${id}' would end, and ${rows} that it has not started would never run. To leave out only one row, skip it.`,
  'kept-result': (id) =>
    `A worker has finished '${id}' in a suspended called instance, and that step would run again. To keep the result, resume that instance.`,
  'finished-work': (id) =>
    `'${id}' would be terminated, so the rows or steps that have finished in it could no longer be compensated.`,
  'left-path': (id) =>
    `The token would end with '${id}', because no path leads on from a compensation handler or an event sub-process. The rest of its present path would never run.`,
};

export function formatMoveConflict(conflict: TokenConflictValue): string {
  const { kind, elementId, otherElementId, rowCount } = conflict;
  const formatWork = new Map(Object.entries(CONFLICTING_WORK)).get(otherElementId);
  if (formatWork !== undefined && ['REPEATED_STEP', 'SKIPPED_STEP', 'LOST_COMPENSATION'].includes(kind))
    return formatWork(elementId, rowCount === 1 ? '1 row' : `${rowCount || 'the'} rows`);
  if (kind === 'REPEATED_STEP')
    return `'${elementId}' may have run already, and would run again, although the move does not go back over it.`;
  if (kind === 'SKIPPED_STEP')
    return `'${elementId}' has not run yet, and would be skipped, although the move does not jump over it.`;
  return formatTokenConflict(conflict);
}

export function formatTokenConflict(conflict: DescribedConflict): string {
  const { kind, elementId, otherElementId, repeatedIds, suggestedElementId } = conflict;
  const unlessCalled = (place: string) =>
    otherElementId === ''
      ? `has it ${place}`
      : `has moved it into or out of the process that '${otherElementId}' calls`;
  switch (kind) {
    case 'STUCK_JOIN':
      return `The join '${elementId}' would wait for ever, because the branch with '${otherElementId}' gets no token.`;
    case 'UNJOINED_TOKENS': {
      const steps = repeatedIds.map((id) => `'${id}'`).join(', ');
      const consequence =
        steps === '' ? 'both would go on where only one should' : `${steps} would run twice`;
      return `The tokens at '${elementId}' and '${otherElementId}' are no longer joined, so ${consequence}.`;
    }
    case 'REPEATED_STEP':
      return `'${elementId}' may have run already, and would run again, because the target ${unlessCalled('further on')}.`;
    case 'SKIPPED_STEP':
      return `'${elementId}' has not run yet, and would be skipped, because the target ${unlessCalled('earlier')}.`;
    case 'REPEATED_EVENT': {
      const remedy =
        suggestedElementId === ''
          ? 'It cannot be mapped, because its type or its element has changed.'
          : `If it is the same event, map it with --map ${otherElementId}=${suggestedElementId}.`;
      return `The event '${otherElementId}' has fired already, and would fire again as '${elementId}'. ${remedy}`;
    }
    case 'REPEATED_LISTENER':
      return `The listener '${otherElementId}' of '${elementId}' has started already, and would run again, because the target has it further on.`;
    case 'SKIPPED_LISTENER':
      return `The listener '${otherElementId}' of '${elementId}' has not run yet, and would be skipped, because the target has it earlier.`;
    case 'MOVING_TOKEN':
      return `Not everything was checked, because a token in '${elementId}' is between two elements. Try again, and resume the instance first if it is suspended.`;
    case 'LOST_COMPENSATION':
      return (
        `'${elementId}' has completed, and could no longer be compensated, because its boundary event '${otherElementId}' is not mapped. ` +
        `To keep the compensation, map that event, as in --map ${otherElementId}=${suggestedElementId || 'NEW_ID'}.`
      );
    case 'NEW_COMPENSATION':
      return `'${elementId}' may have completed already, and the target's new handler '${otherElementId}' would not compensate that work.`;
    case 'MOVED_COMPENSATION':
      return `'${elementId}' has completed, and '${otherElementId}' would not compensate it, because the target has it in another scope.`;
    case 'TOO_LARGE':
      return `Not everything was checked, because '${elementId}' has too many parallel branches, loops or findings.`;
    default:
      return `There is a conflict at '${elementId}': ${formatUnknownKind(kind)}.`;
  }
}

/** Whether the conflict is about a completed activity. Waiting for the instance to move on does not resolve such a conflict. */
export function isOfCompensation({ kind }: TokenConflict): boolean {
  return kind === 'LOST_COMPENSATION' || kind === 'MOVED_COMPENSATION' || kind === 'NEW_COMPENSATION';
}

export const TOKEN_CONFLICT_ADVICE =
  'It is safest to leave these instances on their version until they have passed the changed part, and to migrate them then.';

export const MODIFICATION_ADVICE =
  'Until an instance is modified, all of its tokens go on, so pause the job type of a step that is to be terminated.';

/** Returns the command that repairs an instance after its migration, or undefined if no modification resolves the conflict. */
export function commandToModify(
  { activateIds, terminateIds }: TokenConflict,
  key: string,
): string | undefined {
  const options = [
    ...activateIds.flatMap((id) => ['--activate', id]),
    ...terminateIds.flatMap((id) => ['--terminate', id]),
  ];
  return options.length === 0 ? undefined : `grevy modify ${key} ${options.map(shellWord).join(' ')}`;
}
