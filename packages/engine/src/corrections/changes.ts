/** Tells the sender which variables a correction has changed (spec 13 §9.7). The report has names, but no values. */
import { FeelContext, type FeelValue, fromJson, isList, LimitExceeded } from '@grevy/feel';
import type { JsonText, VariableChange } from '@grevy/protocol';
import { groupBy } from '@grevy/protocol/group-by';
import type { ElementContext } from '../elements/element.js';
import { MAX_REPORTED_CHANGES, MAX_REPORTED_LOST_FIELDS } from '../limits.js';

export interface Write {
  readonly scope: ElementContext;
  readonly name: string;
  readonly value: JsonText;
  readonly previous: JsonText | undefined;
  /** False for a copy that was computed again. */
  readonly isGiven: boolean;
}

/** The instances of an element share one change. The given variables come first. */
export function changesOf(writes: readonly Write[]): readonly VariableChange[] {
  const changed = writes.filter(({ value, previous }) => value !== previous);
  const groups = groupBy(
    changed.toSorted((one, other) => Number(other.isGiven) - Number(one.isGiven)),
    (write) => JSON.stringify([kindOf(write), write.scope.element.id, write.name]),
  );
  return [...groups.values()].slice(0, MAX_REPORTED_CHANGES).flatMap((group) => {
    const [first] = group;
    if (first === undefined) return [];
    const { element, value } = first.scope;
    // The masks of one process instance apply to the names of the fields.
    const ofInstance = group.filter(
      ({ scope }) => scope.value.processInstanceKey === value.processInstanceKey,
    );
    const lost = first.isGiven ? lostFieldsOf(ofInstance) : [];
    return {
      kind: kindOf(first),
      name: first.name,
      elementId: element.id,
      bpmnProcessId: value.bpmnProcessId,
      processInstanceKey: value.processInstanceKey,
      count: group.length,
      lostFields: lost.slice(0, MAX_REPORTED_LOST_FIELDS).map((path) => ({ path })),
      hasMoreLostFields: lost.length > MAX_REPORTED_LOST_FIELDS,
    };
  });
}

function kindOf({ previous, isGiven }: Write): VariableChange['kind'] {
  if (!isGiven) return 'REFRESHED';
  return previous === undefined ? 'CREATED' : 'REPLACED';
}

/** A path leaves out the indexes of lists, as a path in FEEL does, so a field that many items have lost is named once. */
function lostFieldsOf(writes: readonly Write[]): readonly (readonly string[])[] {
  const lost = new Map<string, readonly string[]>();
  const compare = (before: FeelValue, after: FeelValue, path: readonly string[]): void => {
    if (isList(before) && isList(after)) {
      for (const [index, item] of after.entries()) compare(before[index] ?? null, item, path);
    } else if (before instanceof FeelContext) {
      for (const name of before.keys()) {
        if (lost.size > MAX_REPORTED_LOST_FIELDS) return;
        const [kept, inner] = [after instanceof FeelContext ? after.get(name) : undefined, [...path, name]];
        if (kept === undefined) lost.set(JSON.stringify(inner), inner);
        else compare(before.get(name) ?? null, kept, inner);
      }
    }
  };
  try {
    for (const { previous, value } of writes)
      if (previous !== undefined) compare(fromJson(previous), fromJson(value), []);
  } catch (error) {
    // FEEL does not read beyond a certain depth.
    if (!(error instanceof LimitExceeded)) throw error;
  }
  return [...lost.values()];
}
