/**
 * Formats the reason why a correction was rejected. Each client supplies the syntax of its own options, and the text in the log
 * names no options.
 */
import type {
  CorrectionObstacle,
  CorrectionReason,
  CorrectionScope,
  KeptValueKind,
  LoopFault,
  NamedRows,
  PathProblem,
  PlaceholderProblem,
} from './correction-reason.js';

export interface OptionSyntax {
  refresh(names: readonly string[]): string;
  scope(elementId: string): string;
  /** The option, such as `--force`, that overrides the rejection of a correction that looks like a mistake. */
  readonly force?: string;
  /** The option that leaves the copies as they are. */
  readonly noRefresh?: string;
  /** Formats the option that sets the value at a path. */
  set?(path: string): string;
  /** Formats the command or request that skips a row of a loop. */
  skipRow?(loopId: string): string;
}

const PATH_PROBLEMS: Readonly<Record<PathProblem, string>> = {
  MISSING: 'does not exist',
  NOT_AN_OBJECT: 'is not an object',
  NOT_A_LIST: 'is not a list',
  BEYOND_LIST: 'is beyond the end of its list. To add an item, give the whole list',
};

const OVERRIDABLE_KINDS: ReadonlySet<CorrectionReason['kind']> = new Set([
  'OTHER_CASE',
  'FIELD_OF_INPUT',
  'DROPPED_FIELD',
  'MASKED_ROW',
  'OUTDATED_COPIES',
]);

/**
 * Whether to offer `force`, because the correction was rejected only for looking like a mistake. It is not offered for a running
 * loop's list, because the loop would not follow the forced change.
 */
export function isOverridable({ kind }: CorrectionReason): boolean {
  return OVERRIDABLE_KINDS.has(kind);
}

const PLACEHOLDER_PROBLEMS: Readonly<Record<PlaceholderProblem, string>> = {
  NO_STORED_VALUE: 'no value is stored in its place, or its string was edited. Enter the real value',
  MOVED_ROWS:
    'a row that looks the same was changed or removed, so rows may have moved. Enter the real values',
  UNRECOGNIZED_ROW: 'its row has changed, and may now be another one. Enter the real values of that row',
  TOO_LARGE: 'the variable is too large. Enter the real value',
};

export function formatCorrectionReason(
  reason: CorrectionReason,
  syntax?: OptionSyntax,
  mayModify = true,
): string {
  // The message for outdated copies offers `force` itself, as one of several remedies.
  const offersForce = isOverridable(reason) && reason.kind !== 'OUTDATED_COPIES';
  const override = offersForce ? `. To apply it as it is, ${forceIt(syntax)}` : '';
  return `Nothing was changed. ${explain(reason, syntax, mayModify)}${override}`;
}

function forceIt(syntax: OptionSyntax | undefined): string {
  return `force the correction${withOption(syntax?.force)}`;
}

function withOption(option: string | undefined): string {
  return option === undefined ? '' : ` with ${option}`;
}

