/**
 * VARIABLE_DOCUMENT UPDATE with `reportsResult`: edits the variables of a scope, and reports where an old value remains in use
 * (spec 13 §9.7).
 */
import { documentEntries, type JsonText, type Key, keyToText, NO_KEY, type ValueOf } from '@grevy/protocol';
import { formatVariablePath } from '@grevy/protocol/variable-path';
import { mergeDocument } from '../../behaviours/variables/variables.js';
import {
  applyEdits,
  type Edits,
  readEdits,
  type ScopedEdit,
  type TargetedEdit,
  valueAt,
} from '../../corrections/edited-values.js';
import { withEditsOfRows } from '../../corrections/loops/item-edits.js';
import { localValue } from '../../corrections/parsed-variables.js';
import { planEdit } from '../../corrections/plan-correction.js';
import type { Write } from '../../corrections/plan/change-plan.js';
import { scopesAround } from '../../corrections/failed-step.js';
import { CorrectionRejection } from '../../corrections/rejection.js';
import { reportOn } from '../../corrections/report/report.js';
import {
  allWritesOf,
  finishWrites,
  updateOf,
  writesWhere,
  writeVariables,
} from '../../corrections/plan/write-plan.js';
import type { ElementContext } from '../../elements/element.js';
import type { Processing } from '../../kernel/processing.js';
import { Rejection } from '../../kernel/rejection.js';
import { redirectionIn } from '../../permissions/support-repairs.js';
import type { ElementInstance } from '../../state/element-instance.js';
import { checkUnchanging } from '../user-task/requested-changes.js';
import { taskToUpdate, updateVariablesOfTask } from './task-variables.js';
import { reject } from './typed-rejections.js';

type Request = ValueOf<'VARIABLE_DOCUMENT'>;

/**
 * Applies an edit to the variables of a scope.
 * @param variables the request's variables, with the stored values in place of their placeholders
 */
export function editVariables(
  processing: Processing,
  instance: ElementInstance,
  request: Request,
  variables: Request['variables'],
): void {
  const { key, value: owner } = instance;
  const scopes = scopesAround(processing, key).filter(
    ({ value }) => value.processInstanceKey === owner.processInstanceKey,
  );
  const scope = scopes.at(-1);
  if (scope === undefined)
    return reject(
      processing,
      request,
      new CorrectionRejection({ kind: 'MISSING_STEP', stepId: owner.elementId }),
    );
  const found = findVariables(scope, scopes, request, new Map(documentEntries(variables)));
  if (found instanceof Rejection) return reject(processing, request, found);
  const plan = planEdit(processing, found.given, request);
  if (plan instanceof Rejection) return reject(processing, request, plan);
  const all = allWritesOf(plan);
  const redirection = redirectionIn(processing, all);
  if (redirection !== undefined) return reject(processing, request, redirection);
  processing.expressionBudget.renew();
  const report = reportOn(processing, plan, found.compared, found.skipped);
  processing.expressionBudget.renew();

  const task = all.length === 0 ? undefined : taskToUpdate(processing, key);
  // If the scope is a user task, removed variables are written before the task is updated. The task's update closes the command's
  // audit log entry, so any later removal would be missing from that entry.
  const isEarly = ({ isRemoved }: Write) => isRemoved && task !== undefined;
  // The variables that the request sets are written as one update, so that conditional events and task listeners see them
  // together.
  const isInUpdate = (write: Write) =>
    write.isGiven && !isEarly(write) && write.scope.key === ownerOf(write.name, scope, scopes, request).key;
  const update = { ...updateOf(key, all.filter(isInUpdate)), updateSemantics: request.updateSemantics };
  const others = writesWhere(plan, (write) => !isInUpdate(write) && !isEarly(write));
  if (task !== undefined && !checkUnchanging(processing, task.value, 'update the variables of')) return;
  if (task !== undefined && hasUpdatingListeners(scope)) {
    if (
      request.ifMissing ||
      others.size + plan.storedItems.length > 0 ||
      all.some(({ isRemoved }) => isRemoved)
    )
      return reject(
        processing,
        request,
        new CorrectionRejection({ kind: 'TASK_LISTENERS', stepId: owner.elementId }),
      );
    return updateVariablesOfTask(processing, task, update, report);
  }

  const early = writesWhere(plan, isEarly);
  const updates = [...writeVariables(processing, early)];
  finishWrites(processing, { writes: early, storedItems: [] });
  if (task === undefined) mergeDocument(processing, owner, update);
  else updateVariablesOfTask(processing, task, update, report);
  updates.push(...writeVariables(processing, others));
  finishWrites(processing, {
    writes: writesWhere(plan, (write) => !isEarly(write)),
    storedItems: plan.storedItems,
  });
  if (task === undefined) {
    const eventKey = processing.newEvent('VARIABLE_DOCUMENT', 'UPDATED', update);
    processing.respond('VARIABLE_DOCUMENT', 'UPDATED', eventKey, { ...updateOf(key, []), report });
  }
  for (const each of updates) processing.newEvent('VARIABLE_DOCUMENT', 'UPDATED', each);
}

