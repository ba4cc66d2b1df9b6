/** Tells the sender which variables a correction has changed (spec 13 §9.7). The report has names, but no values. */
import type { JsonText } from '@grevy/protocol';
import type { ReportedChange } from '@grevy/protocol/correction-report';
import type { VariablePath } from '@grevy/protocol/variable-path';
import { MAX_REPORTED_CHANGES, MAX_REPORTED_LOST_FIELDS } from '../../limits.js';
import { differencesOf } from '../differences.js';
import { valueAt } from '../edited-values.js';
import { treeOf } from '../parsed-variables.js';
import type { ReachedVariable } from '../plan/reached-variables.js';

/** A variable, or the path of an edit, with its values. Undefined stands for no value. */
interface Change extends Pick<ReachedVariable, 'scope' | 'name'> {
  readonly previous: JsonText | undefined;
  readonly value: JsonText | undefined;
  readonly isGiven: boolean;
  readonly path?: VariablePath | undefined;
}

export function reportedChanges(variables: readonly ReachedVariable[]): readonly ReportedChange[] {
  return grouped(
    variables.flatMap(
      (variable): readonly Change[] =>
        variable.edits?.map(({ path, value, index }) => ({
          ...variable,
          value,
          previous: valueAt(variable, path),
          isGiven: true,
          path: index === undefined && path.length === 1 ? undefined : path,
        })) ?? [{ ...variable, isGiven: false }],
    ),
  );
}

/** Groups equal changes across the instances of an element. Variables that the request itself sets come first. */
function grouped(changes: readonly Change[]): readonly ReportedChange[] {
  const groups = Map.groupBy(
    changes.toSorted((one, other) => Number(other.isGiven) - Number(one.isGiven)),
    (change) => JSON.stringify([kindOf(change), change.scope.element.id, change.name, change.path]),
  );
  return [...groups.values()].slice(0, MAX_REPORTED_CHANGES).flatMap((group) => {
    const [first] = group;
    if (first === undefined) return [];
    const { element, value } = first.scope;
    // The report lists the object fields that the change would remove. It does so only for the first process instance of the
    // group, because the field names are masked later, and each instance may need different masking.
    const ofInstance = group.filter(
      ({ scope }) => scope.value.processInstanceKey === value.processInstanceKey,
    );
    const lost = first.isGiven ? lostFieldsOf(ofInstance) : [];
    return {
      kind: kindOf(first),
      name: first.name,
      path: first.path,
      elementId: element.id,
      bpmnProcessId: value.bpmnProcessId,
      processInstanceKey: value.processInstanceKey,
      count: group.length,
      changedCount: group.filter((change) => change.value !== change.previous).length,
      lostFields: lost.slice(0, MAX_REPORTED_LOST_FIELDS).map((path) => ({ path })),
      hasMoreLostFields: lost.length > MAX_REPORTED_LOST_FIELDS,
    };
  });
}

function kindOf({ previous, value, isGiven }: Change): ReportedChange['kind'] {
  if (!isGiven) return 'REFRESHED';
  if (value === undefined) return 'REMOVED';
  return previous === undefined ? 'CREATED' : 'REPLACED';
}

/**
 * Lists the fields that the changes remove. As in FEEL, paths omit list indexes, so a field that many items have lost is named
 * once.
 */
function lostFieldsOf(changes: readonly Change[]): readonly (readonly string[])[] {
  const lost = new Map<string, readonly string[]>();
  for (const { scope, previous, value, path: start = [] } of changes) {
    const [old, next] = [previous, value].map((text) => treeOf(scope.processing, text));
    for (const { path, before, after } of value === undefined
      ? []
      : differencesOf(old, next, start.slice(1))) {
      if (lost.size > MAX_REPORTED_LOST_FIELDS) break;
      const names = path.filter((step) => typeof step === 'string');
      // `differencesOf` reports a replaced object as a single difference, without naming its fields. So the fields that only the
      // old object had are collected here.
      const fields =
        before?.isObject === true
          ? [...before.children.keys()]
              .filter((name) => !after?.children.has(name))
              .map((name) => [String(name)])
          : [];
      for (const field of after === undefined ? [[]] : fields)
        lost.set(String([...names, ...field]), [...names, ...field]);
    }
  }
  return [...lost.values()];
}
