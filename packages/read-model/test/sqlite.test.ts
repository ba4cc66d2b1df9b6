import { expect, it, vi } from 'vitest';
import { connect } from '../src/storage/sqlite.js';

const SQL = `SELECT ?2 AS a, ?1 AS b, ? AS c, '?1 ''?''' AS d, ?2 AS e`;

it('binds numbered and plain parameters as SQLite counts them, and ignores further arguments', () => {
  const row = connect(':memory:', false).prepare(SQL).get('one', 'two', 'three', 'four');
  expect({ ...row }).toEqual({ a: 'two', b: 'one', c: 'three', d: "?1 '?'", e: 'two' });
});

it('refuses a Node.js that was built with a SQLite which can corrupt the file', () => {
  using _ = vi.spyOn(process, 'versions', 'get').mockReturnValue({ ...process.versions, sqlite: '3.9.10' });
  expect(() => connect(':memory:', false)).toThrow(
    'needs SQLite 3.53.0 or newer, and this Node.js has 3.9.10',
  );
});
