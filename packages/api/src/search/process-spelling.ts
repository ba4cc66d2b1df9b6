/** Finds the process that somebody means who has typed its ID in other capitals. */
import { MAX_COMPARED_PROCESS_IDS } from '../limits.js';
import type { Filter } from './terms.js';

interface Process {
  readonly processDefinitionId: string;
}

/** Sends a request to `POST /v2/process-definitions/search`, which lists only the processes that the caller may see. */
type SearchProcesses = (request: {
  readonly filter: Filter;
  readonly page: { readonly limit: number };
}) => Promise<{ readonly items: readonly Process[] }>;

/** The IDs that differ from the typed one only in their letter case. There are none if a process has exactly that ID. */
export async function otherSpellingsOf(typed: string, search: SearchProcesses): Promise<readonly string[]> {
  if (!/^[\p{L}_][\p{L}\p{N}_.-]*$/u.test(typed)) return [];
  // Patterns respect the letter case, so each letter is a wildcard.
  const filter = { isLatestVersion: true, processDefinitionId: { $like: typed.replace(/\p{L}/gu, '?') } };
  // The hint is optional, and the caller may lack the permission for this search.
  const { items } = await search({ filter, page: { limit: MAX_COMPARED_PROCESS_IDS } }).catch(() => ({
    items: [],
  }));
  const ids = new Set(items.map(({ processDefinitionId }) => processDefinitionId));
  return ids.has(typed) ? [] : [...ids].filter((id) => id.toLowerCase() === typed.toLowerCase());
}
