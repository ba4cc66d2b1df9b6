/** Prints a hint if a search has found nothing because a process ID was typed in the wrong case. */
import type { ProcessDefinition, SearchPage } from '@grevy/api';
import { type Filter, otherSpellingsOf, spellingsRequestOf } from '@grevy/api/search';
import type { RestClient } from '../rest/rest-client.js';
import { formatLines } from '../terminal/format-text.js';

/**
 * Prints a hint if a word matches a process ID except for upper and lower case.
 * @param words the bare words of the search, each of which may also be meant as a process ID
 */
export async function noteProcessSpelling(
  rest: RestClient,
  { processDefinitionId }: Filter,
  words: readonly string[] = [],
): Promise<void> {
  for (const typed of [...idsIn(processDefinitionId), ...words]) {
    const request = spellingsRequestOf(typed);
    if (request === undefined) continue;
    // The hint is optional, and the caller may lack the permission for this search.
    const found = await rest
      .send<SearchPage<ProcessDefinition>>('POST', '/process-definitions/search', request)
      .catch(() => undefined);
    const ids = otherSpellingsOf(typed, found?.items ?? []);
    if (ids.length === 0) continue;
    const meant = ids.map((id) => `"${id}"`).join(' or ');
    process.stderr.write(`${formatLines(`No process has the ID "${typed}". Did you mean ${meant}?`)}\n`);
  }
}

function idsIn(condition: unknown): readonly string[] {
  const hasList = typeof condition === 'object' && condition !== null && '$in' in condition;
  return [hasList ? condition.$in : condition].flat().filter((id) => typeof id === 'string');
}
