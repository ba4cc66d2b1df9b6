// The findings of a migration, grouped over instances and put into words (ADR 135).
import { expect, it } from 'vitest';
import { groupedByVariable } from '../src/grevy/migration.js';
import { withPermissionAdvice } from '../src/identity/permission-advice.js';
import { formatTokenConflict } from '../src/migration-words.js';

it('groups the instances that keep the same model with the same misfits', () => {
  const keeps = (key: string, misfits: string[]) => ({
    keptModels: [
      {
        calledProcessId: null,
        elementId: 'check',
        id: 'form',
        misfits,
        count: 1,
        processInstanceKeys: [key],
      },
    ],
  });

  expect(
    groupedByVariable([keeps('1', []), keeps('2', ['total']), keeps('3', ['total'])]).keptModels,
  ).toMatchObject([
    { misfits: ['total'], count: 2, processInstanceKeys: ['2', '3'] },
    { misfits: [], count: 1, processInstanceKeys: ['1'] },
  ]);
});

it.each([
  ['REPEATED_STEP', "'pay' may have run already, and would run again"],
  ['TOO_LARGE', "Not everything was checked, because 'pay'"],
])('describes the conflict %s', (kind, words) => {
  expect(formatTokenConflict({ kind, elementId: 'pay' })).toContain(words);
});

it.each([
  ['READ_PROCESS_DEFINITION', 'PROCESS_DEFINITION', true],
  ['UPDATE', 'PROCESS_DEFINITION', false],
  ['CREATE', 'AUTHORIZATION', false],
])('recommends the role operator for %s on %s only if that helps', (permission, type, helps) => {
  const message = `Unauthorized to perform operation '${permission}' on resource '${type}'`;
  expect(withPermissionAdvice(message)).toEqual(helps ? expect.stringContaining('role operator') : message);
});
