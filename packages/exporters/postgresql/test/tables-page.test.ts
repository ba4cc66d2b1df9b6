// The manual's page on the tables says what the schema says. UPDATE_DOCUMENTS=true writes it anew.
import { readFileSync, writeFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { HISTORY_TABLES, SCHEMA_VERSION, STATUS_TABLES, type Table } from '../src/schema/index.js';

const PAGE = new URL('../../../../docs/reference/history-tables.md', import.meta.url);
const BEGIN = '<!-- tables: generated from packages/exporters/postgresql/src/schema -->\n';
const END = '<!-- end of tables -->';

function sectionOf([name, { comment, columns, primaryKey }]: [string, Table]): string[] {
  const rows = Object.entries(columns).map(([column, { type, isRequired, comment: meaning }]) => {
    const remark = primaryKey.includes(column) ? ', primary key' : isRequired ? ', not null' : '';
    return `| \`${column}\` | \`${type}\`${remark} | ${meaning} |`;
  });
  return [`### \`${name}\``, '', comment, '', '| Column | Type | Meaning |', '|---|---|---|', ...rows, ''];
}

it('has a current docs/reference/history-tables.md', () => {
  const page = readFileSync(PAGE, 'utf8');
  const lines = [
    ...['', '## History', '', ...Object.entries(HISTORY_TABLES).flatMap(sectionOf)],
    ...['## The export itself', '', ...Object.entries(STATUS_TABLES).flatMap(sectionOf), END],
  ];
  const current = page.split(BEGIN)[0] + BEGIN + lines.join('\n') + page.split(END)[1];
  if (process.env['UPDATE_DOCUMENTS'] === 'true') writeFileSync(PAGE, current);
  expect(readFileSync(PAGE, 'utf8')).toBe(current);
  expect(current).toContain(`This is version ${SCHEMA_VERSION} of the schema`);
});
