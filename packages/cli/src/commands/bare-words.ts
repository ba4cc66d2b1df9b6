/**
 * Resolves the words without a prefix in a command's search terms, as `grevy instances` does: a word is the ID of a process, or
 * else a business ID, a tag or the value of a variable. A word that names nothing is an error, because a heading, a typo or a key
 * in quotes would otherwise select nothing, and the command would report that all is well.
 */
import type { ProcessInstance, SearchPage } from '@grevy/api';
import {
  type Filter,
  filterOf,
  FIND,
  INSTANCE_TERMS,
  isInt64,
  JOB_TERMS,
  lineOf,
  looksLikeKey,
  type Term,
  type Terms,
  termsOf,
  valuesOf,
} from '@grevy/api/search';
import { shellWord } from '@grevy/api/shell-word';
import { DEFAULT_LISTED_ROWS } from '../limits.js';
import { type RestClient, undefinedIfRejected } from '../rest/rest-client.js';
import { CommandFailure } from '../terminal/failure.js';
import { formatLines } from '../terminal/format-text.js';
import { isShortNumber } from '../terminal/key-argument.js';
import { noteProcessSpelling } from './process-hint.js';

const INSTANCES = '/process-instances';

/**
 * Returns the words with the prefix that each bare word stands for, such as `process:` or `find:`.
 * @param terms the search terms of the command. Among those for jobs, a word may also be the type of a job.
 * @param unknownAs the search term for a word that names nothing, if that is no error
 * @throws SearchError, or CommandFailure if a bare word names nothing
 */
export function withPrefixes(
  words: readonly string[],
  terms: Terms,
  rest: RestClient,
  unknownAs?: string,
): Promise<string[]> {
  return Array.fromAsync(words, async (word) => {
    const typed = termsOf(word, { ...terms, ofWord: FIND });
    const isBare = ({ name, value }: Term) => name === FIND && !word.includes(`${FIND}:${value}`);
    if (!typed.some(isBare)) return word;
    const texts = await Array.fromAsync(typed, async (term) =>
      isBare(term)
        ? lineOf([{ name: await prefixOf(term.value, terms, rest, unknownAs), value: term.value }])
        : (term.comparison ?? lineOf([term])),
    );
    return texts.join(' ');
  });
}

async function prefixOf(list: string, terms: Terms, rest: RestClient, unknownAs?: string): Promise<string> {
  const values = /^"[^"]*"$/.test(list) ? [list] : valuesOf(list);
  const quotedKey = values.map((value) => value.replace(/^\W+|\W+$/g, '')).find(looksLikeKey);
  if (quotedKey !== undefined)
    throw new CommandFailure(`Write keys without quotes or brackets, as in ${quotedKey}.`);
  const prefixes = new Set<string>();
  for (const value of values) {
    prefixes.add(
      (await subjectOf(value, terms, rest)) ?? (await prefixOfUnknown(value, terms, rest, unknownAs)),
    );
  }
  const [prefix = FIND, other] = prefixes;
  if (other === undefined) return prefix;
  throw new CommandFailure(`'${list}' names things of different kinds. Give each kind a command of its own.`);
}

/**
 * Returns the name of the search term under which the value finds something. The instances count for a process, because they
 * outlast a deleted definition, and because the caller may not be permitted to read definitions.
 */
async function subjectOf(value: string, terms: Terms, rest: RestClient): Promise<string | undefined> {
  const finds = (path: string, name: string, table = INSTANCE_TERMS) =>
    hasMatch(rest, path, filterOf([lineOf([{ name, value }])], table));
  if (terms === JOB_TERMS && (await finds('/jobs', 'type', JOB_TERMS))) return 'type';
  if (isInt64(value) && (await finds(INSTANCES, 'key'))) return terms.ofNumber;
  if ((await finds(INSTANCES, 'process')) || (await finds('/process-definitions', 'process')))
    return 'process';
  return (await finds(INSTANCES, FIND)) ? FIND : undefined;
}

async function prefixOfUnknown(
  value: string,
  terms: Terms,
  rest: RestClient,
  unknownAs?: string,
): Promise<string> {
  await noteProcessSpelling(rest, {}, [value]);
  const isForJobs = terms === JOB_TERMS;
  const finding = `'${value}' is neither a key nor ${isForJobs ? 'a job type, ' : ''}a process, a business ID, a tag or a value that you may see.`;
  if (unknownAs !== undefined) {
    process.stderr.write(`${formatLines(finding)}\n`);
    return unknownAs;
  }
  const written = (name: string) => shellWord(lineOf([{ name, value }]));
  throw new CommandFailure(
    `${finding}\nTo search for it anyway, write ${written(FIND)} for a business ID, a tag or a value, ` +
      `${isForJobs ? `${written('type')} for a job type, ` : ''}or ${written('process')} for a process.`,
  );
}

/** Returns the first bare word that `withPrefixes` has taken for a value. */
export function bareValueIn(words: readonly string[], prefixed: readonly string[]): string | undefined {
  return prefixed
    .filter((word) => !words.includes(word))
    .flatMap((word) => termsOf(word, INSTANCE_TERMS))
    .find(({ name }) => name === FIND)
    ?.value.replace(/^"(\d+)"$/, '$1');
}

/** Returns the first instances that a filter finds. One that another of them has called is a part of that one's case. */
export async function namedInstances(filter: Filter, rest: RestClient) {
  const { items, page } = await rest.send<SearchPage<ProcessInstance>>('POST', `${INSTANCES}/search`, {
    filter,
    page: { limit: DEFAULT_LISTED_ROWS },
  });
  const keys = new Set<string | null>(items.map(({ processInstanceKey }) => processInstanceKey));
  const [outermost, other] = items.filter(
    ({ parentProcessInstanceKey }) => !keys.has(parentProcessInstanceKey),
  );
  return { items, outermost, hasSeveralCases: other !== undefined || page.totalItems > items.length };
}

/**
 * Returns the key of the one process instance that a word names.
 * @throws CommandFailure if the word names no case, or several
 */
export async function instanceKeyOf(word: string, rest: RestClient): Promise<string> {
  const [resolved = word] = await withNumberAsValue([word], rest);
  if (isInt64(resolved)) return resolved;
  const filter = filterOf(await withPrefixes([resolved], INSTANCE_TERMS, rest), INSTANCE_TERMS);
  const { outermost, hasSeveralCases } = await namedInstances(filter, rest);
  if (outermost === undefined)
    throw new CommandFailure(`'${word}' names no process instance that you may see.`);
  if (!hasSeveralCases) return outermost.processInstanceKey;
  throw new CommandFailure(
    `'${word}' names several process instances. Give the key of one, which "grevy instances ${shellWord(word)}" lists.`,
  );
}

/**
 * Commands take a number on its own for a key. If the number is too small for a key and occurs as a value, as an order number
 * does, this returns it in quotes, so that it is resolved like any other word.
 */
export async function withNumberAsValue(
  words: readonly string[],
  rest: RestClient,
): Promise<readonly string[]> {
  const [number = '', other] = words;
  if (other !== undefined || !isShortNumber(number)) return words;
  const isValue = await hasMatch(rest, INSTANCES, filterOf([number], INSTANCE_TERMS)).catch(
    undefinedIfRejected(403),
  );
  return isValue === true ? [`"${number}"`] : words;
}

export async function hasMatch(rest: RestClient, path: string, filter: Filter): Promise<boolean> {
  const found = await rest.send<SearchPage<unknown>>('POST', `${path}/search`, {
    filter,
    page: { limit: 1 },
  });
  return found.items.length > 0;
}
