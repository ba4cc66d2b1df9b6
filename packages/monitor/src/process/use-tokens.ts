/** Counts the tokens at each element, for selected instances of one process version. */
import type { ElementStatistics, Items } from '@grevy/api';
import { post } from '../server/request.js';
import { never, useQuery } from '../server/use-query.js';

const NONE: ReadonlyMap<string, number> = new Map();

/** Returns the number of tokens, keyed by element ID. The map is empty until the server has responded. */
export function useTokens(
  processDefinitionKey: string | undefined,
  selected: object,
): ReadonlyMap<string, number> {
  // The request's path names the process definition, and this endpoint's filter must not name it again.
  const filter = Object.fromEntries(
    Object.entries(selected).filter(([field]) => !field.startsWith('processDefinition')),
  );
  const path = `/process-definitions/${processDefinitionKey}/statistics/element-instances?count=element-instances`;
  const load = async (signal: AbortSignal) => {
    const { items } = await post<Items<ElementStatistics>>(path, { filter }, signal);
    const counts = items.map(({ elementId, active, incidents }) => [elementId, active + incidents] as const);
    return new Map(counts.filter(([, count]) => count > 0));
  };
  return useQuery(processDefinitionKey && JSON.stringify([path, filter]), load, never).value ?? NONE;
}
