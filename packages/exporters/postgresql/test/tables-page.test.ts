// The manual's page on the tables says what the schema says. UPDATE_DOCUMENTS=true writes it anew.
import { readFileSync, writeFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { HISTORY_TABLES, SCHEMA_VERSION, STATUS_TABLES, type Table } from '../src/schema/index.js';

const PAGE = new URL('../../../../docs/reference/history-tables.md', import.meta.url);
const BEGIN = '<!-- tables: generated from packages/exporters/postgresql/src/schema -->\n';
const END = '<!-- end of tables -->';
const HEAD = '| Column | Type | Meaning |\n|---|---|---|';
/** The introduction of the page says these once. */
const REPEATED_REMARKS =
  / Null (if that was before the kept history|if one of them is null|while it (runs|is active|is open))\./;

/** Maps the row that describes each column to its name. */
function rowsOf({ columns, primaryKey }: Table): Map<string, string> {
  return new Map(
    Object.entries(columns).map(([column, { type, isRequired, comment }]) => {
      const remark = primaryKey.includes(column) ? ', primary key' : isRequired ? '' : ', nullable';
      return [`| \`${column}\` | \`${type}\`${remark} | ${comment.replace(REPEATED_REMARKS, '')} |`, column];
    }),
  );
}

const ALL_ROWS = Object.values(HISTORY_TABLES).flatMap((table) => [...rowsOf(table).keys()]);
// A duration names other columns in each table, so it has no common description.
const COMMON_ROWS = new Set(
  ALL_ROWS.filter(
    (row) => !row.startsWith('| `duration`') && ALL_ROWS.indexOf(row) !== ALL_ROWS.lastIndexOf(row),
  ),
);

function sectionOf([name, table]: [string, Table]): string[] {
  const rows = [...rowsOf(table)];
  const common = rows.filter(([row]) => COMMON_ROWS.has(row)).map(([, column]) => `\`${column}\``);
  const own = rows.map(([row]) => row).filter((row) => !COMMON_ROWS.has(row) && !row.includes('| Internal:'));
  const note = common.length === 0 ? '' : ` [Common columns](#common-columns): ${common.join(', ')}.`;
  return [`### \`${name}\``, '', table.comment + note, '', HEAD, ...own, ''];
}

it('has a current docs/reference/history-tables.md', () => {
  const page = readFileSync(PAGE, 'utf8');
  const lines = [
    ...['', '## Common columns', '', HEAD, ...COMMON_ROWS],
    ...['', '## History', '', ...Object.entries(HISTORY_TABLES).flatMap(sectionOf)],
    ...['## The export itself', '', ...Object.entries(STATUS_TABLES).flatMap(sectionOf), END],
  ];
  const current = page.split(BEGIN)[0] + BEGIN + lines.join('\n') + page.split(END)[1];
  if (process.env['UPDATE_DOCUMENTS'] === 'true') writeFileSync(PAGE, current);
  expect(readFileSync(PAGE, 'utf8')).toBe(current);
  expect(current).toContain(`This is version ${SCHEMA_VERSION} of the schema`);
});
