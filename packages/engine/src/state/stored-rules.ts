/** The newest version of the installation's rules (ADR 340). Only partition 1 has any, and the engine never interprets them. */
import { type RulesValue, VALUE_TYPES } from '@grevy/protocol';
import { entityCodec } from './entity-codec.js';
import type { StringTable } from './table/string-table.js';
import type { TableSet } from './table/table-set.js';

const ROW = 'installation';
const NONE = VALUE_TYPES.RULES.value.create({});

export class StoredRules {
  readonly #table: StringTable<RulesValue>;

  constructor(tables: TableSet) {
    this.#table = tables.stringTable('rules', entityCodec(VALUE_TYPES.RULES.value));
  }

  get value(): RulesValue {
    return this.#table.get(ROW) ?? NONE;
  }

  replace(value: RulesValue): void {
    this.#table.put(ROW, value);
  }
}
