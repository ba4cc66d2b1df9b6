/** A map whose keys are tuples of column values. It avoids building a string for each key, which would take most of the time. */
import type { SqlValue } from './sqlite.js';

/** A node of the map, which contains all keys that begin with the same columns. */
interface Branch<Value> {
  value: Value | undefined;
  branches: Map<SqlValue, Branch<Value>> | undefined;
  /**
   * These two fields cache the last lookup in `branches`. Most keys begin like the previous key, and a `Map` is slow to look up
   * large numbers.
   */
  lastColumn: SqlValue;
  lastBranch: Branch<Value> | undefined;
}

export class TupleMap<Key extends readonly SqlValue[], Value extends object | number> {
  #root = newBranch<Value>();
  #values: Value[] = [];

  /** The values in the order in which they were added. */
  get values(): readonly Value[] {
    return this.#values;
  }

  get(key: Key): Value | undefined {
    let branch: Branch<Value> | undefined = this.#root;
    for (let index = 0; branch !== undefined && index < key.length; index++) {
      branch = branchBelow(branch, key[index] ?? null);
    }
    return branch?.value;
  }

  /**
   * Adds a value.
   * @param key a key that is not in the map yet
   */
  add(key: Key, value: Value): void {
    let branch = this.#root;
    for (const column of key) {
      const branches = (branch.branches ??= new Map<SqlValue, Branch<Value>>());
      let next = branches.get(column);
      if (next === undefined) branches.set(column, (next = newBranch()));
      branch = next;
    }
    branch.value = value;
    this.#values.push(value);
  }

  clear(): void {
    this.#root = newBranch();
    this.#values = [];
  }
}

function branchBelow<Value>(branch: Branch<Value>, column: SqlValue): Branch<Value> | undefined {
  if (branch.lastBranch === undefined || branch.lastColumn !== column) {
    branch.lastColumn = column;
    branch.lastBranch = branch.branches?.get(column);
  }
  return branch.lastBranch;
}

function newBranch<Value>(): Branch<Value> {
  return { value: undefined, branches: undefined, lastColumn: null, lastBranch: undefined };
}
