/**
 * Selects the process instances that a command changes. They are the ones that `grevy instances` lists for the same search terms.
 */
import type { ProcessInstance } from '@grevy/api';
import { type Filter, INSTANCE_TERMS } from '@grevy/api/search';
import type { RestClient } from '../../rest/rest-client.js';
import { CommandFailure } from '../../terminal/failure.js';
import { keysIn } from '../../terminal/key-argument.js';
import { checkedSelectionOf } from '../bare-words.js';
import { selectedRows } from './batch-operation.js';

/**
 * Builds the filter for the search terms. A word without a prefix is always read as a process ID. Otherwise a mistyped ID could
 * select the instances that happen to contain that word as a value.
 * @throws SearchError, or CommandFailure if a word or a key in a list names nothing
 */
export function selectInstances(words: readonly string[], rest: RestClient): Promise<Filter> {
  const keys = keysIn(words);
  return keys.length > 1
    ? listedInstances(keys, rest)
    : checkedSelectionOf(words, INSTANCE_TERMS, 'process', rest);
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
    `Nothing was changed: no process instance has the key ${unknown.join(' or ')}, or you may not see it.\nTo skip unknown keys, write key:${keys.join(',')}`,
  );
}
