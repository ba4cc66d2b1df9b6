/**
 * Reduces the matches of a search to one instance per case (a root instance with its called instances). Called instances copy
 * their caller's variables, so a case would otherwise match several times.
 */
import type { Filter, ProcessInstance } from '@grevy/api';
import { like } from '@grevy/api/compared-values';

/**
 * Returns one key for each root process instance among the matches: the root's own key if the root matches, or else the key of
 * its first matching called instance. If the filter names a process, every matching instance of that process is returned.
 */
export function onePerCase(matches: readonly ProcessInstance[], filter: Filter): readonly string[] {
  const chosen = new Map<string, string>();
  for (const { processInstanceKey: key, rootProcessInstanceKey, processDefinitionId } of matches) {
    const caseKey = namesProcess(filter, processDefinitionId) ? key : (rootProcessInstanceKey ?? key);
    if (caseKey === key || !chosen.has(caseKey)) chosen.set(caseKey, key);
  }
  return [...chosen.values()];
}

/**
 * Returns whether the filter searches for a value in any field, and that value matches the process ID. Such a search selects all
 * instances of that process.
 */
function namesProcess(filter: Filter, processId: string): boolean {
  if ('filters' in filter) return filter.filters.some((part) => namesProcess(part, processId));
  if (filter.kind !== 'value' || filter.path !== undefined) return false;
  const { operator, value } = filter.comparison;
  return operator === '$like' ? like(value)(processId) : [value].flat().includes(processId);
}
