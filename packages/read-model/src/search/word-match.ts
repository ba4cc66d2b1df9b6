/** Finds a word in the strings and numbers of a JSON text. The names of its fields and its escapes never match. */
import type { ValueMatch } from '@grevy/api';
import { SearchWord } from '@grevy/api/search';
import { MATCH_CONTEXT_LENGTH, MAX_MATCH_PATH_LENGTH } from '../limits.js';
import { scalarsWithPaths } from '../masking/json-tokens.js';
import { HIDDEN_TEXT, MaskedNames } from '../masking/masked-names.js';
import type { Database } from '../storage/sqlite.js';
import type { Condition } from './field.js';

/** The SQL expressions with which a query reads a stored JSON text, which may be stored truncated. */
interface SearchedJson {
  /** The JSON text, or only its beginning if `isCut` is true. */
  readonly value: string;
  readonly isCut: string;
  readonly whole: string;
}

/** Registers the SQL function that `hasWord` uses on a connection. */
export function addWordMatching(database: Database): void {
  let masked: MaskedNames | undefined;
  let word: SearchWord | undefined;
  database.function('hasWord', (value, text, pattern) => {
    const json = String(value);
    if (word === undefined || word.text !== text) word = new SearchWord(String(text));
    if (!json.includes('\\') && !word.isIn(json)) return 0;
    if (pattern !== null && masked?.pattern.source !== pattern)
      masked = MaskedNames.ofPattern(String(pattern));
    const shown = (pattern === null ? undefined : masked?.hideFieldsIn(json)) ?? json;
    return Number(partWith(shown, word, pattern !== null) !== undefined);
  });
}

/**
 * Returns an SQL condition that a JSON text contains the word outside of its masked fields. A `LIKE` filter rules out most ASCII
 * texts cheaply. It cannot ignore the case of other characters, so texts with those are always checked in JavaScript.
 */
export function hasWord(
  { value, isCut, whole }: SearchedJson,
  word: SearchWord,
  masked: MaskedNames | undefined,
): Condition {
  // The pattern uses only printable ASCII characters that JSON does not escape.
  const unescaped = word.characters.filter((character) => !/[^ -~]|["\\]/.test(character));
  // `%` and `_` in the word are not escaped, so they act as wildcards. That is harmless, because LIKE is only a prefilter and
  // `hasWord` makes the exact check.
  const pattern = unescaped.length === 0 ? '%\\%' : `%${unescaped.join('%')}%`;
  return {
    sql: `CASE WHEN ${value} LIKE ? OR length(${value}) <> octet_length(${value}) OR ${isCut} THEN hasWord(${whole}, ?, ?) END`,
    parameters: [pattern, word.text, masked?.pattern.source ?? null],
  };
}

/** The first string or number with the word, shortened to the text around that word. */
export function matchIn(
  name: string,
  json: string,
  word: SearchWord,
  isMasked = false,
): ValueMatch | undefined {
  const found = partWith(json, word, isMasked);
  if (found === undefined) return undefined;
  const { path, part } = found;
  const [from, until] = (part.length > MATCH_CONTEXT_LENGTH ? word.spanIn(part) : undefined) ?? [0, 0];
  const [begin, end] = [Math.max(0, from - MATCH_CONTEXT_LENGTH / 2), until + MATCH_CONTEXT_LENGTH];
  // A cut must not leave half of a surrogate pair.
  const text = part.slice(begin, end).replace(/^\p{Cs}|\p{Cs}$/gu, '');
  return {
    name: [name, ...path].join('.').slice(0, MAX_MATCH_PATH_LENGTH),
    text: `${begin > 0 ? '…' : ''}${text}${end < part.length ? '…' : ''}`,
  };
}

/**
 * Finds the first scalar in a JSON text that contains the word. If the text is masked, the placeholders that stand for hidden
 * values are left out of the search.
 */
function partWith(
  json: string,
  word: SearchWord,
  isMasked: boolean,
): { path: readonly string[]; part: string } | undefined {
  for (const { path, text } of scalarsWithPaths(json)) {
    const part = (isMasked ? text.split(HIDDEN_TEXT) : [text]).find((each) => word.isIn(each));
    if (part !== undefined) return { path: path(), part };
  }
  return undefined;
}
