/** Reduces an overwritten object to the fields that differ. Both values are already masked, and a changed hidden field is named too. */
import type { EventVariable } from '@grevy/api';
import { documentEntries, type JsonDocument } from '@grevy/protocol';
import type { FoundVariable } from '@grevy/read-model';

export function withChangedFields({ changedFields, ...variable }: FoundVariable): readonly EventVariable[] {
  const { name, value, former, isTruncated } = variable;
  if (former === null || isTruncated || former.isTruncated) return [variable];
  if (!value.startsWith('{') || !former.value.startsWith('{')) return [variable];
  const fields = new Map(documentEntries(value as JsonDocument));
  const formerFields = new Map(documentEntries(former.value as JsonDocument));
  // A removed field has no value to list.
  if ([...formerFields.keys()].some((field) => !fields.has(field))) return [variable];
  const isChanged = new Set(changedFields);
  const changed = [...fields].flatMap(([field, fieldValue]) => {
    const formerValue = formerFields.get(field);
    if (!isChanged.has(field)) return [];
    const path = { name: `${name}.${field}`, isTruncated };
    return {
      ...path,
      value: fieldValue,
      former: formerValue === undefined ? null : { ...path, value: formerValue },
    };
  });
  return changed.length === 0 ? [variable] : changed;
}
