/** Finds the cells of a column that are valid FEEL, but do not mean what they seem to say. */
import { textOf } from '@grevy/feel';
import type { XmlElement } from '@grevy/xml';
import { literalOf } from '../literals.js';
import {
  commonestType,
  constantOf,
  constantsOf,
  operandsOf,
  typeOf,
  type Cell,
  type Column,
  type TableProblem,
} from './table.js';

/**
 * The declared column types that the check relies on. `string` is not among them, because modelers give it to each new column by
 * default, so it says nothing about the author's intent.
 */
const DECLARED_TYPES: ReadonlyMap<string | undefined, string> = new Map([
  ['boolean', 'boolean'],
  ...['number', 'integer', 'long', 'double'].map((name) => [name, 'number'] as const),
]);

/** Matches a word that lacks its quotes. FEEL reads `gold` as a variable, and `on-hold` as a subtraction. */
const WORD = /^\p{L}[\p{L}\p{N}_]*(?:[-/][\p{L}\p{N}_]+)*$/u;
const CAMEL_CASE = /^\p{Ll}+\p{Lu}/u;

/** Whether a name in a cell stands for a variable, as far as the models show. */
export type IsVariable = (name: string, cell: XmlElement) => boolean;

export function* cellProblems(column: Column, isVariable: IsVariable): Generator<TableProblem> {
  const cells = [...column.cells.values()];
  const constants = cells.flatMap(constantsOf);
  const listed = column.allowed?.isNegated === false ? column.allowed.nodes.map(literalOf) : [];
  const options = new Set<unknown>(listed.every((each) => typeof each === 'string') ? listed : []);
  const strings = new Set([...options, ...constants]);
  const type = DECLARED_TYPES.get(column.typeRef) ?? (options.size > 0 ? 'string' : commonestType(constants));
  const unquotedIn = (cell: Cell): readonly string[] =>
    wordsOf(cell).filter(
      (word) =>
        (strings.has(word) || !CAMEL_CASE.test(word)) &&
        !word.split(/[-/]/).some((name) => isVariable(name, cell.xml)),
    );
  const expected =
    type ?? column.typeRef ?? (new Set(cells.flatMap(unquotedIn)).size > 1 ? 'string' : undefined);
  const isDeclared = DECLARED_TYPES.has(column.typeRef);
  for (const [number, cell] of column.cells) {
    const mismatch = column.typeRef === 'Any' ? undefined : wrongType(cell, type, isDeclared);
    const unlisted = unlistedValue(cell, options);
    const problem =
      missingQuotes(unquotedIn(cell)[0], expected) ?? misreadSyntax(cell) ?? mismatch ?? unlisted;
    if (problem === undefined) continue;
    const message = `Rule ${number}, column '${column.name}': ${problem}`;
    const isProven =
      problem === unlisted ? cell.xml.localName === 'outputEntry' : isDeclared && problem === mismatch;
    yield isProven ? [cell.xml, message, 'proven'] : [cell.xml, message];
  }
}

/**
 * Returns those comma-separated entries of a decision table cell that are a single unquoted word, such as `gold` in `gold,
 * "silver"`.
 */
export function wordsOf({ text, nodes, isNegated }: Cell): readonly string[] {
  if (nodes.every(({ kind }) => kind !== 'variable' && kind !== 'arithmetic')) return [];
  const list = isNegated ? text.slice(text.indexOf('(') + 1, -1) : text;
  const parts = list
    .replace(/"[^"]*"/g, '""')
    .split(',')
    .map((part) => part.trim());
  return parts.length === nodes.length
    ? parts.filter((part) => WORD.test(part) && !/^(?:true|false|null)$/i.test(part))
    : [];
}

function missingQuotes(word: string | undefined, type: string | undefined): string | undefined {
  if (word === undefined) return undefined;
  if (type === 'boolean' && /^(?:yes|no)$/i.test(word))
    return `FEEL reads ${word} as a variable. Write true or false.`;
  if (type !== 'string') return undefined;
  return `${word} has no quotes, so FEEL reads it as a variable, which no model writes. Did you mean the string "${word}"?`;
}

function misreadSyntax(cell: Cell): string | undefined {
  const { text, nodes, xml } = cell;
  const [, date] = /^[^"]*?\b(\d{4}-\d\d-\d\d)\b/.exec(text) ?? [];
  if (date !== undefined) return `FEEL reads ${date} as a subtraction. Did you mean date("${date}")?`;
  if (!text.includes('null') && operandsOf(cell).some((node) => constantOf(node) === null))
    return `'${text}' has a date, time or duration that is not valid in ISO 8601, which gives null.`;
  if (xml.localName === 'outputEntry') return undefined;
  const [, low, high] = /^([\d.]+)\s*-\s*([\d.]+)$/.exec(text) ?? [];
  if (Number(low) < Number(high))
    return `FEEL reads ${text} as a subtraction. Did you mean the range [${low}..${high}]?`;
  if (/^(?:[<>]=?\s*[1-9]\d*,\d{3}|[1-9]\d{0,2},0\d\d)\b|^[<>]=?\s*\d+,\d+$/.test(text))
    return `the comma in '${text}' separates two tests. Write a number with a decimal point and without thousands separators.`;
  const [, from, to] = /^>=?\s*([-\d.]+)\s*,\s*<=?\s*([-\d.]+)$/.exec(text) ?? [];
  if (Number(from) < Number(to))
    return `a comma means 'or', so '${text}' matches every number. Did you mean a range such as [${from}..${to}]?`;
  const joinsValues = nodes.some(
    (node) =>
      (node.kind === 'or' || node.kind === 'and') &&
      node.operands.some((operand) => ['string', 'number'].includes(typeof literalOf(operand))),
  );
  return joinsValues
    ? `'and' and 'or' join conditions, but '${text}' has values. Separate alternatives with commas.`
    : undefined;
}

/**
 * Returns a message if a cell has a constant whose type differs from its column's type. An output column without a declared type
 * may mix types, such as 5 and "none". In such a column, only a quoted number or boolean is reported.
 */
function wrongType(cell: Cell, type: string | undefined, isDeclared: boolean): string | undefined {
  const value = constantsOf(cell).find((each) => typeOf(each) !== type);
  if (value === undefined) return undefined;
  const mismatch = `${textOf(value)} is a ${typeOf(value)}, but the column has the type ${type}`;
  if (cell.xml.localName === 'inputEntry') return `${mismatch}, so this test can never match.`;
  return isDeclared || /^"(?:-?[\d.]+|true|false)"$/.test(cell.text) ? `${mismatch}.` : undefined;
}

function unlistedValue({ nodes }: Cell, options: ReadonlySet<unknown>): string | undefined {
  if (options.size === 0) return undefined;
  const value = nodes.map(constantOf).find((each) => typeof each === 'string' && !options.has(each));
  return value === undefined ? undefined : `${textOf(value)} is not among the allowed values of the column.`;
}
