/** The process instances that a command changes: those that `grevy instances` lists for the same words. */
import { isDeepStrictEqual } from 'node:util';
import type { SearchPage } from '@grevy/api';
import { type Filter, filterOf, INSTANCE_TERMS, lineOf, selectionOf, termsOf } from '@grevy/api/search';
import type { RestClient } from '../../rest/rest-client.js';
import { CommandFailure } from '../../terminal/failure.js';
import { formatTotal } from '../listing.js';

/**
 * A word on its own must name a process, so that a mistyped ID changes no instance that has the word as a value.
 * @throws SearchError, or CommandFailure if that leaves out the instances of the list
 */
export async function selectInstances(words: readonly string[], rest: RestClient): Promise<Filter> {
  const listed = selectionOf(words, INSTANCE_TERMS);
  const ofProcess = filterOf(words, { ...INSTANCE_TERMS, ofWord: 'process' });
  if (isDeepStrictEqual(listed, ofProcess)) return listed;
  const search = (filter: Filter) =>
    rest.send<SearchPage<unknown>>('POST', '/process-instances/search', { filter, page: { limit: 1 } });
  const found = await search(listed);
  if (found.items.length === 0 || (await search(ofProcess)).items.length > 0) return ofProcess;
  throw new CommandFailure(
    `Nothing was changed: a word on its own must be the ID of a process. That leaves out the instances that have it as a value (${formatTotal(found)}).\n` +
      `To select them, write ${lineOf(words.flatMap((word) => termsOf(word, INSTANCE_TERMS)))}`,
  );
}
