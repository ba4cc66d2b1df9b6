/**
 * The variables of all scopes. A variable is either an entity of its own, or a member of its scope's document (ADR 380).
 * Invariants:
 *  1. No variable is both: writing or removing a member hides it in its document.
 *  2. A stored document has a member that is not hidden.
 */
import type { Key } from '@grevy/protocol';
import { entityCodec } from './entity-codec.js';
import type { Table } from './table/table.js';
import type { TableSet } from './table/table-set.js';
import { UniqueIndex } from './table/unique-index.js';
import { type VariableDocument, variableDocumentCodec } from './variable-document.js';
import { valueLengthOf, variable, type Variable } from './variable.js';

const NO_VARIABLES: readonly Variable[] = [];

export class Variables {
  readonly #byName = new UniqueIndex<Variable>((each) => each);
  /** The variables that are no members of a document, such as imported ones and lists that are written item by item. */
  readonly singles: Table<Variable>;
  /** The documents by the key of their scope. */
  readonly #documents: Table<VariableDocument>;

  constructor(tables: TableSet) {
    this.singles = tables.table('variables', entityCodec(variable, valueLengthOf), [this.#byName]);
    this.#documents = tables.table('variable-documents', variableDocumentCodec);
  }

  /** The number of variables in all scopes. Counting them reads every document. */
  get size(): number {
    return this.#documents.entries().reduce((sum, [, { size }]) => sum + size, this.singles.size);
  }

  find(scopeKey: Key, name: string): Variable | undefined {
    return this.singles.find(this.#byName.find(scopeKey, name)) ?? this.#documents.get(scopeKey)?.find(name);
  }

  hasAnyIn(scopeKey: Key): boolean {
    return this.#byName.hasAny(scopeKey) || this.#documents.has(scopeKey);
  }

  /** The variables of a scope, by ascending key. */
  allIn(scopeKey: Key): readonly Variable[] {
    const members = this.#documents.get(scopeKey)?.variables();
    if (!this.#byName.hasAny(scopeKey)) return members ?? NO_VARIABLES;
    const singles = this.#byName.keysOf(scopeKey).map((key) => this.singles.getOrThrow(key));
    return members === undefined ? singles : members.concat(singles).sort((a, b) => a.key - b.key);
  }

  /** Yields the variables of all scopes with their keys, in no particular order. */
  *entries(): Generator<readonly [number, Variable], void, undefined> {
    for (const [, document] of this.#documents.entries())
      for (const member of document.variables()) yield [member.key, member];
    yield* this.singles.entries();
  }

  /** Adds the first variables of a scope. */
  putDocument(document: VariableDocument): void {
    this.#documents.put(document.scopeKey, document);
  }

  put(written: Variable): void {
    this.#hideMember(written);
    this.singles.put(written.key, written);
  }

  delete(removed: Pick<Variable, 'key' | 'scopeKey'>): void {
    if (!this.#hideMember(removed)) this.singles.delete(removed.key);
  }

  deleteAllIn(scopeKey: Key): void {
    this.#documents.delete(scopeKey);
    if (this.#byName.hasAny(scopeKey))
      for (const key of this.#byName.keysOf(scopeKey)) this.singles.delete(key);
  }

  /** Returns whether the variable was a member of its scope's document. */
  #hideMember({ key, scopeKey }: Pick<Variable, 'key' | 'scopeKey'>): boolean {
    const document = this.#documents.get(scopeKey);
    if (document?.has(key) !== true) return false;
    if (document.size === 1) this.#documents.delete(scopeKey);
    else this.#documents.put(scopeKey, document.without(key));
    return true;
  }
}