function explain(reason: CorrectionReason, syntax: OptionSyntax | undefined, mayModify: boolean): string {
  const noRefresh = `leave the copies as they are${withOption(syntax?.noRefresh)}`;
  switch (reason.kind) {
    case 'INVALID_PATH':
      return `'${reason.path}' cannot be edited, because ${reason.part === reason.path ? 'it' : `'${reason.part}'`} ${PATH_PROBLEMS[reason.problem]}`;
    case 'OVERLAPPING_EDITS':
      return `'${reason.path}' and '${reason.otherPath}' overlap. Change each value once`;
    case 'UNEXPECTED_VALUE':
      return reason.isMasked === true
        ? `'${reason.path}' is masked, wholly or in part, and a masked value cannot be compared. Expect another value, or none`
        : `'${reason.path}' no longer has the expected value. Read it again, and repeat the edit if it is still right`;
    case 'AMBIGUOUS_NAME': {
      const { name, scopes, isAcrossIncidents } = reason;
      const places = scopes.map((scope) => `in ${formatScope(scope)}`).join(' and ');
      const advice = isAcrossIncidents
        ? 'Select one incident by its key, or give all instances of an element the same value'
        : 'Choose one';
      const options = syntax && [...new Set(scopes.map(({ elementId }) => syntax.scope(elementId)))];
      const how = options === undefined ? 'by naming its scope' : `with ${options.join(' or ')}`;
      return `The name '${name}' is ambiguous, because the variables ${places} are not copies of each other. ${advice} ${how}`;
    }
    case 'FIELD_OF_INPUT': {
      const { stepId, name, variable, path, sources, scopeId } = reason;
      const origin = sources.length === 0 ? '' : `, or of its source ${quoted(sources)}`;
      const creation =
        scopeId === undefined
          ? 'set it before the retry'
          : `name its scope${syntax === undefined ? '' : ` with ${syntax.scope(scopeId)}`}`;
      return (
        `'${name}' would be a new variable, but '${stepId}' gets it as a field of '${variable}', which would keep its old value. ` +
        `${path === undefined ? 'Give' : `Edit '${path}', or give`} the whole value of '${variable}'${origin}. If you do need a new variable, ${creation}`
      );
    }
    case 'OTHER_CASE':
      return (
        `'${reason.name}' would be new, but '${reason.stepId}' sees '${reason.variable}', which would keep its old value. ` +
        `Names are case-sensitive, so write '${reason.variable}'`
      );
    case 'KEPT_LOOP_ITEM':
      return explainLoopFault(reason, syntax, mayModify);
    case 'MASKED_ROW':
      return (
        `The failed item of '${reason.stepId}' would get the same inputs again, because the correction changes only ${listed(reason.rows)}, which the loop has finished. ` +
        'It would overwrite a masked value there, which cannot be restored. Positions count from 1'
      );
    case 'PATH_AS_NAME':
      return `No variable has the name '${reason.name}'. To correct a field, edit it by its path, or give the whole value of '${reason.variable}'`;
    case 'UNRESOLVED_PLACEHOLDER':
      return `"(hidden)" in '${reason.name}' cannot keep a masked value, because ${PLACEHOLDER_PROBLEMS[reason.problem]}. To keep the masked values, edit only the fields that change${withOption(syntax?.set?.(reason.problem === 'UNRECOGNIZED_ROW' ? 'LIST[2].FIELD' : 'PATH'))}`;
    case 'INCIDENT_OUTSIDE_SCOPE':
      return (
        `The chosen scope does not contain the incident of ${formatScope(reason.step)}. ` +
        `Leave that incident out, or choose one of its scopes: ${reason.scopes.map(formatScope).join(', ')}`
      );
    case 'SCOPE_WITHOUT_INCIDENT':
      return `The scope with key '${reason.scopeKey}' is not an element with a selected incident, and contains none`;
    case 'UNKNOWN_COPY':
      return `'${reason.name}' cannot be refreshed, because no input mapping or loop around the incidents computes it`;
    case 'MISSING_STEP':
      return `The element '${reason.stepId}' or its definition is gone`;
    case 'TASK_LISTENERS':
      return (
        `The listeners of '${reason.stepId}' see an update of its variables before it is written, so the update can only set them. ` +
        'To remove variables, to set only missing ones or to refresh copies, edit the scope around the task'
      );
    case 'TOO_MANY_SCOPES':
      return `Too many elements are running to refresh all their copies. Edit the variables of a smaller scope, or ${noRefresh}`;
    case 'SEVERAL_HIERARCHIES':
      return 'The incidents of a correction must belong to one process instance and the instances that it has called';
    case 'BUDGET_SPENT':
      return (
        'Computing the copies exceeds the budget of expressions. ' +
        `Correct fewer incidents at a time, raise camunda.expression.timeout, or ${noRefresh}`
      );
    case 'TOO_LARGE':
      return `The corrected variables and their copies exceed the maximum message size. Correct fewer incidents at a time, or ${noRefresh}`;
    default:
      return `The correction would not reach '${reason.stepId}', because ${explainObstacle(reason, syntax, mayModify)}`;
  }
}

