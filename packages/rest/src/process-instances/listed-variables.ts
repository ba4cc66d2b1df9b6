/** The variables that a list of process instances shows as columns. One search reads and masks them for the whole page. */
import type { ListedVariable } from '@grevy/api';
import type { Call } from '../call.js';
import { ChosenVariables, namesOnPaths, variablePathOf } from '../history-export/chosen-variables.js';
import { HistoryReader } from '../history-export/history-reader.js';
import { MAX_LISTED_VALUE_LENGTH } from '../limits.js';

/**
 * Reads the named variables of the instances, for display as columns.
 * @param names the names of the instances' own variables, or paths of their fields such as `customer.city`
 */
export async function listedVariables(
  processInstanceKeys: readonly string[],
  names: readonly string[],
  call: Call,
): Promise<readonly ListedVariable[]> {
  if (names.length === 0 || processInstanceKeys.length === 0) return [];
  const columns = [...new Set(names)].map((name) => ({ name, path: variablePathOf(name) }));
  const reader = new HistoryReader(await call.readModel(), call.access, new AbortController().signal);
  const variableNames = namesOnPaths(columns.map(({ path }) => path));
  const chosen = await ChosenVariables.read(reader, processInstanceKeys, variableNames);
  const listed: ListedVariable[] = [];
  for (const processInstanceKey of processInstanceKeys) {
    for (const { name, path } of columns) {
      const json = await chosen.valueAt(processInstanceKey, path);
      if (json !== undefined) listed.push({ processInstanceKey, name, text: textOf(json) });
    }
  }
  return listed;
}

function textOf(json: string): string {
  const text = json.startsWith('"') ? String(JSON.parse(json)) : json;
  if (text.length <= MAX_LISTED_VALUE_LENGTH) return text;
  // The cut must not leave half of a surrogate pair.
  return `${text.slice(0, MAX_LISTED_VALUE_LENGTH).replace(/\p{Cs}$/u, '')}…`;
}
