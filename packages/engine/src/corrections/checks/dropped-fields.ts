/**
 * Detects a likely mistake in a variable correction: it replaces an object but omits one of its fields, and so turns an element's
 * input into null (spec 13 §9.7).
 */
import { JSON_NULL, type Key, MAX_PATH_STEPS } from '@grevy/protocol';
import type { CorrectionReason } from '@grevy/protocol/correction-reason';
import type { JsonTree } from '@grevy/protocol/json-tree';
import { differencesOf } from '../differences.js';
import { editedValue, type GivenVariable } from '../edited-values.js';
import { treeOf } from '../parsed-variables.js';
import { ChangePlan } from '../plan/change-plan.js';

/**
 * Finds an input of the failed element that becomes null only because an edit replaces an object and omits one of its fields. To
 * do so, it plans the correction again with the omitted fields restored, and compares the inputs in both plans.
 */
export function findDroppedField(plan: ChangePlan): CorrectionReason | undefined {
  const { request } = plan;
  const given = request.given.map(withDroppedFields);
  const variable = given.find((each, index) => each !== request.given[index]);
  if (variable === undefined) return undefined;
  const { processing } = variable.scope;
  const restored = new ChangePlan(processing, { ...request, given });
  const copiesIn = ({ scopes }: ChangePlan, key: Key) => {
    const { reached = [], repeatedInputs = [] } = scopes.get(key) ?? {};
    return new Map([...reached, ...repeatedInputs.map((input) => [input.name, input] as const)]);
  };
  for (const { context } of request.steps) {
    const others = copiesIn(restored, context.key);
    for (const [name, { previous, value, edits }] of copiesIn(plan, context.key)) {
      const other = others.get(name)?.value;
      if (edits !== undefined || value === other) continue;
      const [before, after, whole] = [previous, value, other].map((text) => treeOf(processing, text));
      if (becomesNull(before, after, whole))
        return { kind: 'DROPPED_FIELD', stepId: context.element.id, name, variable: variable.name };
    }
  }
  return undefined;
}

/**
 * Returns the variable with its dropped fields restored. Fields that an edit removes by name or sets to null do not count as
 * dropped.
 */
function withDroppedFields(variable: GivenVariable): GivenVariable {
  const { scope, name, previous, value, edits } = variable;
  const tree = treeOf(scope.processing, previous);
  const restored = edits.map((edit) => {
    const [before, after] = [tree?.at(edit.path.slice(1)), treeOf(scope.processing, edit.value)];
    const dropped = [...differencesOf(before, after)].flatMap(({ path, before: old, after: next }) =>
      next === undefined && path.length > 0 ? { path: [name, ...path] as const, value: old?.text } : [],
    );
    const whole =
      dropped.length === 0 ? edit.value : editedValue({ scope, previous: edit.value, edits: dropped });
    return typeof whole === 'object' ? edit : { ...edit, value: whole };
  });
  const whole = editedValue({ ...variable, edits: restored });
  return whole === value || typeof whole === 'object'
    ? variable
    : { ...variable, value: whole, edits: restored };
}

/** Whether some field is null in `after`, although it has a non-null value in both `before` and `restored`. */
function becomesNull(before?: JsonTree, after?: JsonTree, restored?: JsonTree, depth = 0): boolean {
  if (before === undefined || after === undefined || restored === undefined || depth > MAX_PATH_STEPS)
    return false;
  if (after.text === JSON_NULL) return before.text !== JSON_NULL && restored.text !== JSON_NULL;
  return [...after.children].some(([step, child]) =>
    becomesNull(before.children.get(step), child, restored.children.get(step), depth + 1),
  );
}
