/**
 * Reduces a change of an object or list variable to the fields that differ. The old and the new value are already masked. A
 * masked field that has changed is still listed, with its placeholder.
 */
import type { EventVariable } from '@grevy/api';
import { JSON_NULL, type JsonText } from '@grevy/protocol';
import { JsonTree } from '@grevy/protocol/json-tree';
import { formatVariablePath } from '@grevy/protocol/variable-path';
import type { FoundVariable } from '@grevy/read-model';

export function withChangedFields({
  changedPaths = [],
  ...variable
}: FoundVariable): readonly EventVariable[] {
  const { name, value, former, isRemoved } = variable;
  // Restore the null that marks a removed variable, because masking has replaced it with the placeholder.
  if (isRemoved === true) return [{ ...variable, value: JSON_NULL }];
  if (former === null || changedPaths.length === 0) return [variable];
  const [after, before] = [new JsonTree(value as JsonText), new JsonTree(former.value as JsonText)];
  const parts = new Map<string, EventVariable>();
  for (const changed of changedPaths) {
    // Masking may have replaced an object on the changed path with a placeholder. So shorten the path until it exists in the old
    // or the new value.
    let path = changed;
    while (after.at(path) === undefined && before.at(path) === undefined) path = path.slice(0, -1);
    if (path.length === 0) return [variable];
    const part = { name: formatVariablePath([name, ...path]), isTruncated: false };
    const [text, formerText] = [after.at(path)?.text, before.at(path)?.text];
    parts.set(part.name, {
      ...part,
      value: text ?? JSON_NULL,
      isRemoved: text === undefined || undefined,
      former: formerText === undefined ? null : { ...part, value: formerText },
    });
  }
  return [...parts.values()];
}
