// The tables of the ready roles in the manual are made from the roles themselves.
import { readFileSync, writeFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { READY_ROLE_IDS, READY_ROLES, type RoleRow } from '../src/identity/index.js';

const PAGE = new URL('../../../docs/reference/ready-roles.md', import.meta.url);
const GENERATED = /(?<=<!-- generated: begin -->\n)[^]*(?=<!-- generated: end -->)/;

const RESOURCES = {
  process: 'Each chosen process',
  decision: 'Each chosen decision',
  message: 'Each chosen message name',
  all: '`*` †',
};

/** Rows that differ only in their resource become one. */
function formatRows(rows: readonly RoleRow[]): ReadonlySet<string> {
  return new Set(
    rows.map(({ resourceType, permissions, purpose }) => {
      const resources = rows
        .filter(
          (row) =>
            row.resourceType === resourceType &&
            row.purpose === purpose &&
            row.permissions.join() === permissions.join(),
        )
        .map(({ when, resource }) => (when === 'always' ? `\`${resource}\`` : RESOURCES[when]));
      const names = permissions.map((name) => `\`${name}\``).join(', ');
      return `| \`${resourceType}\` | ${resources.join(', ')} | ${names} | ${purpose} |`;
    }),
  );
}

it('has the current tables in docs/reference/ready-roles.md (UPDATE_DOCUMENTS=true writes them)', () => {
  const tables = READY_ROLE_IDS.map((id) => READY_ROLES[id]).flatMap(({ name, summary, rows }) => [
    `\n## ${name}\n\n${summary}\n`,
    '| Resource type | Resource | Permissions | Purpose |\n|---|---|---|---|',
    ...formatRows(rows),
  ]);
  const expected = `${tables.join('\n')}\n\n`;
  const read = () => readFileSync(PAGE, 'utf8');
  if (process.env['UPDATE_DOCUMENTS'] === 'true')
    writeFileSync(
      PAGE,
      read().replace(GENERATED, () => expected),
    );
  expect(GENERATED.exec(read())?.[0]).toBe(expected);
});
