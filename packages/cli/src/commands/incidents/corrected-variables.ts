/** Adds up and describes the variables that the corrections of one command have changed. */
import type { CorrectedVariable } from '@grevy/api';
import { groupBy } from '@grevy/protocol/group-by';
import { counted } from '../../terminal/counted.js';

const VERBS: Readonly<Record<CorrectedVariable['kind'], string>> = {
  CREATED: 'Created',
  REPLACED: 'Replaced',
  REFRESHED: 'Refreshed',
  REMOVED: 'Removed',
};

/** Changes that differ only in their instances become one. */
export function summedChanges(changes: readonly CorrectedVariable[]): readonly CorrectedVariable[] {
  const groups = groupBy(changes, (change) => JSON.stringify({ ...change, count: 0 }));
  return [...groups.values()].map((group) =>
    group.reduce((sum, { count }) => ({ ...sum, count: sum.count + count })),
  );
}

export function formatChange(change: CorrectedVariable): string {
  const { kind, name, elementId, count, lostFields, hasMoreLostFields } = change;
  const where = count === 1 ? elementId : `${counted(count, 'instance')} of ${elementId}`;
  const done = `${VERBS[kind]} ${name} in ${where}.`;
  if (lostFields.length === 0) return hasMoreLostFields ? `${done} It has lost fields.` : done;
  // The names come from the data of an instance, and may have control characters.
  const names = lostFields.map((field) => JSON.stringify(field).slice(1, -1)).join(', ');
  const noun = lostFields.length === 1 ? 'field' : 'fields';
  return `${done} It has lost the ${noun} ${names}${hasMoreLostFields ? ' and more' : ''}.`;
}
