/** The outputs of one matched rule, by column. The hit policies choose among these outputs. */
import { contextOf, same, quotedText, type FeelValue } from '@grevy/feel';
import type { EvaluatedOutput } from '../evaluation/audit.js';

export interface OutputColumn {
  readonly id: string;
  /** The column's name. It may be empty only if the table has a single output column. */
  readonly name: string;
  readonly label: string;
  /** The column's `outputValues`, in order of priority. */
  readonly priorities: readonly string[];
}

/** Zeebe prints a map of up to this many entries as `Map(…)`, and a larger one as `HashMap(…)`. */
const SMALL_MAP_SIZE = 4;

export class RuleOutput {
  /** The value of each column for which the rule has one, by column name. */
  readonly values: ReadonlyMap<string, FeelValue>;

  constructor(
    private readonly columns: readonly OutputColumn[],
    private readonly columnValues: readonly FeelValue[],
  ) {
    const values = new Map<string, FeelValue>();
    for (const [index, { name }] of columns.entries()) {
      const value = columnValues[index];
      if (value !== undefined) values.set(name, value);
    }
    this.values = values;
  }

  /** Returns the rule's contribution to the result: a single value as it is, or several values as a context. */
  result(): FeelValue {
    return this.values.size <= 1 ? this.singleValue() : contextOf(this.values);
  }

  /** The value of the first column. */
  singleValue(): FeelValue {
    const [first = null] = this.values.values();
    return first;
  }

  equals(other: RuleOutput): boolean {
    if (this.values.size !== other.values.size) return false;
    for (const [name, value] of this.values) {
      const otherValue = other.values.get(name);
      if (otherValue === undefined || !same(value, otherValue)) return false;
    }
    return true;
  }

  audit(): readonly EvaluatedOutput[] {
    const outputs: EvaluatedOutput[] = [];
    for (const [index, { id, name, label }] of this.columns.entries()) {
      const value = this.columnValues[index];
      if (value === undefined) break;
      outputs.push({ id, name: label === '' ? name : label, label, columnName: name, value });
    }
    return outputs;
  }

  /** Formats the outputs for a failure message, in the way that Zeebe prints a map. */
  toString(): string {
    const entries = [...this.values].map(
      ([name, value]) => `${name === '' ? 'null' : name} -> ${quotedText(value)}`,
    );
    return `${this.values.size > SMALL_MAP_SIZE ? 'HashMap' : 'Map'}(${entries.join(', ')})`;
  }
}

/**
 * Returns the result of each matched rule. If the first rule has at most one output, every result is a single value. Otherwise
 * every result is a context.
 */
export function results(outputs: readonly RuleOutput[]): readonly FeelValue[] {
  const isSingle = (outputs[0]?.values.size ?? 0) <= 1;
  return outputs.map((output) => (isSingle ? output.singleValue() : contextOf(output.values)));
}

/** Formats the outputs of several rules for a failure message. */
export function listed(outputs: readonly RuleOutput[]): string {
  return `List(${outputs.join(', ')})`;
}
