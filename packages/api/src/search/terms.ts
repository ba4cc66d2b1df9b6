/** The syntax of a search line: how its text is split into terms, and how terms are written as text again. */
import { isInt64, keyInText, looksLikeKey, valuesOf } from './conditions.js';

/** A filter of `/v2`: conditions by field. */
export type Filter = Readonly<Record<string, unknown>>;

export type Operator = '=' | '!=' | '<' | '<=' | '>' | '>=';

/**
 * A term as it was typed, such as `state:active`. A term about a variable has the name `var.NAME`, and its value keeps its
 * quotes.
 */
export interface Term {
  readonly name: string;
  readonly value: string;
  /** The operator of a variable term, or undefined if none was typed. */
  readonly operator?: Operator;
  /** The typed text, if it is a comparison such as `state=active`, which could also mean a variable of that name. */
  readonly comparison?: string;
}

export interface TermDefinition {
  /** The placeholder for the term's value in the help text, such as `ID`. */
  readonly value: string;
  readonly meaning: string;
  /** Whether the term's value may contain spaces, and so extends to the next term. */
  readonly isText?: true;
  /**
   * Whether the term's name often occurs with a colon in error messages, like `at` in `failed at: line 3`. While the user is
   * typing the text of another term, `at:x` then begins a new term, but `at: x` does not.
   */
  readonly isCommonWord?: true;
  /**
   * Set if process variables often have the same name as this search term. `NAME=VALUE` then compares the variable, and the term
   * must be written as `NAME:VALUE`.
   */
  readonly isCommonVariable?: true;
  /**
   * Set if a search with this term may miss some matches. Such a term can filter a list, but cannot select the instances for a
   * batch operation.
   */
  readonly isOnlyForLists?: true;
  /**
   * Converts the term's value into a filter.
   * @throws SearchError if the value is invalid
   */
  readonly filter: (value: string, term: string) => Filter;
}

/** The terms by which one kind of resource is searched. */
export interface Terms {
  readonly named: Readonly<Record<string, TermDefinition>>;
  /** Builds the filter for `var.NAME=VALUE`. It is absent if the resource has no variables. */
  readonly variable?: (name: string, operator: Operator | undefined, value: string) => Filter;
  /**
   * The search term to use when the user types a number or a list of keys without a `name:` prefix. If plain words search for
   * business values (`ofWord` is `FIND`), this term is used only for numbers that look like keys.
   */
  readonly ofNumber: string;
  /**
   * The name of the search term that applies to a word without a `name:` prefix, unless the word is a number or a list of keys.
   */
  readonly ofWord: string;
}

export const VARIABLE_PREFIX = 'var.';

/** The name of the search term that applies if the user types just a business value, such as an order number. */
export const FIND = 'find';

/** The terms whose values keep their quotes, like the values of variables, because `*` and `,` are literal within quotes. */
const VALUE_TERMS: readonly string[] = [FIND, 'anywhere', 'contains'];

