/** The terms that search business values: `var.customer.city=Berlin`, `var.total>100`, and a value on its own. */
import { canonicalJson } from '@grevy/protocol/canonical-json';
import { OPERATORS, valuesOf } from './conditions.js';
import { SearchError } from './search-error.js';
import type { Filter, Operator } from './terms.js';

/** A value as it was typed. */
type Operand =
  /** In quotes, or an object or a list: it means exactly this JSON text. */
  | { readonly kind: 'json'; readonly json: string }
  | { readonly kind: 'pattern'; readonly pattern: string }
  /** Shells remove quotes, so each text may be meant as a string or as the number or boolean that it spells. */
  | { readonly kind: 'texts'; readonly texts: readonly string[] };

/** Syntax of other search languages, which would otherwise be searched for as text and find nothing. */
const UNSUPPORTED: readonly (readonly [RegExp, string])[] = [
  [
    /(?:^|\s)(?:AND|OR|NOT|&&|\|\|)\s|\s(?:AND|OR|NOT|&&|\|\|)$/,
    'AND, OR and NOT are not supported: all terms must match, and a comma between values means "or"',
  ],
  [/^[-!(]\w+[:.=]/, 'Terms cannot be negated or grouped, but a variable can be compared with !='],
  [/^~|^\/.*[\^$*+[\\].*\/$/, 'Regular expressions are not supported: use * and ? as wildcards'],
  [/^-?[\d.]*\d\.\.-?\d/, 'Ranges are not supported: write two terms, such as var.total>=10 var.total<=20'],
  [/^[<>=](?!.*>$)/, 'A comparison needs a variable and one of = != < <= > >=, such as var.total>100'],
];

/** `find:` and `anywhere:`. @throws SearchError */
export function anyValueFilter(value: string, isDeep: boolean): Filter {
  if (/^(?:AND|OR|NOT|&&|\|\|)$/.test(value)) rejectUnsupported(`${value} `);
  return { values: [{ ...(isDeep && { isDeep }), value: equality(operandOf(value), value) }] };
}

/** `var.NAME` with its operator and value. @throws SearchError */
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
  const path = name.replaceAll('[]', '');
  const inPath = (condition: object): Filter => ({ values: [{ path, value: condition }] });
  if (operator !== '=' && operator !== '!=') {
    return inPath({ [OPERATORS[operator] ?? '$eq']: boundOf(operand, value) });
  }
  if (operator === '!=' && operand.kind === 'pattern') {
    throw new SearchError(`!= cannot be combined with wildcards, but got "${value}"`);
  }
  // The published filter compares JSON text, in which a pattern cannot match both numbers and strings.
  const isNumberPattern = operand.kind === 'pattern' && /^(?=.*\d)[\d.*?-]+$/.test(operand.pattern);
  if (/\.|\[]/.test(name) || isNumberPattern) {
    return inPath(operator === '=' ? equality(operand, value) : { $notIn: textsOf(operand, value) });
  }
  return { variables: [{ name, value: jsonCondition(operand, operator) }] };
}

function operandOf(value: string): Operand {
  const json = jsonOf(value);
  if (json !== undefined && /^["[{]/.test(json)) return { kind: 'json', json };
  rejectUnsupported(value);
  if (!/[*?]/.test(value)) return { kind: 'texts', texts: [...new Set([value, ...valuesOf(value)])] };
  if (value.includes(',')) {
    throw new SearchError(`A pattern cannot be one of several values, but got "${value}"`);
  }
  return { kind: 'pattern', pattern: value };
}

function rejectUnsupported(value: string): void {
  const [, reason] = UNSUPPORTED.find(([syntax]) => syntax.test(value)) ?? [];
  if (reason === undefined) return;
  throw new SearchError(`${reason}. To search for the text ${value.trim()}, put it in double quotes.`);
}

function jsonOf(text: string): string | undefined {
  const json = canonicalJson(text);
  return json.kind === 'value' && text.slice(json.end).trim() === '' ? json.text : undefined;
}

/** For the filter `values`, whose operands are plain text. */
function equality(operand: Operand, typed: string): object {
  return operand.kind === 'pattern' ? { $like: operand.pattern } : { $in: textsOf(operand, typed) };
}

function textsOf(operand: Operand, typed: string): readonly string[] {
  if (operand.kind === 'texts') return operand.texts;
  if (operand.kind === 'json' && operand.json.startsWith('"')) return [String(JSON.parse(operand.json))];
  throw new SearchError(`Expected a string, a number or a boolean here, but got ${typed}`);
}

function boundOf(operand: Operand, typed: string): string {
  const [text = '', other] = textsOf(operand, typed);
  if (text !== '' && other === undefined) return text;
  throw new SearchError(`< and > need one value, such as 1200.50 or 2026-12-24, but got "${typed}"`);
}

/** For the filter `variables`, whose operands are JSON text. */
function jsonCondition(operand: Operand, operator: '=' | '!='): string | object {
  if (operand.kind === 'pattern') {
    if (operand.pattern === '*') return { $exists: true };
    // Without the closing quote, a prefix is found in the index alone.
    return { $like: JSON.stringify(operand.pattern).replaceAll('\\', '\\\\').replace(/\*"$/, '*') };
  }
  const spellings =
    operand.kind === 'json'
      ? [operand.json]
      : operand.texts.flatMap((text) => [jsonOf(text) ?? [], JSON.stringify(text)].flat());
  if (operator === '!=') return { $notIn: spellings };
  const [only = '', second] = spellings;
  return second === undefined ? only : { $in: spellings };
}

/** The text as a value of a term: in quotes if it would otherwise be read as syntax. */
export function literalValue(text: string): string {
  return /^[\p{L}\p{N}_][\p{L}\p{N}_@+-]*(?:\.[\p{L}\p{N}_@+-]+)*$/u.test(text) ? text : JSON.stringify(text);
}
