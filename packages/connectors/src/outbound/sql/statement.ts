/** Turns the placeholders `?` and `:name` into PostgreSQL's parameters. No value ever becomes a part of the text. */
import type { JsonObject, JsonValue } from '@grevy/client';
import { ConnectorInputError } from '../../errors.js';
import { type Input, invalidInput } from '../../input.js';
import { isJsonList, isJsonObject } from '../../json.js';
import { MAX_SQL_PARAMETERS } from '../../limits.js';
import {
  hasOffset,
  type Parameter,
  parameterOf,
  type ParameterType,
  type Placeholder,
} from './parameter-values.js';

export interface BoundStatement {
  readonly text: string;
  readonly values: Parameter[];
}

type Variables = JsonObject | readonly JsonValue[] | undefined;

/** Matches the tokens that must be recognized as a whole, by PostgreSQL's lexical rules. All other text is skipped. */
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
    /::|\?\??|[()]/,
    // A colon after a name or a number belongs to an array slice, as in `tags[1:n]`, and is not a placeholder.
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
  readonly #placeholders: Placeholder[] = [];
  readonly #casts: (string | undefined)[];

  /**
   * Parses a query, and matches its placeholders with the variables.
   * @throws ConnectorInputError if the placeholders and the variables do not match
   */
  constructor(query: string, variables: Variables) {
    const words = new Set<string>();
    // For each open parenthesis, whether it is the list of an IN.
    const inLists: boolean[] = [];
    let previous = '';
    let piece = '';
    let end = 0;
    for (const [token, start] of tokensOf(query)) {
      piece += query.slice(end, start);
      end = start + token.length;
      if (token === '(') inLists.push(/^in$/i.test(previous));
      else if (token === ')') inLists.pop();
      else if (previous === '(' && /^(select|with)$/i.test(token)) inLists.splice(-1, 1, false);
      previous = token;
      const value = this.#valueFor(token, variables);
      if (value === undefined) {
        // In JDBC syntax, `??` stands for PostgreSQL's JSON operator `?`.
        piece += token === '??' ? '?' : token;
        if (/^\w+$/.test(token) && (words.size > 0 || /^copy$/i.test(token))) words.add(token.toUpperCase());
      } else {
        this.#pieces.push(piece);
        this.#placeholders.push({
          label: token === '?' ? `number ${this.#placeholders.length + 1}` : token,
          value,
          isInList: inLists.at(-1) === true,
          isCast: /^\s*(::|as\s)/i.test(query.slice(end)),
        });
        piece = '';
      }
    }
    this.#pieces.push(piece + query.slice(end));
    this.#casts = this.#placeholders.map(({ value }) => typeOf(value));
    this.#checkCount(variables);
    if (words.has('STDIN') || words.has('STDOUT'))
      throw new ConnectorInputError('COPY with STDIN or STDOUT is not supported. Use INSERT or SELECT.');
  }

  get text(): string {
    const parameters = this.#casts.map((cast, index) =>
      cast === undefined ? ` $${index + 1} ` : `($${index + 1}::${cast})`,
    );
    return this.#pieces.map((piece, index) => piece + (parameters[index] ?? '')).join('');
  }

  get hasParameters(): boolean {
    return this.#placeholders.length > 0;
  }

  /**
   * Converts the variables to parameter values.
   * @param types the types of the parameters, as the database has described them
   * @throws ConnectorInputError if a value does not fit its type
   */
  bind(types: readonly ParameterType[]): BoundStatement {
    const values = this.#placeholders.map((placeholder, index) => {
      const type = types[index];
      if (type === undefined)
        throw new ConnectorInputError(
          `The statement cannot have the parameter ${placeholder.label} at its place.`,
        );
      if (type.name !== 'timestamp' || type.isArray || !hasOffset(placeholder.value))
        return parameterOf(placeholder, type);
      this.#casts[index] = "timestamptz AT TIME ZONE 'UTC'";
      return parameterOf(placeholder, { ...type, name: 'timestamptz' });
    });
    return { text: this.text, values };
  }

  /**
   * Declares a parameter's type from its value, for when the database cannot infer it, as in `? IS NULL`.
   * @param position the parameter's position, counting from 1
   * @returns false if the parameter already has a type
   */
  declareType(position: number): boolean {
    const value = this.#placeholders[position - 1]?.value;
    if (value === undefined || this.#casts[position - 1] !== undefined) return false;
    this.#casts[position - 1] = typeof value === 'object' && value !== null ? 'jsonb' : 'text';
    return true;
  }

  /**
   * Returns the value for an SQL placeholder, or undefined if the token is ordinary SQL. `?` is a placeholder only if the
   * variables are a list, and `:name` only if they are an object. PostgreSQL also uses these tokens as an operator and in array
   * slices.
   */
  #valueFor(token: string, variables: Variables): JsonValue | undefined {
    if (/^\$\d/.test(token) && variables !== undefined && Object.keys(variables).length > 0)
      throw new ConnectorInputError(`The query has the parameter ${token}. Write ? or :name instead.`);
    if (token === '?' && isJsonList(variables)) return variables[this.#placeholders.length] ?? null;
    if (!/^:[^:]/.test(token) || !isJsonObject(variables)) return undefined;
    const name = token.slice(1);
    if (Object.hasOwn(variables, name)) return variables[name] ?? null;
    throw new ConnectorInputError(
      `The query has the parameter ${token}, which 'data.variables' does not have.`,
    );
  }

  #checkCount(variables: Variables): void {
    const count = this.#placeholders.length;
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

/** Yields the tokens of a query, skipping block comments and dollar-quoted strings. */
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

/** Returns the end of a block comment. In PostgreSQL, block comments can be nested. */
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

/**
 * Returns the SQL type of a number or a boolean, as JDBC would. The server infers the type of other values, so a string can be a
 * date or a UUID.
 */
function typeOf(value: JsonValue): string | undefined {
  if (typeof value === 'boolean') return 'boolean';
  if (typeof value !== 'number' && typeof value !== 'bigint') return undefined;
  if (typeof value === 'number' && !Number.isInteger(value)) return 'numeric';
  const integer = BigInt(value);
  if (BigInt.asIntN(32, integer) === integer) return 'integer';
  return BigInt.asIntN(64, integer) === integer ? 'bigint' : 'numeric';
}