function findVariables(
  scope: ElementContext,
  scopes: readonly ElementContext[],
  request: Request,
  wholeValues: ReadonlyMap<string, JsonText>,
): (Edits & { readonly skipped: readonly string[] }) | Rejection {
  const edits = readEdits({ ...request, localVariables: [] });
  if (edits instanceof Rejection) return edits;
  const targeted: TargetedEdit[] = [];
  const skipped: string[] = [];
  for (const edit of edits) {
    const { path, scopeKey } = edit;
    const [name] = path;
    const owner =
      scopeKey === NO_KEY
        ? ownerOf(name, scope, scopes, request)
        : scopes.find(({ key }) => key === scopeKey);
    if (owner === undefined) return foreignScope(scopeKey, scope.key);
    if (isAmbiguousRemoval(edit, scopes, request)) return ambiguousRemoval(name);
    const variable = { scope: owner, previous: localValue(owner, name) };
    const whole = edit.index === undefined && { value: wholeValues.get(name), sent: edit.value };
    if (request.ifMissing && edit.comparesOnly !== true && valueAt(variable, path) !== undefined)
      skipped.push(edit.index === undefined ? name : formatVariablePath(path));
    else targeted.push({ ...variable, edit: { ...edit, ...whole } });
  }
  const scopesOf = (item: ElementContext) => scopes.slice(0, scopes.indexOf(item) + 1);
  const found = applyEdits(
    request.updateSemantics === 'LOCAL' ? targeted : withEditsOfRows(targeted, scopesOf),
  );
  return found instanceof Rejection ? found : { ...found, skipped };
}

/**
 * Returns the scope that an ordinary update would write a variable to: the innermost scope that has it, or else the process
 * instance.
 */
function ownerOf(
  name: string,
  scope: ElementContext,
  scopes: readonly ElementContext[],
  { updateSemantics }: Request,
): ElementContext {
  if (updateSemantics === 'LOCAL') return scope;
  return scopes.findLast((each) => localValue(each, name) !== undefined) ?? scopes[0] ?? scope;
}

/**
 * Whether an edit removes a variable without naming its scope, although several nested scopes have a variable of that name. That
 * is unsafe: the request would remove the innermost variable, and a retry of it would remove the next one too.
 */
function isAmbiguousRemoval(
  { path, value, scopeKey }: ScopedEdit,
  scopes: readonly ElementContext[],
  { updateSemantics }: Request,
): boolean {
  if (value !== undefined || path.length > 1 || scopeKey !== NO_KEY || updateSemantics === 'LOCAL')
    return false;
  return scopes.filter((each) => localValue(each, path[0]) !== undefined).length > 1;
}

function ambiguousRemoval(name: string): Rejection {
  return new Rejection(
    'INVALID_ARGUMENT',
    `Expected the removal of '${name}' to be local or to name its scope, because several scopes around the element have that variable`,
  );
}

function foreignScope(scopeKey: Key, key: Key): Rejection {
  return new Rejection(
    'INVALID_ARGUMENT',
    `Expected the scope of an edit to be the element with key '${keyToText(key)}' or to contain it, but '${keyToText(scopeKey)}' does not`,
  );
}

function hasUpdatingListeners({ processing, element }: ElementContext): boolean {
  const inModel = 'task' in element ? element.task.listeners.updating : [];
  return inModel.length + processing.state.globalListeners.of('updating').length > 0;
}