/** A quoted value with the name before it, or else anything up to the next space. */
const WORD = /(?:\w+:|[^\s"=<>]+(?:=|[<>]=?))?"(?:[^"\\]|\\.)*"(?!\S)|\S+/g;

const COMPARISON = /^([^=<>]+?)\s*(!=|[<>]=?|=)\s*([^]*)$/;

/** Matches a comparison without a prefix, such as `total>100`, which can only refer to a variable or a term. */
const SHORT_COMPARISON = /^[\p{L}_][\p{L}\p{N}_.[\]]*\s*(?:!=|[<>=])/u;

/** The terms of a line, including those with unknown names or wrong values. */
export function termsOf(line: string, terms: Terms): readonly Term[] {
  const key = keyInText(line);
  if (key !== undefined) return [termOf(key, terms)];
  const texts: string[] = [];
  let end = 0;
  for (const { 0: word, index } of line.matchAll(WORD)) {
    const previous = texts.at(-1);
    if (previous === undefined || !continues(previous, word, terms)) texts.push(word);
    else texts[texts.length - 1] = previous + line.slice(end, index) + word;
    end = index + word.length;
  }
  return texts.map((text) => termOf(text, terms));
}

export function definitionOf(name: string, { named }: Terms): TermDefinition | undefined {
  return Object.hasOwn(named, name) ? named[name] : undefined;
}

/** Whether the word belongs to the value of the term before it. */
function continues(previous: string, word: string, terms: Terms): boolean {
  if (terms.variable !== undefined && word.startsWith(VARIABLE_PREFIX)) return false;
  const before = termOf(previous, terms);
  const isValue = before.name.startsWith(VARIABLE_PREFIX) || VALUE_TERMS.includes(before.name);
  const isInText = isValue || definitionOf(before.name, terms)?.isText === true;
  const [, name = '', value] = /^(\w+):([^]*)$/.exec(word) ?? [];
  const definition = definitionOf(name, terms);
  if (definition !== undefined) return isInText && definition.isCommonWord === true && value === '';
  // The `>` at the end of `tenant:<default>` is not an operator, so no value has to follow it.
  const isOpen = (/[:,<>=]$/.test(previous) && before.value !== '<default>') || word.startsWith(',');
  if (isOpen || !isValue) return isOpen || isInText;
  if (before.name.startsWith(VARIABLE_PREFIX) && before.operator === undefined) return true;
  // A value may contain spaces, so the next word normally continues it. It does not if the value is a closed quotation, or if the
  // word looks like a new search term.
  const isClosed = /^"[^]*"$/.test(before.value);
  const isStructure = /^[[{]/.test(before.value);
  return (
    isStructure ||
    !(isClosed || /^[a-zA-Z]+:/.test(word) || SHORT_COMPARISON.test(word) || looksLikeKey(word))
  );
}

function termOf(text: string, terms: Terms): Term {
  const { variable, ofNumber, ofWord } = terms;
  const [hasPrefix, compares] = [text.startsWith(VARIABLE_PREFIX), SHORT_COMPARISON.test(text)];
  // If the searched resource has no variables, `var.id=1` is still parsed as a comparison. It is then reported as an unknown
  // term, instead of being searched for as an ID.
  if (variable === undefined ? hasPrefix && compares : hasPrefix || compares)
    return comparisonOf(text, terms);
  // If one value in a list looks like a numeric key, the whole list is treated as keys. A mistyped key in the list then gives an
  // error instead of a text search.
  const isNumber = valuesOf(text).some(looksLikeKey) || (ofWord !== FIND && isInt64(text));
  const [, name = isNumber ? ofNumber : ofWord, value = text] = /^([a-zA-Z]\w*):([^]*)$/.exec(text) ?? [];
  return namedTerm(name, value.trim());
}

function namedTerm(name: string, value: string): Term {
  return { name, value: VALUE_TERMS.includes(name) ? value : (/^"([^]*)"$/.exec(value)?.[1] ?? value) };
}

function comparisonOf(text: string, terms: Terms): Term {
  const [, name = text, operator, value = ''] = COMPARISON.exec(text) ?? [];
  const definition = definitionOf(name, terms);
  if (definition !== undefined && definition.isCommonVariable !== true) {
    return { ...namedTerm(name, operator === '=' ? value : `${operator ?? ''}${value}`), comparison: text };
  }
  return {
    name: name.startsWith(VARIABLE_PREFIX) ? name : VARIABLE_PREFIX + name,
    value,
    ...(operator !== undefined && { operator: operator as Operator }),
  };
}

/** Formats the terms as a search line. */
export function lineOf(terms: readonly Term[]): string {
  return terms
    .map(({ name, operator = '', value }) => {
      if (name.startsWith(VARIABLE_PREFIX)) return `${name}${operator}${value}`;
      return /\s/.test(value) && !VALUE_TERMS.includes(name) ? `${name}:"${value}"` : `${name}:${value}`;
    })
    .join(' ');
}
