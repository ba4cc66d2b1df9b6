/** Reads the variables that were chosen for a history export, for a group of process instances at a time. */
import type { Variable } from '@grevy/api';
import { documentEntries, type JsonDocument } from '@grevy/protocol';
import { HIDDEN, variablesOfPath } from '@grevy/read-model';
import type { HistoryReader } from './history-reader.js';
import { isIn } from '../conditions.js';

/**
 * The ways to read a dotted name such as `customer.city`: as a variable of that whole name, or as the field `city` of the
 * variable `customer`. The longest variable name comes first.
 */
export type VariablePath = ReturnType<typeof variablesOfPath>;

export function variablePathOf(name: string): VariablePath {
  return variablesOfPath(name).toReversed();
}

export function namesOnPaths(paths: readonly VariablePath[]): readonly string[] {
  return [...new Set(paths.flat().map(({ name }) => name))];
}

export class ChosenVariables {
  readonly #reader: HistoryReader;
  /** The variables, keyed by the instance key and the variable name with a space between them. */
  readonly #variables = new Map<string, Variable>();
  /**
   * The last long variable value that was loaded in full. It is cached because the next column or row of the export often needs
   * it again.
   */
  #whole: { readonly variableKey: string; readonly value: string | undefined } | undefined;

  private constructor(reader: HistoryReader) {
    this.#reader = reader;
  }

  static async read(
    reader: HistoryReader,
    processInstanceKeys: readonly string[],
    names: readonly string[],
  ): Promise<ChosenVariables> {
    const chosen = new ChosenVariables(reader);
    if (names.length === 0) return chosen;
    const conditions = [isIn('unindexedName', names), isIn('scopeKey', processInstanceKeys)];
    for await (const page of reader.partsOf('variables', processInstanceKeys, conditions)) {
      for (const each of page) chosen.#variables.set(`${each.processInstanceKey} ${each.name}`, each);
    }
    return chosen;
  }

  /** The whole value as JSON text. Undefined if the instance has no such variable or field. */
  async valueAt(processInstanceKey: string, path: VariablePath): Promise<string | undefined> {
    for (const { name, fields } of path) {
      const variable = this.#variables.get(`${processInstanceKey} ${name}`);
      if (variable === undefined) continue;
      const value = variable.isTruncated ? await this.#wholeValueOf(variable) : variable.value;
      return fields.reduce(fieldOf, value);
    }
    return undefined;
  }

  async #wholeValueOf({ variableKey }: Variable): Promise<string | undefined> {
    if (this.#whole?.variableKey !== variableKey)
      this.#whole = { variableKey, value: (await this.#reader.wholeVariable(variableKey))?.value };
    return this.#whole.value;
  }
}

function fieldOf(json: string | undefined, field: string): string | undefined {
  // A field of a masked value is exported as masked too, so that the export does not reveal whether the field exists.
  if (json === HIDDEN) return json;
  if (json?.startsWith('{') !== true) return undefined;
  return documentEntries(json as JsonDocument).findLast(([name]) => name === field)?.[1];
}
