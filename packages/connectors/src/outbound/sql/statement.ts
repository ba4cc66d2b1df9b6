/** Turns the placeholders `?` and `:name` into PostgreSQL's parameters. No value ever becomes a part of the text. */
import type { JsonObject, JsonValue } from '@grevy/client';
import { ConnectorInputError } from '../../errors.js';
import { type Input, invalidInput } from '../../input.js';
import { isJsonList, isJsonObject, jsonText, plainText } from '../../json.js';
import { MAX_SQL_PARAMETERS } from '../../limits.js';

type Variables = JsonObject | readonly JsonValue[] | undefined;

/** The driver writes a list as an array. */
type Parameter = string | null | readonly Parameter[];

/** What has to be recognized as a whole, by the lexical rules of PostgreSQL. The rest is skipped. */
const TOKEN = new RegExp(
  [
    /--[^\n\r]*/,
    /\/\*/,
    /[eE]'(?:[^'\\]+|\\[^]|'')*'?/,
    /'[^']*'?/,
    /"[^"]*"?/,
    /\$(?:[a-zA-Z_\x80-\uffff][\w\x80-\uffff]*)?\$/,
    /\$\d+/,
    /[a-zA-Z_\x80-\uffff][\w$\x80-\uffff]*/,
    /::|\?\??/,
    // After a name or a number, the colon is that of a slice, as in `tags[1:n]`.
    /(?<![\w\])]):[a-zA-Z_\x80-\uffff][\w\x80-\uffff]*/,
  ]
    .map(({ source }) => source)
    .join('|'),
  'g',
);

export const readVariables: Input<Variables> = (value, path) => {
  if (value === null || value === '') return undefined;
  if (typeof value === 'object') return value;
  throw invalidInput(path, 'a list for ?, or a context for :name', value);
};

export class Statement {
  /** The text around the parameters. */
  readonly #pieces: string[] = [];
  readonly #values: JsonValue[] = [];
  readonly #types: (string | undefined)[];

  /** @throws ConnectorInputError if the placeholders and the variables do not match */
  constructor(query: string, variables: Variables) {
    const words = new Set<string>();
    let piece = '';
    let end = 0;
    for (const [token, start] of tokensOf(query)) {
      piece += query.slice(end, start);
      end = start + token.length;
      const value = this.#valueFor(token, variables);
      if (value === undefined) {
        // JDBC writes the operator `?` of JSON as `??`.
        piece += token === '??' ? '?' : token;
        if (/^\w+$/.test(token) && (words.size > 0 || /^copy$/i.test(token))) words.add(token.toUpperCase());
      } else {
        this.#pieces.push(piece);
        this.#values.push(value);
        piece = '';
      }
    }
    this.#pieces.push(piece + query.slice(end));
    this.#types = this.#values.map(typeOf);
    this.#checkCount(variables);
    if (words.has('STDIN') || words.has('STDOUT'))
      throw new ConnectorInputError('COPY with STDIN or STDOUT is not supported. Use INSERT or SELECT.');
  }

  get text(): string {
    const parameters = this.#types.map((type, index) =>
      type === undefined ? ` $${index + 1} ` : `($${index + 1}::${type})`,
    );
    return this.#pieces.map((piece, index) => piece + (parameters[index] ?? '')).join('');
  }

  get parameters(): Parameter[] {
    return this.#values.map(parameterOf);
  }

  /**
   * For a parameter whose type does not follow from its place, as in `? IS NULL`.
   * @param position from 1
   * @returns false if that parameter has a type already
   */
  declareAsText(position: number): boolean {
    const value = this.#values[position - 1];
    if (value === undefined || this.#types[position - 1] !== undefined) return false;
    this.#types[position - 1] = isJsonList(parameterOf(value)) ? 'text[]' : 'text';
    return true;
  }

  /** Undefined if the token is no placeholder. With a context, `?` is an operator; with a list, `:name` is a slice. */
  #valueFor(token: string, variables: Variables): JsonValue | undefined {
    if (/^\$\d/.test(token) && variables !== undefined && Object.keys(variables).length > 0)
      throw new ConnectorInputError(`The query has the parameter ${token}. Write ? or :name instead.`);
    if (token === '?' && isJsonList(variables)) return variables[this.#values.length] ?? null;
    if (!/^:[^:]/.test(token) || !isJsonObject(variables)) return undefined;
    const name = token.slice(1);
    if (Object.hasOwn(variables, name)) return variables[name] ?? null;
    throw new ConnectorInputError(
      `The query has the parameter ${token}, which 'data.variables' does not have.`,
    );
  }

  #checkCount(variables: Variables): void {
    const count = this.#values.length;
    if (isJsonList(variables) && variables.length !== count) {
      throw new ConnectorInputError(
        `Expected 'data.variables' to have one item for each ? of the query, which has ${count}, but it has ${variables.length}.`,
      );
    }
    if (count > MAX_SQL_PARAMETERS)
      throw new ConnectorInputError(
        `The query has more than ${MAX_SQL_PARAMETERS} parameters (MAX_SQL_PARAMETERS).`,
      );
  }
}

/** Block comments and dollar-quoted strings are left out. */
function* tokensOf(query: string): Generator<readonly [token: string, start: number]> {
  const pattern = new RegExp(TOKEN);
  for (let match = pattern.exec(query); match !== null; match = pattern.exec(query)) {
    const [token] = match;
    if (token === '/*') pattern.lastIndex = endOfComment(query, pattern.lastIndex);
    else if (token.startsWith('$') && token.endsWith('$')) {
      const closing = query.indexOf(token, pattern.lastIndex);
      pattern.lastIndex = closing < 0 ? query.length : closing + token.length;
    } else yield [token, match.index];
  }
}

/** Comments nest. */
function endOfComment(query: string, start: number): number {
  const delimiter = /\/\*|\*\//g;
  delimiter.lastIndex = start;
  for (let depth = 1; depth > 0;) {
    const match = delimiter.exec(query);
    if (match === null) return query.length;
    depth += match[0] === '/*' ? 1 : -1;
  }
  return delimiter.lastIndex;
}

/** Numbers and booleans have a type, as with JDBC. The server infers that of all others, so a string can be a date or a UUID. */
function typeOf(value: JsonValue): string | undefined {
  if (typeof value === 'boolean') return 'boolean';
  if (typeof value !== 'number' && typeof value !== 'bigint') return undefined;
  if (typeof value === 'number' && !Number.isInteger(value)) return 'numeric';
  const integer = BigInt(value);
  if (BigInt.asIntN(32, integer) === integer) return 'integer';
  return BigInt.asIntN(64, integer) === integer ? 'bigint' : 'numeric';
}

/** A context is JSON, and so is a list that has one. */
function parameterOf(value: JsonValue): Parameter {
  if (value === null) return null;
  if (!isJsonList(value)) return plainText(value);
  return hasContext(value) ? jsonText(value) : value.map(parameterOf);
}

function hasContext(value: JsonValue): boolean {
  return isJsonList(value) ? value.some(hasContext) : isJsonObject(value);
}
