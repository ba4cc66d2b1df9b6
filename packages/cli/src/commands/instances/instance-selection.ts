/**
 * Selects the process instances that a command changes. They are the ones that `grevy instances` lists for the same search terms.
 */
import { isDeepStrictEqual } from 'node:util';
import type { ProcessInstance, SearchPage } from '@grevy/api';
import { type Filter, filterOf, INSTANCE_TERMS, lineOf, selectionOf, termsOf } from '@grevy/api/search';
import type { RestClient } from '../../rest/rest-client.js';
import { CommandFailure } from '../../terminal/failure.js';
import { keysIn } from '../../terminal/key-argument.js';
import { formatTotal } from '../listing.js';
import { selectedRows } from './batch-operation.js';

/**
 * Builds the filter for the search terms. A word without a prefix is always read as a process ID. Otherwise a mistyped ID could
 * select the instances that happen to contain that word as a value.
 * @throws SearchError, or CommandFailure if the word matches instances only as a value
 */
export async function selectInstances(words: readonly string[], rest: RestClient): Promise<Filter> {
  const listed = selectionOf(words, INSTANCE_TERMS);
  const keys = keysIn(words);
  if (keys.length > 1) return listedInstances(keys, rest);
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

/**
 * Returns the filter for a list of instance keys.
 * @throws CommandFailure if a key names no instance, so that a mistyped key is not reported as a success
 */
async function listedInstances(keys: readonly string[], rest: RestClient): Promise<Filter> {
  const filter = { processInstanceKey: { $in: keys } };
  const found = await selectedRows<ProcessInstance>(rest, {
    path: '/process-instances/search',
    filter,
    keyField: 'processInstanceKey',
    noun: 'process instance',
  });
  const known = new Set(found.map(({ processInstanceKey }) => processInstanceKey));
  const unknown = keys.filter((key) => !known.has(key));
  if (unknown.length === 0) return filter;
  throw new CommandFailure(
    `Nothing was changed: no process instance has the key ${unknown.join(' or ')}.\nTo skip unknown keys, write key:${keys.join(',')}`,
  );
}
