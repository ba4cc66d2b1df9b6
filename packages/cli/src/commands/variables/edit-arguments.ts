/** Parses `--set`, `--unset` and `--expect`, which edit variables by path, and converts their values from text to JSON types. */
import { shellWord } from '@grevy/api/shell-word';
import { MAX_VARIABLE_EDITS } from '@grevy/protocol';
import { formatCorrectionReason } from '@grevy/protocol/correction-words';
import { PLACEHOLDER } from '@grevy/protocol/masked-placeholder';
import {
  formatVariablePath,
  isWithin,
  parseVariablePath,
  splitAssignment,
  type VariablePath,
} from '@grevy/protocol/variable-path';
import { UsageFailure } from '../../terminal/failure.js';
import { intactArgument } from '../../terminal/intact-argument.js';
import { type StoredType, typeOfJson } from './stored-types.js';

export interface EditOptions {
  readonly set?: readonly string[];
  readonly unset?: readonly string[];
  readonly expect?: readonly string[];
  /** Whether `set` may create names that no model and no contract has. */
  readonly create?: boolean;
  readonly force?: boolean;
}

export interface Edit {
  readonly path: string;
  /** The new value as JSON text. If it is undefined, the edit removes the path. */
  readonly value: string | undefined;
  /** The expected current value as JSON text. */
  readonly expected: string | undefined;
}

interface Assignment {
  readonly option: '--set' | '--expect';
  readonly path: VariablePath;
  readonly text: string;
  /** Whether the text is read as JSON regardless of the field's type, because it follows `:=` or is in double quotes. */
  readonly isJson: boolean;
}

type TypesAt = (path: VariablePath) => Promise<ReadonlySet<StoredType>>;

export class EditArguments {
  readonly #sets: readonly Assignment[];
  readonly #unsets: readonly VariablePath[];
  readonly #expectations: readonly Assignment[];

  /**
   * Parses the edit options.
   * @throws UsageFailure if the edits are malformed, overlap, or are too many
   */
  constructor({ set = [], unset = [], expect = [] }: EditOptions) {
    if (set.length + unset.length + expect.length > MAX_VARIABLE_EDITS)
      throw new UsageFailure(`A command can have at most ${MAX_VARIABLE_EDITS} edits (MAX_VARIABLE_EDITS)`);
    this.#sets = set.map((argument) => assignmentOf('--set', argument));
    this.#unsets = unset.map((argument) => pathOf('--unset', argument));
    this.#expectations = expect.map((argument) => assignmentOf('--expect', argument));
    if (expect.length > 0 && this.paths.length === 0)
      throw new UsageFailure('--expect needs --set or --unset');
    const expected = this.#expectations.map(({ path }) => formatVariablePath(path));
    const repeated = expected.find((path, index) => expected.indexOf(path) < index);
    if (repeated !== undefined)
      throw new UsageFailure(`'${repeated}' is expected twice. Expect each value once`);
    rejectOverlaps(this.paths);
  }

  get setPaths(): readonly VariablePath[] {
    return this.#sets.map(({ path }) => path);
  }

