// The compiler takes the row types on trust. This compares each of them with the columns of its table.
import { readdirSync, readFileSync } from 'node:fs';
import { afterAll, expect, it } from 'vitest';
import { TABLE_RULES } from '../src/entities/table-rules.js';
import { openDatabase } from '../src/storage/open-database.js';

const SOURCE = new URL('../src/', import.meta.url);
const TYPES = { INTEGER: 'number', TEXT: 'string', BLOB: 'Uint8Array', '': 'number | string' };

const database = openDatabase(':memory:');
afterAll(() => database.close());

/** The properties of each interface in the files of rows, with their types. */
const interfaces = new Map(
  readdirSync(SOURCE, { recursive: true, encoding: 'utf8' })
    .filter((file) => /(\/row|shared-rows|storage\/states)\.ts$/.test(file))
    .flatMap((file) => [
      ...readFileSync(new URL(file, SOURCE), 'utf8').matchAll(/^export interface (\w+) \{(.*?)^\}/gms),
    ])
    .map(([, name, body]) => [
      name,
      [...body.matchAll(/^ {2}(?:readonly )?(\w+): (.+);$/gm)].map(([, property, type]) => [property, type]),
    ]),
);
const rowTypes = new Map(
  [...interfaces].flatMap(([name, tables]) => (name.endsWith('Tables') ? tables : [])),
);

it.each(Object.keys(TABLE_RULES))('has the columns of %s in its row type', (table) => {
  const columns = database
    .prepare('SELECT name, type, "notnull" OR pk AS isRequired FROM pragma_table_info(?)')
    .all(table);
  const declared = rowTypes
    .get(table)
    .split(' & ')
    .flatMap((name) => interfaces.get(name));

  expect(Object.fromEntries(declared)).toEqual(
    Object.fromEntries(
      columns.map(({ name, type, isRequired }) => [name, TYPES[type] + (isRequired ? '' : ' | null')]),
    ),
  );
});
