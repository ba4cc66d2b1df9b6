/** Finds the intended process when a user has typed its ID in the wrong letter case. */
import { MAX_COMPARED_PROCESS_IDS } from '../limits.js';
import type { Filter } from './terms.js';

/**
 * Returns the body of `POST /v2/process-definitions/search` that finds process IDs which may differ from the typed text only in
 * letter case. Returns undefined if the text cannot be a process ID.
 */
export function spellingsRequestOf(
  typed: string,
): { readonly filter: Filter; readonly page: { readonly limit: number } } | undefined {
  if (!/^[\p{L}_][\p{L}\p{N}_.-]*$/u.test(typed)) return undefined;
  // `$like` is case-sensitive. So each letter is replaced by the wildcard `?`, to find IDs that differ only in case.
  const processDefinitionId = { $like: typed.replace(/\p{L}/gu, '?') };
  return {
    filter: { isLatestVersion: true, processDefinitionId },
    page: { limit: MAX_COMPARED_PROCESS_IDS },
  };
}

/** The IDs that differ from the typed one only in their letter case. There are none if a process has exactly that ID. */
export function otherSpellingsOf(
  typed: string,
  candidates: readonly { readonly processDefinitionId: string }[],
): readonly string[] {
  const ids = new Set(candidates.map(({ processDefinitionId }) => processDefinitionId));
  return ids.has(typed) ? [] : [...ids].filter((id) => id.toLowerCase() === typed.toLowerCase());
}
