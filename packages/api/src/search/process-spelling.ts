/** Finds the process that somebody means who has typed its ID in other capitals. */
import { MAX_COMPARED_PROCESS_IDS } from '../limits.js';
import type { Filter } from './terms.js';

/**
 * The request to `POST /v2/process-definitions/search` for the candidates, which has only the processes that the caller may see.
 * Undefined if the text cannot be an ID.
 */
export function spellingsRequestOf(
  typed: string,
): { readonly filter: Filter; readonly page: { readonly limit: number } } | undefined {
  if (!/^[\p{L}_][\p{L}\p{N}_.-]*$/u.test(typed)) return undefined;
  // Patterns respect the letter case, so each letter is a wildcard.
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
