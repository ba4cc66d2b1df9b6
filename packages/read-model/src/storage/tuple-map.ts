/** Values by the columns of a key, found without putting a text together: that would take most of the time. */
import type { SqlValue } from './sqlite.js';

/** What is below the columns that were given so far. */
interface Branch<Value> {
  value: Value | undefined;
  branches: Map<SqlValue, Branch<Value>> | undefined;
}

export class TupleMap<Key extends readonly SqlValue[], Value extends object | number> {
  #root = newBranch<Value>();
  #values: Value[] = [];

  /** In the order in which they were added. */
  get values(): readonly Value[] {
    return this.#values;
  }

  get(key: Key): Value | undefined {
    let branch: Branch<Value> | undefined = this.#root;
    for (const column of key) branch = branch?.branches?.get(column);
    return branch?.value;
  }

  /** @param key one that has no value */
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

function newBranch<Value>(): Branch<Value> {
  return { value: undefined, branches: undefined };
}