function explainLoopFault(
  { stepId, name, problem, list }: LoopFault,
  syntax: OptionSyntax | undefined,
  mayModify: boolean,
): string {
  // With SELECTION, the changed value may be one by which the input collection filters, and need not be a list.
  const subject = problem === 'SELECTION' ? 'its list' : `'${list}'`;
  const rule = `While the loop '${stepId}' runs, ${subject} must keep its length and its order`;
  const edit = (path: string) => syntax?.set?.(path) ?? path;
  const byPath = `Edit a row by its path, as in ${edit(`${list}[2].FIELD`)}`;
  const byItem = `Edit a running item itself, as in ${edit(`${name}.FIELD`)}`;
  const how = withOption(syntax?.skipRow?.(stepId));
  const skip = `To leave a row out, ${mayModify ? `skip it${how}` : 'ask an operator to skip it'}`;
  switch (problem) {
    case 'LENGTH':
      return `${rule}, but the change adds or removes rows. ${byPath}. ${skip}`;
    case 'ORDER':
      return `${rule}, but the change replaces more than one row, so rows may have moved. A masked value that you give counts as changed, even if it is the stored one. ${byPath}`;
    case 'SELECTION':
      return `${rule}, but the change of '${list}' might give it other rows or another order. Edit one row at a time, and no field that selects or sorts the rows. ${skip}`;
    case 'UNMATCHED':
      return `'${list}' has changed since the loop '${stepId}' began, so the item of an edited row cannot be found. ${byItem}`;
    case 'OUTPUT':
      return `The loop '${stepId}' will replace '${list}' with its results, and the change would reach none of its items. ${byItem}`;
    case 'MIGRATED':
      return `The loop '${stepId}' has kept its items from '${list}' through a migration, and no longer reads that list, so the change would reach none of them. ${byItem}`;
  }
}

function explainObstacle(
  obstacle: Exclude<CorrectionObstacle, { kind: 'MASKED_ROW' }>,
  syntax: OptionSyntax | undefined,
  mayModify: boolean,
): string {
  const restart = (step: string) =>
    mayModify ? `restart the ${step} with a modification` : `ask an operator to restart the ${step}`;
  switch (obstacle.kind) {
    case 'OUTDATED_COPIES': {
      const copies = obstacle.copies.map((copy) => `'${copy.name}' of ${formatScope(copy)}`);
      const names = [
        ...new Set(obstacle.copies.flatMap(({ name, isRefreshable }) => (isRefreshable ? name : []))),
      ];
      const refresh = syntax
        ? `compute them again with ${syntax.refresh(names)}`
        : `ask to refresh ${quoted(names)}`;
      return (
        `these local variables may be outdated, and cannot be refreshed safely: ${copies.join(', ')}. ` +
        `To keep them, ${forceIt(syntax)}. Otherwise ${names.length > 0 ? `add their values to the correction, or ${refresh}` : 'set them in their own scopes first'}`
      );
    }
    case 'DROPPED_FIELD':
      return (
        `its input '${obstacle.name}' needs a field that '${obstacle.variable}' would lose, and would get null instead. ` +
        'Repeat the fields that you want to keep, or give the field the value null'
      );
    case 'RECOMPUTED_COPY':
      return `the retry would compute '${obstacle.name}' again. Correct its source instead: ${quoted(obstacle.sources) || 'the model'}`;
    case 'RESTORED_RESULT':
      return `the retry would compute '${obstacle.name}' again from the stored result. ${mayModify ? 'Restart the element with a modification' : 'Ask an operator to restart the element'}`;
    case 'APPLIED_OUTPUT':
      return `an output mapping has already computed '${obstacle.name}' from a corrected variable. Add its value to the correction`;
    case 'KEPT_JOB_TYPE':
      return `its job keeps the type that was computed from '${obstacle.name}'. Set the variable, and ${restart('element')}`;
    case 'SUBMITTED_VARIABLE':
      return `its listener reads '${obstacle.name}' as it was submitted with the task. Let the listener deny that change, or ${restart('task')}`;
  }
}

function listed({ names, count }: NamedRows): string {
  return `${names.join(', ')}${count > names.length ? ` and ${count - names.length} more` : ''}`;
}

interface KeptValue {
  readonly kind: KeptValueKind;
  readonly name: string;
  readonly elementId: string;
  readonly count: number;
  readonly rows?: NamedRows | undefined;
  readonly isUncertain?: boolean | undefined;
  readonly isReturned?: boolean | undefined;
  readonly isFinished?: boolean | undefined;
}

/**
 * Returns one warning for each old value that a correction leaves in place, most serious first. Results that only might depend on
 * the old value share a single warning at the end.
 */
