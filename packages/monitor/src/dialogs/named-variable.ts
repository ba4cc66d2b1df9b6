/** Finds the variable that the message of an incident names, so that "Fix and retry" can begin with it. */
import { linesOf } from '@grevy/api/error-messages';
import { valueAt } from '../forms/schema.js';

interface KnownVariable {
  readonly name: string;
  /** JSON text; empty if it is masked. */
  readonly value: string;
}

interface IncidentText {
  readonly errorType: string;
  readonly errorMessage: string;
}

export interface NamedVariable {
  readonly name: string;
  /** The rest of a path: `total` of `order.total`. */
  readonly fields: readonly string[];
}

interface Mention extends NamedVariable {
  readonly index: number;
  readonly isQuoted: boolean;
}

const NAME = String.raw`[\p{L}_][\p{L}\p{N}_]*`;

/** How FEEL says that a variable is missing, and how workers usually do. */
const MISSING = [
  /variable found (?:with|for) name '([^']+)'/giu,
  new RegExp(String.raw`missing (?:required )?variable:? ['"\x60]?(${NAME})`, 'giu'),
  new RegExp(
    String.raw`variable ['"\x60]?(${NAME})['"\x60]? (?:is |was )?(?:missing|not found|not set|undefined)`,
    'giu',
  ),
];

/** Where a message of the engine quotes an expression. Its other words, such as "result" and "value", name no variable. */
const QUOTED_EXPRESSION =
  /(?:expression|correlation key for|output collection) '([^]*?)'(?=[:.]| to be| because|$)/g;

/** Strings, names of functions and keys of contexts, which are no variables. */
const NO_VARIABLES = new RegExp(String.raw`"(?:[^"\\]|\\.)*"|${NAME}(?=\s*[(:])`, 'gu');

/** The message of a job that has failed without one. */
const NO_MESSAGE = 'No more retries left.';

/** These incidents come from an expression of the element, even if their message does not quote it. */
const OF_EXPRESSIONS = ['CONDITION_ERROR', 'EXTRACT_VALUE_ERROR', 'IO_MAPPING_ERROR'];

/** In prose, shorter names are more likely to be words, such as "a" or "is". */
const MIN_LENGTH_IN_PROSE = 3;

/** The variables that the message calls missing, whether or not they have been set since. */
export function missingVariablesIn(errorMessage: string): readonly string[] {
  const names = MISSING.flatMap((pattern) =>
    [...errorMessage.matchAll(pattern)].map(([, name = '']) => name),
  );
  return [...new Set(names)];
}

/** @param expressions the FEEL expressions of the element in the model */
export function variableNamedBy(
  { errorType, errorMessage }: IncidentText,
  variables: readonly KnownVariable[],
  expressions: readonly string[],
): NamedVariable | undefined {
  const [missing] = missingVariablesIn(errorMessage);
  if (missing !== undefined) return { name: missing, fields: [] };
  if (errorType.endsWith('_NO_RETRIES')) return inProse(errorMessage, variables);
  if (errorType === 'UNHANDLED_ERROR_EVENT')
    return inProse(/ with message '([^]*)', but it was not caught/.exec(errorMessage)?.[1] ?? '', variables);
  const quoted = [...errorMessage.matchAll(QUOTED_EXPRESSION)].map(([, expression = '']) => expression);
  const searched = quoted.length === 0 && OF_EXPRESSIONS.includes(errorType) ? expressions : quoted;
  const mentions = mentionsIn(searched.join('\n').replace(NO_VARIABLES, ' '), variables, 'u');
  return mentions.find((mention) => isBlamed(mention, errorMessage, variables)) ?? mentions[0];
}

/** A name in quotes or with a path comes before a plain word, and a word in another letter case comes last. */
function inProse(message: string, variables: readonly KnownVariable[]): NamedVariable | undefined {
  if (message === NO_MESSAGE) return undefined;
  const text = linesOf(message)
    .flatMap(({ text: line, isFrame }) => (isFrame ? [] : [line]))
    .join('\n');
  const exact = mentionsIn(text, variables, 'u');
  return (
    exact.find(({ isQuoted, fields }) => isQuoted || fields.length > 0) ??
    [...exact, ...mentionsIn(text, variables, 'iu')].find(({ name }) => name.length >= MIN_LENGTH_IN_PROSE)
  );
}

/** Whole words that are no field of a path, in their order. Of two names at one place, the longer comes first. */
function mentionsIn(text: string, variables: readonly KnownVariable[], flags: string): readonly Mention[] {
  return variables
    .flatMap(({ name }) => {
      const escaped = name.replace(/[\\^$.*+?()[\]{}|/]/g, '\\$&');
      const word = String.raw`(?<![\p{L}\p{N}_]|[\p{L}\p{N}_\]]\.)${escaped}(?![\p{L}\p{N}_])((?:\[\d+\]|\.${NAME})*)`;
      return [...text.matchAll(new RegExp(word, `g${flags}`))].map(({ 1: path = '', index }) => ({
        name,
        fields: path
          .replace(/\[\d+\]/g, '')
          .split('.')
          .slice(1),
        index,
        isQuoted: /['"`‘“]/.test(text[index - 1] ?? ''),
      }));
    })
    .sort((one, other) => one.index - other.index || other.name.length - one.name.length);
}

/** Whether a warning of FEEL quotes this value or this field, as in `Can't compare '"high"' with '10'`. */
function isBlamed({ name, fields }: Mention, message: string, variables: readonly KnownVariable[]): boolean {
  const [, warnings = ''] = message.split('The evaluation reported the following warnings:');
  const json = variables.find((variable) => variable.name === name)?.value ?? '';
  if (warnings === '' || json === '') return false;
  const value = valueAt(JSON.parse(json), fields);
  return value === undefined
    ? fields.some((field) => warnings.includes(`'${field}'`))
    : typeof value !== 'number' && warnings.includes(`'${JSON.stringify(value)}'`);
}

/**
 * Where the value of the last field stands in the JSON text, if that value is no object or list. The range of a string leaves out
 * its quotes, so that typing over it gives a string again.
 */
export function rangeOfField(json: string, fields: readonly string[]): readonly [number, number] | undefined {
  const start = fields.length === 0 ? 0 : startOfField(json, fields);
  if (start === undefined) return undefined;
  const [scalar] = /^(?:"(?:[^"\\]|\\.)*"|[\w.+-]+)/.exec(json.slice(start)) ?? [];
  if (scalar === undefined) return undefined;
  const quote = scalar.startsWith('"') ? 1 : 0;
  return [start + quote, start + scalar.length - quote];
}

/** A path has no indexes, so in a list the first item with the field counts. */
function startOfField(json: string, fields: readonly string[]): number | undefined {
  const wanted = fields.map((field) => `${JSON.stringify(field)}:`).join('');
  const keys: string[] = [];
  for (const { 0: token, index } of json.matchAll(/"[^"\\]*(?:\\.[^"\\]*)*"(?::\s*)?|[{}]/g)) {
    if (token === '{') keys.push('');
    else if (token === '}') keys.pop();
    else if (!token.endsWith('"')) keys.splice(-1, 1, token.trimEnd());
    if (keys.join('') === wanted) return index + token.length;
  }
  return undefined;
}