  /** The paths that are set or removed. */
  get paths(): readonly VariablePath[] {
    return [...this.setPaths, ...this.#unsets];
  }

  /** Whether an edit removes a list item by index. Repeating such an edit would remove the next item too. */
  get removesItems(): boolean {
    return this.#unsets.some((path) => typeof path.at(-1) === 'number');
  }

  /**
   * Returns the edits, with each value from the command line converted to the type that the variable currently has.
   * @throws UsageFailure if a value does not fit that type or is ambiguous, or if `--expect` names a masked value that the
   * command does not also change
   */
  async typed(typesAt: TypesAt): Promise<readonly Edit[]> {
    const valuesOf = async (assignments: readonly Assignment[]) => {
      const values = new Map<string, string>();
      for (const each of assignments)
        values.set(
          formatVariablePath(each.path),
          each.isJson ? each.text : jsonFor(each, await typesAt(each.path)),
        );
      return values;
    };
    // An object or a list may have masked parts, because the server compares the rest of it.
    for (const { path, text } of this.#expectations.filter(
      (each) => !each.isJson || !/^[[{]/.test(each.text),
    ))
      if (!this.#isEdited(path) && (text.includes(PLACEHOLDER) || (await typesAt(path)).has('masked'))) {
        const reason = { kind: 'UNEXPECTED_VALUE', path: formatVariablePath(path), isMasked: true } as const;
        throw new UsageFailure(formatCorrectionReason(reason));
      }
    const values = await valuesOf(this.#sets);
    const expected = await valuesOf(this.#expectations);
    const edited = this.paths.map(formatVariablePath);
    // An `--expect` on a path that is not edited only checks the value. So does an edit whose new value is the expected one.
    const checks = [...expected].filter(([path]) => !edited.includes(path));
    return [
      ...edited.map((path) => ({ path, value: values.get(path), expected: expected.get(path) })),
      ...checks.map(([path, value]) => ({ path, value, expected: value })),
    ];
  }

  #isEdited(path: VariablePath): boolean {
    return this.paths.some((edited) => edited.length === path.length && isWithin(path, edited));
  }
}

/** Builds the `edits` member of a request body as JSON text, so that numbers keep every digit. */
export function editsMember(edits: readonly Edit[], scopeKey?: string): string {
  const items = edits.map(({ path, value, expected }) => {
    const members = [
      `"path":${JSON.stringify(path)}`,
      value === undefined ? '"unset":true' : `"value":${value}`,
    ];
    if (expected !== undefined) members.push(`"expected":${expected}`);
    if (scopeKey !== undefined) members.push(`"scopeKey":"${scopeKey}"`);
    return `{${members.join(',')}}`;
  });
  return `"edits":[${items.join(',')}]`;
}

function assignmentOf(option: Assignment['option'], argument: string): Assignment {
  const [left, text] = splitAssignment(intactArgument(argument, option)) ?? [];
  if (left === undefined || text === undefined)
    throw new UsageFailure(`${option} needs PATH=VALUE, such as customer.iban=DE02, but got "${argument}"`);
  const hasColon = left.endsWith(':');
  const path = pathOf(option, hasColon ? left.slice(0, -1) : left);
  const type = typeOfJson(text);
  if (hasColon && type === undefined)
    throw new UsageFailure(
      `${option} needs JSON after :=, but got ${text}. Write ${asString({ option, path, text })}`,
    );
  return { option, path, text, isJson: hasColon || type === 'string' };
}

function pathOf(option: string, text: string): VariablePath {
  const parsed = parseVariablePath(text);
  if (!parsed.ok) throw new UsageFailure(`${option}: ${parsed.message}`);
  return parsed.path;
}

function rejectOverlaps(paths: readonly VariablePath[]): void {
  for (const [index, path] of paths.entries()) {
    const other = paths.slice(0, index).find((each) => isWithin(path, each) || isWithin(each, path));
    if (other !== undefined)
      throw new UsageFailure(
        `'${formatVariablePath(other)}' and '${formatVariablePath(path)}' overlap. Change each value once`,
      );
  }
}

/** The syntax of a value of each type, for error messages. The advice on how to write a string is always appended. */
const OWN_SYNTAX: Readonly<Partial<Record<StoredType, string>>> = {
  boolean: 'true or false',
  number: 'a number such as 1234.5',
  list: 'a JSON list such as ["a","b"]',
  object: 'a JSON object such as {"name":"a"}',
};

/**
 * Converts the text to JSON of the field's current type. For a new or null field, the text is read as JSON if possible, or else
 * as a string.
 */
function jsonFor(assignment: Assignment, stored: ReadonlySet<StoredType>): string {
  const { option, path, text } = assignment;
  const name = formatVariablePath(path);
  const type = typeOfJson(text);
  const [only] = stored.size === 1 ? stored : [];
  const unclear = (problem: string): UsageFailure => {
    const asJson =
      type === undefined ? '' : `, or ${option} ${shellWord(`${name}:=${text}`)} for ${withArticle(type)}`;
    const own = [...stored].flatMap((each) => OWN_SYNTAX[each] ?? []).map((syntax) => `${syntax}, or `);
    return new UsageFailure(
      `Nothing was changed. ${problem}. Write ${own.join('')}${asString(assignment)}${asJson}`,
    );
  };
  if (type === undefined) {
    const other = [...stored].find((each) => each !== 'string' && each !== 'masked');
    if (other !== undefined) throw unclear(`'${name}' is ${withArticle(other)}, and "${text}" is not`);
    if (only !== 'string' && /^\s*[{["]/.test(text)) throw unclear(`The value of '${name}' is invalid JSON`);
    return JSON.stringify(text);
  }
  if (only === 'string' && type === 'number') return JSON.stringify(text);
  const isCleared = type === 'null' && !stored.has('string') && !stored.has('masked');
  if (stored.size === 0 || only === type || isCleared) return text;
  if (only === undefined) throw unclear(`The variables with the path '${name}' differ in their types`);
  throw unclear(
    only === 'masked'
      ? `'${name}' is masked, so its type is unknown`
      : `'${name}' is ${withArticle(only)}, but the value reads as ${withArticle(type)}`,
  );
}

function asString({ option, path, text }: Omit<Assignment, 'isJson'>): string {
  return `${option} ${shellWord(`${formatVariablePath(path)}=${JSON.stringify(text)}`)} for a string`;
}

export function withArticle(type: string): string {
  return type === 'null' ? type : `${type === 'object' ? 'an' : 'a'} ${type}`;
}
