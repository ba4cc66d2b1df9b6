/**
 * Selects the process instances that a command works on. They are the ones that `grevy instances` lists for the same search terms.
 */
import type { ProcessInstance } from '@grevy/api';
import {
  both,
  type Filter,
  filterOf,
  FIND,
  INCIDENT_TERMS,
  INSTANCE_TERMS,
  JOB_TERMS,
  keysOf,
  lineOf,
  selectionOf,
  type TermDefinition,
  type Terms,
  termsOf,
} from '@grevy/api/search';
import { shellWord } from '@grevy/api/shell-word';
import type { RestClient } from '../../rest/rest-client.js';
import { CommandFailure } from '../../terminal/failure.js';
import { keysIn } from '../../terminal/key-argument.js';
import { lineWidth } from '../../terminal/output.js';
import { tableText } from '../../terminal/table.js';
import { bareValueIn, hasMatch, namedInstances, withPrefixes } from '../bare-words.js';
import { type BatchOptions, selectedRows } from './batch-operation.js';
import { INSTANCE_COLUMNS } from './instances.js';

/** The name of the term that a key without a prefix becomes. A user cannot type it, because it contains a space. */
const BARE_KEY = 'bare key';

/**
 * Builds the filter for the search terms of a change.
 * @throws SearchError, or CommandFailure if a word or a key in a list names nothing
 */
export async function selectInstances(
  words: readonly string[],
  rest: RestClient,
  options: BatchOptions,
): Promise<Filter> {
  const keys = keysIn(words);
  if (keys.length > 1) return listedInstances(keys, rest, 'key');
  const prefixed = await withPrefixes(words, INSTANCE_TERMS, rest);
  const filter = selectionOf(prefixed, INSTANCE_TERMS);
  await showNamedCases(bareValueIn(words, prefixed), filter, rest, options);
  return filter;
}

/**
 * Builds the filter for the search terms of incidents or jobs. A bare key or value among them stands for the instances that
 * `grevy instances` lists for it, and for those that they have called.
 * @param change the options of a command that changes what it selects
 * @throws SearchError, or CommandFailure if a word or a key names nothing
 */
export async function selectWithinInstances(
  words: readonly string[],
  terms: Terms,
  rest: RestClient,
  change?: BatchOptions,
): Promise<Filter> {
  const parse = change === undefined ? filterOf : selectionOf;
  // Both terms add no condition here, because the instances are searched for separately.
  const ofInstances: TermDefinition = { value: 'VALUE', meaning: '', filter: () => ({}) };
  const withBareTerms: Terms = {
    ...terms,
    named: { ...terms.named, [FIND]: ofInstances, [BARE_KEY]: ofInstances },
    ofNumber: BARE_KEY,
  };
  // A job type is unknown until its first job, and again once the history of its jobs has expired.
  const unknownAs = terms === JOB_TERMS && change === undefined ? 'type' : undefined;
  const prefixed = await withPrefixes(words, terms, rest, unknownAs);
  const typed = prefixed.flatMap((word) => termsOf(word, withBareTerms));
  const values = typed.filter(({ name }) => name === FIND).map((term) => lineOf([term]));
  const keys = typed
    .filter(({ name }) => name === BARE_KEY)
    .flatMap(({ value }) => keysOf(value, terms.ofNumber));
  if (values.length + keys.length === 0) return parse(prefixed, terms);
  const named = both(
    filterOf(values, INSTANCE_TERMS),
    keys.length === 0 ? {} : await listedInstances(keys, rest, terms.ofNumber),
  );
  if (change !== undefined) await showNamedCases(bareValueIn(words, prefixed), named, rest, change);
  const found = new Set<string>();
  for (let next = await keysMatching(named, rest); next.length > 0;) {
    for (const key of next) found.add(key);
    next = await keysMatching({ parentProcessInstanceKey: { $in: next } }, rest);
    next = next.filter((key) => !found.has(key));
  }
  const within = { processInstanceKey: { $in: [...found] } };
  if (terms === INCIDENT_TERMS) await rejectHiddenIncidents(named, within, rest);
  return both(parse(prefixed, withBareTerms), within);
}

/** A case can be stuck in a called process that the user may not read. Its empty list of incidents must not look like good news. */
async function rejectHiddenIncidents(named: Filter, within: Filter, rest: RestClient): Promise<void> {
  if (!(await hasMatch(rest, '/process-instances', both(named, { hasIncident: true })))) return;
  if (await hasMatch(rest, '/incidents', both(within, { state: 'ACTIVE' }))) return;
  throw new CommandFailure('The case has an incident in a called process that you may not read.');
}

/**
 * Lists the instances that a bare value has selected, before the command asks for confirmation. A mistyped process ID may happen
 * to be the value of a variable in many cases, and with `--yes` nobody reads that list, so the value may then name only one.
 * @throws CommandFailure if it names several cases with `--yes`
 */
async function showNamedCases(
  value: string | undefined,
  filter: Filter,
  rest: RestClient,
  { dryRun, json, yes }: BatchOptions,
): Promise<void> {
  if (value === undefined || dryRun === true) return;
  const { items, hasSeveralCases } = await namedInstances(filter, rest);
  if (json !== true) process.stderr.write(`${tableText(INSTANCE_COLUMNS, items, lineWidth())}\n`);
  if (yes === true && hasSeveralCases)
    throw new CommandFailure(
      `Nothing was changed, because '${value}' names several cases. To change them all without a question, write ${shellWord(lineOf([{ name: FIND, value }]))}`,
    );
}

/**
 * Returns the filter for a list of instance keys.
 * @param term the search term with which the command takes such keys without this check
 * @throws CommandFailure if a key names no instance, so that a mistyped key is not reported as a success
 */
async function listedInstances(keys: readonly string[], rest: RestClient, term: string): Promise<Filter> {
  const filter = { processInstanceKey: { $in: keys } };
  const known = new Set(await keysMatching(filter, rest));
  const unknown = keys.filter((key) => !known.has(key));
  if (unknown.length === 0) return filter;
  throw new CommandFailure(
    `No process instance has the key ${unknown.join(' or ')}, or you may not see it.\nTo skip unknown keys, write ${term}:${keys.join(',')}`,
  );
}

async function keysMatching(filter: Filter, rest: RestClient): Promise<readonly string[]> {
  const found = await selectedRows<ProcessInstance>(rest, {
    path: '/process-instances/search',
    filter,
    keyField: 'processInstanceKey',
    noun: 'process instance',
  });
  return found.map(({ processInstanceKey }) => processInstanceKey);
}
