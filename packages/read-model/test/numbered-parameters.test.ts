import { expect, it } from 'vitest';
import { withPlainParameters } from '../src/storage/numbered-parameters.js';
import { connect } from '../src/storage/sqlite.js';

const SQL = `SELECT ?2 AS a, ?1 AS b, ? AS c, '?1 ''?''' AS d, ?2 AS e`;

it('leaves no numbered parameter for SQLite, since some versions of Node.js do not bind them', () => {
  expect(withPlainParameters(SQL)?.sql).toBe(`SELECT ? AS a, ? AS b, ? AS c, '?1 ''?''' AS d, ? AS e`);
});

it('binds numbered and plain parameters as SQLite counts them', () => {
  const row = connect(':memory:', false).prepare(SQL).get('one', 'two', 'three');
  expect({ ...row }).toEqual({ a: 'two', b: 'one', c: 'three', d: "?1 '?'", e: 'two' });
});
