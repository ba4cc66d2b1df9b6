/**
 * The search line: terms such as `state:incident process:order var.country=DE`, which must all match. Each kind of entity has
 * a table of its terms; together they become the filter of a search of `/v2`.
 */
import { UsageFailure } from '../terminal/failure.js';
import { isInt64 } from '../terminal/key-argument.js';

/** A filter of `/v2`: conditions by field. */
export type Filter = Readonly<Record<string, unknown>>;

export interface Term {
  /** For the help: what may stand behind the colon, as in `ID`. */
  readonly value: string;
  readonly meaning: string;
  /** @throws UsageFailure for a value that cannot be meant */
  readonly filter: (value: string, term: string) => Filter;
}

export interface Terms {
  readonly named: Readonly<Record<string, Term>>;
  /** `var.NAME=VALUE`, where entities have variables. */
  readonly variable?: (name: string, value: string) => Filter;
  /** The term that a number alone stands for. */
  readonly ofNumber: string;
  /** The term that another word alone stands for. */
  readonly ofWord: string;
}

/**
 * The filter for the words of a command line. A word may hold several terms: people quote the whole line.
 * @throws UsageFailure
 */
export function filterOf(words: readonly string[], terms: Terms): Filter {
  return words
    .flatMap((word) => splitTerms(word, terms))
    .map((text) => termFilter(text, terms))
    .reduce(both, {});
}

/**
 * The filter of what is to be changed. No words at all would mean everything, and come from an empty variable of a shell.
 * @throws UsageFailure
 */
export function selectionOf(words: readonly string[], terms: Terms): Filter {
  if (words.every((word) => word.trim() === '')) {
    throw new UsageFailure('Name a key or what to search for; process:* stands for all');
  }
  return filterOf(words, terms);
}

function splitTerms(word: string, { named, variable }: Terms): readonly string[] {
  const starts = [
    ...Object.keys(named).map((name) => `${name}:`),
    ...(variable === undefined ? [] : ['var\\.']),
  ];
  return word
    .split(new RegExp(`\\s+(?=(?:${starts.join('|')}))`))
    .map((text) => text.trim())
    .filter((text) => text !== '');
}

function termFilter(text: string, { named, variable, ofNumber, ofWord }: Terms): Filter {
  const [, variableName, variableValue = ''] = /^var\.([^=]+)=([^]*)$/.exec(text) ?? [];
  if (variable !== undefined && variableName !== undefined) return variable(variableName, variableValue);
  const [, name = isInt64(text) ? ofNumber : ofWord, value = text] = /^(\w+):([^]*)$/.exec(text) ?? [];
  const term = Object.hasOwn(named, name) ? named[name] : undefined;
  if (term === undefined) {
    const known = [
      ...Object.keys(named).map((each) => `${each}:`),
      ...(variable === undefined ? [] : ['var.NAME=']),
    ];
    throw new UsageFailure(`Unknown search term "${text}"; there are: ${known.join(' ')}`);
  }
  const plain = unquoted(value.trim());
  if (plain === '')
    throw new UsageFailure(`The search term "${name}:" needs a value, such as ${name}:${term.value}`);
  return term.filter(plain, name);
}

function unquoted(value: string): string {
  return /^"([^]*)"$/.exec(value)?.[1] ?? value;
}

/** Conditions of the same field hold together if they do not say different things. @throws UsageFailure */
export function both(left: Filter, right: Filter): Filter {
  const merged: Record<string, unknown> = { ...left };
  for (const [field, condition] of Object.entries(right)) {
    merged[field] = Object.hasOwn(merged, field)
      ? bothConditions(field, merged[field], condition)
      : condition;
  }
  return merged;
}

function bothConditions(field: string, left: unknown, right: unknown): unknown {
  if (left === right) return left;
  if (Array.isArray(left) && Array.isArray(right) && field !== '$or')
    return [...(left as unknown[]), ...(right as unknown[])];
  if (
    isComparison(left) &&
    isComparison(right) &&
    !Object.keys(left).some((name) => Object.hasOwn(right, name))
  ) {
    return { ...left, ...right };
  }
  throw new UsageFailure(
    `The search asks for two values of ${field} at once. If either will do, separate them by a comma.`,
  );
}

function isComparison(condition: unknown): condition is object {
  return typeof condition === 'object' && condition !== null && !Array.isArray(condition);
}

/** The parts of a help text that say what can be searched for. */
export function searchHelp({ named, variable, ofNumber, ofWord }: Terms): string {
  const lines: (readonly [term: string, meaning: string])[] = Object.entries(named).map(
    ([name, { value, meaning }]) => [`${name}:${value}`, meaning],
  );
  if (variable !== undefined) lines.push(['var.NAME=VALUE', 'value of a variable of the whole instance']);
  const width = Math.max(...lines.map(([term]) => term.length));
  return [
    'Search terms, which must all match; a comma between values means "or":',
    ...lines.map(([term, meaning]) => `  ${term.padEnd(width)}  ${meaning}`),
    `A number alone means ${ofNumber}:NUMBER, another word alone ${ofWord}:WORD.`,
  ].join('\n');
}
