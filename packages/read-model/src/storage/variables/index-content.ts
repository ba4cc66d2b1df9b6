/** Lists the index of the members' values in a form that does not depend on where its blocks and pages end. */
import type { ValuePageRow } from '../../entities/variables/row.js';
import type { Database } from '../sqlite.js';
import { BlockEntries, LINE_BREAK, parseEntry } from './page-entries.js';
import { UNINDEXED_DOCUMENTS } from './relations.js';
import { membersOf, type StoredMembers } from './stored-document.js';

/**
 * Returns one line for each entry in the pages, and for each entry that the next block would get. Replicas end their blocks
 * whenever they write, so their pages may differ although these lines are equal.
 */
export function indexContent(database: Database): readonly string[] {
  const linesOf = (block: number, isNumeric: number, name: number, entries: readonly string[]) =>
    entries
      .map(parseEntry)
      .map(
        ({ beginning, distance, index }) => `${block - distance + index} ${name} ${isNumeric} ${beginning}`,
      );
  const indexed = database
    .prepare<ValuePageRow>('SELECT * FROM valuePages')
    .all()
    .flatMap(({ block, isNumeric, name, entries }) =>
      linesOf(block, isNumeric, name, entries.split(LINE_BREAK)),
    );
  const unindexed = database
    .prepare<StoredMembers>(`SELECT d.* FROM ${UNINDEXED_DOCUMENTS}`)
    .all()
    .flatMap((row) => {
      const collected = new BlockEntries(row.key);
      collected.add(membersOf(row));
      return [...collected.sorted()].flatMap(({ isNumeric, name, entries }) =>
        linesOf(row.key, isNumeric, name, entries),
      );
    });
  return [...indexed, ...unindexed].sort();
}