export function formatKeptValues(values: readonly KeptValue[], mayModify = true): readonly string[] {
  const isDoubtful = ({ kind, isUncertain }: KeptValue) => kind === 'RESULT' && isUncertain === true;
  const rankOf = ({ kind, rows }: KeptValue) =>
    rows?.problem === 'SAME_INPUTS' ? 0 : kind === 'LOOP' ? 1 : kind === 'RESULT' ? 3 : 2;
  const certain = values
    .filter((value) => !isDoubtful(value))
    .sort((one, other) => rankOf(one) - rankOf(other));
  const results = [...new Set(values.filter(isDoubtful).map(({ name }) => name))];
  return [
    ...certain.map((value) => formatKeptValue(value, mayModify)),
    ...(results.length > 0
      ? [`These results may depend on the old value, and are not computed again: ${quoted(results)}`]
      : []),
  ];
}

/**
 * Formats the warning that an element still has an old value after a variable correction. If a client has an option that
 * refreshes the value, it appends that option's name itself.
 */
export function formatKeptValue(
  { kind, name, elementId, count, rows, isUncertain, isReturned, isFinished }: KeptValue,
  mayModify = true,
): string {
  const renewal = (step: string) =>
    mayModify
      ? `A modification that restarts ${step} renews it`
      : `To renew it, ask an operator to restart ${step}`;
  const element = `'${elementId}'${count > 1 ? ` (${count} instances)` : ''}`;
  if (rows?.problem === 'SAME_INPUTS')
    return `The failed item of ${element} gets the same inputs again, because the correction changes only ${listed(rows)}, which the loop has finished`;
  if (rows?.problem === 'FINISHED')
    return `The loop ${element} will not process ${listed(rows)} again, because it has finished ${rows.count === 1 ? 'it' : 'them'}`;
  switch (kind) {
    case 'COPY':
      return `${element} keeps the old value in its copy '${name}'`;
    case 'CALLED_PROCESS':
      if (isUncertain === true)
        return `The called process ${element} has another value in '${name}' than its caller, which may be an old one`;
      return `The called process ${element} keeps the old value in '${name}'${isReturned === true ? ', and may write it back when it ends' : ''}`;
    case 'SOURCE':
      return `${element} keeps the old value in '${name}', of which only a copy is changed`;
    case 'CALLER':
      return `The process that has called ${element} keeps the old value of '${name}', because you may not update it`;
    case 'JOB':
      if (isFinished === true)
        return `A worker has already finished the job of ${element} with the old value of '${name}'. Its result takes effect at the resumption`;
      return `A worker has already activated the job of ${element}, with the old value of '${name}'`;
    case 'SUBSCRIPTION':
      return `${element} still waits with the old ${name}. ${renewal('its step')}`;
    case 'PROPERTY':
      return `${element} keeps the old ${name}. ${renewal('the step')}`;
    case 'LOOP':
      if (isUncertain === true)
        return `The loop ${element} is not adjusted to the change of '${name}', so it may not process each row exactly once. To leave a row out, skip it`;
      return `The loop ${element} keeps the old values of the items that it has read from '${name}'`;
    case 'RESULT':
      return `${element} may have computed '${name}' from the old value, and does not compute it again`;
    default:
      // This fallback is for an unknown kind, which only a newer server can send.
      return `${element} may keep the old value of '${name}' (${String(kind satisfies never)})`;
  }
}

interface StepInput {
  readonly path: string;
  readonly before: string | null;
  readonly after: string | null;
  readonly isChanged: boolean;
}

export const MASKED_CHANGE = 'the masked value changes';

/**
 * Merges all changed inputs with masked values into one entry that lists their paths. Separate entries would add nothing, because
 * a masked value looks the same before and after the change.
 */
export function withMaskedChangeOnce(inputs: readonly StepInput[]): readonly StepInput[] {
  const masked = inputs.filter(({ before, after, isChanged }) => isChanged && before === after);
  const path = masked.map((input) => input.path).join(', ');
  return inputs.flatMap((input) =>
    input === masked[0] ? { ...input, path } : masked.includes(input) ? [] : input,
  );
}

function formatScope({ elementId, scopeKey }: CorrectionScope): string {
  return `'${elementId}' (key ${scopeKey})`;
}

function quoted(names: readonly string[]): string {
  return names.map((name) => `'${name}'`).join(', ');
}
