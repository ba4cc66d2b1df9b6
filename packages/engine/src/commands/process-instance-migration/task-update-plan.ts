/**
 * If a migration requests it, updates an open native user task with the assignee, candidates, dates, priority and headers that
 * differ in the target process (spec 30 §8.8).
 */
import type { NativeUserTaskDefinition } from '@grevy/bpmn';
import {
  MIGRATION_ACTION,
  type KeptPropertyName,
  type UserTaskAttributes,
  type UserTaskValue,
} from '@grevy/protocol';
import { differingAttributes, withAttributes } from '../../behaviours/user-tasks/user-task-attributes.js';
import { beginChange } from '../../behaviours/user-tasks/user-task-lifecycle.js';
import {
  evaluateNativeUserTask,
  type UserTaskProperties,
} from '../../behaviours/user-tasks/user-task-properties.js';
import type { EvaluationContext } from '../../behaviours/variables/expressions.js';
import type { ElementContext } from '../../elements/element.js';
import { isFailure, type Failure } from '../../failure.js';
import type { Difference } from './differences.js';
import type { InputPlan } from './input-plan.js';
import type { Violation } from './migration.js';
import type { UserTaskPlan } from './user-task-plan.js';

/**
 * For each attribute of a user task, its name in a migration report and the field of the task's definition that has its
 * expression.
 */
export const ATTRIBUTES = {
  assignee: { property: 'ASSIGNEE', expression: 'assignee' },
  candidateGroupsList: { property: 'CANDIDATE_GROUPS', expression: 'candidateGroups' },
  candidateUsersList: { property: 'CANDIDATE_USERS', expression: 'candidateUsers' },
  dueDate: { property: 'DUE_DATE', expression: 'dueDate' },
  followUpDate: { property: 'FOLLOW_UP_DATE', expression: 'followUpDate' },
  priority: { property: 'TASK_PRIORITY', expression: 'priority' },
} as const satisfies Record<
  keyof UserTaskAttributes,
  { property: KeptPropertyName; expression: keyof NativeUserTaskDefinition }
>;

type Attribute = (typeof ATTRIBUTES)[keyof UserTaskAttributes];

/** Whether a task has the value that the target would give it, for example because somebody has reassigned the task. */
export function hasTargetAttribute(
  context: ElementContext,
  task: UserTaskValue,
  property: KeptPropertyName,
): boolean {
  const [name, attribute] = Object.entries(ATTRIBUTES).find(([, each]) => each.property === property) ?? [];
  if (name === undefined || attribute === undefined || !('task' in context.element)) return false;
  const evaluated = evaluateOnly(context, context.element.task, [attribute]);
  return !isFailure(evaluated) && !differingAttributes(task, keepingAssignee(task, evaluated)).includes(name);
}

/** Keeps the task's current assignee if the target names none, because somebody may have claimed the task. */
function keepingAssignee(task: UserTaskValue, target: UserTaskProperties): UserTaskProperties {
  return target.assignee === '' ? { ...target, assignee: task.assignee } : target;
}

/**
 * Whether the input variables that a migration recomputes change the value of a task attribute. The attribute's expression is
 * evaluated with both the old and the new inputs. Comparing the inputs is not enough, because they may differ only in fields that
 * the expression does not read.
 */
function followsInputs(
  context: ElementContext,
  definition: NativeUserTaskDefinition,
  attribute: Attribute,
  inputs: InputPlan,
): boolean {
  const declared = definition[attribute.expression];
  const reads = declared?.kind === 'feel' ? declared.compiled.freeNames : [];
  if (!reads.some((name) => inputs.values.has(name) || inputs.dropped.includes(name))) return false;
  const before = evaluateOnly(context, definition, [attribute]);
  const after = evaluateOnly(context, definition, [attribute], inputs.variables);
  return isFailure(before) || isFailure(after) || differingAttributes(before, after).length > 0;
}

/**
 * Adds the requested task update to the plan. An attribute keeps its current value, unless its expression or inputs have changed.
 * @param context the element instance as it will be after the migration
 */
export function planTaskUpdate(
  plan: UserTaskPlan,
  context: ElementContext,
  { remedied, inputs }: { readonly remedied: readonly Difference[]; readonly inputs: InputPlan },
): UserTaskPlan | Violation {
  const { processing, element, key } = context;
  if (!('task' in element) || !remedied.some(({ remedy }) => remedy === 'UPDATE_TASK')) return plan;
  const changed = Object.entries(ATTRIBUTES).filter(
    ([, attribute]) =>
      remedied.some((each) => each.property === attribute.property && each.remedy === 'UPDATE_TASK') ||
      followsInputs(context, element.task, attribute, inputs),
  );
  const evaluated = evaluateOnly(
    context,
    element.task,
    changed.map(([, attribute]) => attribute),
    inputs.variables,
  );
  if (isFailure(evaluated))
    return `the user task with id '${element.id}' cannot be updated: ${evaluated.message}`;
  const task = { ...plan.task, customHeaders: evaluated.customHeaders };
  const updated = withAttributes(
    task,
    keepingAssignee(task, evaluated),
    changed.map(([name]) => name),
  );
  if (plan.replacesJob) return { ...plan, task: updated };
  const changedAttributes = differingAttributes(task, updated);
  if (changedAttributes.length === 0) return { ...plan, task };
  if (processing.state.userTasks.ofElement(key)?.state !== 'CREATED')
    return `the user task with id '${element.id}' cannot be updated while it waits for a task listener. Please retry when the listener is done.`;
  return { ...plan, task, update: { attributes: updated, changedAttributes } };
}

/**
 * Applies the planned update as an ordinary task change, so listeners can deny it, and new assignees and candidates are notified.
 */
export function updateTask(context: ElementContext, plan: UserTaskPlan | undefined): void {
  const task = context.processing.state.userTasks.ofElement(context.key)?.value;
  if (plan?.update === undefined || task === undefined) return;
  const { attributes, changedAttributes } = plan.update;
  const value = {
    ...withAttributes(task, attributes, changedAttributes),
    changedAttributes,
    action: MIGRATION_ACTION,
  };
  beginChange(
    context,
    changedAttributes.every((name) => name === 'assignee') ? 'ASSIGNING' : 'UPDATING',
    value,
  );
}

/** Evaluates only the given attributes, because the variables that the other expressions read may be gone. */
function evaluateOnly(
  context: ElementContext,
  definition: NativeUserTaskDefinition,
  attributes: readonly Attribute[],
  variables?: EvaluationContext,
): UserTaskProperties | Failure {
  const others = Object.values(ATTRIBUTES).filter((each) => !attributes.includes(each));
  const omitted = Object.fromEntries(others.map(({ expression }) => [expression, undefined]));
  return evaluateNativeUserTask({ ...context, variables }, { ...definition, ...omitted, form: undefined });
}
