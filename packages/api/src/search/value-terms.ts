/** The terms that search business values: `var.customer.city=Berlin`, `var.total>100`, and a value on its own. */
import { wholeJson } from '@grevy/protocol/canonical-json';
import { adviceOnBound } from '../bounds.js';
import { isDate, isTimeZone, writtenTimeOf } from '../written-time.js';
import { OPERATORS, valuesOf } from './conditions.js';
import { SearchError } from './search-error.js';
import type { Filter, Operator } from './terms.js';

/** A value as it was typed. */
type Operand =
  /** A quoted string, an object or a list, which matches exactly this JSON text. */
  | { readonly kind: 'json'; readonly json: string }
  | { readonly kind: 'pattern'; readonly pattern: string }
  /** Unquoted values. Shells remove quotes, so each may mean a string, or the number or boolean that it spells. */
  | { readonly kind: 'texts'; readonly texts: readonly string[] };

/** Syntax of other search languages, which would otherwise be searched for as text and find nothing. */
const UNSUPPORTED: readonly (readonly [RegExp, string])[] = [
  [
    /(?:^|\s)(?:AND|OR|NOT|&&|\|\|)\s|\s(?:AND|OR|NOT|&&|\|\|)$/,
    'AND, OR and NOT are not supported: all terms must match, and a comma between values means "or"',
  ],
  [/^[-!(][a-zA-Z_]\w*[:.=]/, 'Terms cannot be negated or grouped, but a variable can be compared with !='],
  [/^~|^\/.*[\^$*+[\\].*\/$/, 'Regular expressions are not supported: use * and ? as wildcards'],
  [/^-?[\d.]*\d\.\.-?\d/, 'Ranges are not supported: write two terms, such as var.total>=10 var.total<=20'],
  [/^-?[1-9]\d{0,2}(?:,\d{3})*,000(?:\.\d+)?$/, 'A comma means "or", so write a number without one'],
  [/^[<>=](?!.*>$)/, 'A comparison needs a variable and one of = != < <= > >=, such as var.total>100'],
];

/**
 * The syntax of other search languages that is rejected only after `!=`. Elsewhere it is searched for as plain text. After `!=`
 * that would be misleading, because the term would then match everything.
 */
const UNSUPPORTED_IN_NEGATION: readonly (readonly [RegExp, string])[] = [
  [/\s(?:and|or)$|^not\s|\|/i, 'All terms must match, and a comma separates the values that != excludes'],
  [/^[[{(]/, 'Brackets must be valid JSON, and a comma separates the values that != excludes'],
  [
    /^["'\p{Pi}\u201e]/u,
    'A string needs straight quotes at both ends, and one with a comma needs a term of its own',
  ],
  [/^(?:\+\d*\.\d+|-?\.\d+|[\u2212\u2013]\d[\d.]*)$/, 'A number is written like 1200.50 or -0.5'],
];

/**
 * Returns the filter for the terms `find:` and `anywhere:`.
 * @throws SearchError
 */
export function anyValueFilter(value: string, isDeep: boolean): Filter {
  if (/^(?:AND|OR|NOT|&&|\|\|)$/.test(value)) rejectUnsupported(`${value} `, UNSUPPORTED);
  return { values: [{ ...(isDeep && { isDeep }), value: equality(operandOf(value), value) }] };
}

/**
 * Converts the search term `var.NAME`, with its operator and value, to a filter.
 * @throws SearchError if the term is invalid
 */
export function variableFilter(name: string, operator: Operator | undefined, value: string): Filter {
  if (operator === undefined) {
    throw new SearchError(`var.${name} needs a comparison, such as var.${name}=VALUE or var.${name}=*`);
  }
  if (/\[[^\]]/.test(name)) {
    throw new SearchError('Positions in lists are not supported: var.items.sku=A matches any item of a list');
  }
  if (/[*?]/.test(name)) {
    throw new SearchError(`Names of variables have no wildcards: anywhere:${value} searches all variables`);
  }
  const operand = operandOf(value);
  const inPath = (condition: object, hasDate: boolean): Filter => ({
    values: [
      { path: name.replaceAll('[]', ''), ...(hasDate && { timeZone: localZone() }), value: condition },
    ],
  });
  if (operator !== '=' && operator !== '!=') {
    const bound = boundOf(operand, value);
    return inPath({ [OPERATORS[operator] ?? '$eq']: bound }, writtenTimeOf(bound) !== undefined);
  }
  const hasDate = operand.kind === 'texts' && operand.texts.some(isDate);
  const isPath = /\.|\[]/.test(name);
  if (operator === '!=') {
    checkNegated(operand, value);
    // Prefer the filter `values`, which also looks into lists. It cannot tell the string "1" from the number 1, so it is not used
    // if the type must match exactly.
    const isExact = operand.kind === 'json' && !isPlainString(operand.json);
    if (isPath || !isExact) return inPath({ $notIn: textsOf(operand, value) }, hasDate);
  }
  // The standard filter `variables` compares JSON text, where strings have quotes and numbers do not. A pattern such as `12*` has
  // to match both, so it uses the filter `values` instead.
  const isNumberPattern = operand.kind === 'pattern' && /^(?=.*\d)[\d.*?-]+$/.test(operand.pattern);
  if (isPath || isNumberPattern || hasDate) return inPath(equality(operand, value), hasDate);
  return { variables: [{ name, value: jsonCondition(operand, operator) }] };
}

/** Returns the local time zone, which applies to dates without an offset, as in the term `started:`. */
function localZone(): string {
  // An invalid `TZ` leaves the time zone undefined.
  const options: Partial<Intl.ResolvedDateTimeFormatOptions> = new Intl.DateTimeFormat().resolvedOptions();
  return options.timeZone !== undefined && isTimeZone(options.timeZone) ? options.timeZone : 'UTC';
}

function isPlainString(json: string): boolean {
  return json.startsWith('"') && !/^[^"[{]/.test(wholeJson(String(JSON.parse(json))) ?? '');
}

function operandOf(value: string): Operand {
  const json = wholeJson(value);
  if (json !== undefined && /^["[{]/.test(json)) return { kind: 'json', json };
  rejectUnsupported(value, UNSUPPORTED);
  if (!/[*?]/.test(value)) return { kind: 'texts', texts: [...new Set([value, ...valuesOf(value)])] };
  if (value.includes(',')) {
    throw new SearchError(`A pattern cannot be one of several values, but got "${value}"`);
  }
  return { kind: 'pattern', pattern: value };
}

function checkNegated(operand: Operand, typed: string): void {
  if (operand.kind === 'pattern') {
    throw new SearchError(`!= cannot be combined with wildcards, but got "${typed}"`);
  }
  if (operand.kind === 'json') return;
  for (const text of valuesOf(typed).filter((each) => wholeJson(each) === undefined))
    rejectUnsupported(text, UNSUPPORTED_IN_NEGATION);
}

function rejectUnsupported(value: string, syntaxes: typeof UNSUPPORTED): void {
  const [, reason] = syntaxes.find(([syntax]) => syntax.test(value)) ?? [];
  if (reason === undefined) return;
  throw new SearchError(`${reason}. To search for the text ${value.trim()}, put it in double quotes.`);
}

/** Returns an equality condition for the filter `values`, whose operands are plain text. */
function equality(operand: Operand, typed: string): object {
  return operand.kind === 'pattern' ? { $like: operand.pattern } : { $in: textsOf(operand, typed) };
}

function textsOf(operand: Operand, typed: string): readonly string[] {
  if (operand.kind === 'texts') return operand.texts.map(unquoted);
  if (operand.kind === 'json' && operand.json.startsWith('"')) return [unquoted(operand.json)];
  throw new SearchError(`Expected a string, a number or a boolean here, but got ${typed}`);
}

function unquoted(text: string): string {
  const json = wholeJson(text);
  return json?.startsWith('"') === true ? String(JSON.parse(json)) : text;
}

function boundOf(operand: Operand, typed: string): string {
  const [text = '', other] = textsOf(operand, typed);
  if (text === '' || other !== undefined) {
    throw new SearchError(`< and > need one value, such as 1200.50 or 2026-12-24, but got "${typed}"`);
  }
  const advice = adviceOnBound(text);
  if (advice !== undefined) throw new SearchError(advice);
  return text;
}

/** Returns a condition for the filter `variables`, whose operands are JSON text. */
function jsonCondition(operand: Operand, operator: '=' | '!='): string | object {
  if (operand.kind === 'pattern') {
    if (operand.pattern === '*') return { $exists: true };
    // Drop the closing quote after a trailing `*`, so that the index alone can answer the prefix search.
    return { $like: JSON.stringify(operand.pattern).replaceAll('\\', '\\\\').replace(/\*"$/, '*') };
  }
  const spellings =
    operand.kind === 'json'
      ? [operand.json]
      : operand.texts.flatMap((text) => [wholeJson(text) ?? [], JSON.stringify(text)].flat());
  if (operator === '!=') return { $notIn: spellings };
  const [only = '', second] = spellings;
  return second === undefined ? only : { $in: spellings };
}

/** The text as a value of a term: in quotes if it would otherwise be read as syntax. */
export function literalValue(text: string): string {
  return /^(?:-(?=\d))?[\p{L}\p{N}_][\p{L}\p{N}_@+-]*(?:\.[\p{L}\p{N}_@+-]+)*$/u.test(text)
    ? text
    : JSON.stringify(text);
}
