/** Orders the element instances of an imported call hierarchy so that each is created after its parent. */
import type { Key } from '../key.js';
import type { ImportedElementInstance, InstanceEntry } from '../values/import-entries.js';

/** The flow scope of an element instance, or the call activity of a called process instance. */
export function parentKeyOf({ value }: ImportedElementInstance): Key {
  return value.bpmnElementType === 'PROCESS' ? value.parentElementInstanceKey : value.flowScopeKey;
}

/** Orders the element instances so that each follows its parent. Instances that do not descend from the root are left out. */
export function elementsFromRoot(rootKey: Key, entries: readonly InstanceEntry[]): ImportedElementInstance[] {
  const ordered: ImportedElementInstance[] = [];
  const children = new Map<Key, ImportedElementInstance[]>();
  for (const { type, value } of entries) {
    if (type !== 'ELEMENT_INSTANCE') continue;
    const siblings = value.key === rootKey ? ordered : children.get(parentKeyOf(value));
    if (siblings === undefined) children.set(parentKeyOf(value), [value]);
    else siblings.push(value);
  }
  // `ordered` grows during this loop, so the children that are appended get their own children appended in turn.
  for (const { key } of ordered) {
    for (const child of children.get(key) ?? []) ordered.push(child);
    children.delete(key);
  }
  return ordered;
}
