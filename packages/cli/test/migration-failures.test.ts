// What `grevy migrate` does about rejections, and which remedies it names afterwards.
// @module-tag long
import { expect, it } from 'vitest';
import { bodiesOf, containing, grevy, INSTANCE, pageOf, rejected } from './mock-api.js';
import { onTerminal } from './mock-process.js';

const MIGRATION = 'POST /grevy/process-instances/1/migration';
const DRY_RUN = 'POST /grevy/process-instances/migration-dry-run';
const GROUP = { count: 1, processInstanceKeys: ['1'] };
const CHECKED = {
  ...{ checked: 1, migratable: 1, rejections: [] },
  fingerprints: [{ processInstanceKey: '1', fingerprint: 'first' }],
};
const migrate = (words: string, routes = {}) =>
  grevy(`migrate ${words}`, {
    'POST /process-instances/search': pageOf([INSTANCE]),
    'POST /process-definitions/search': pageOf([
      { processDefinitionKey: '13', processDefinitionId: 'order', version: 3, tenantId: '<default>' },
    ]),
    [MIGRATION]: {},
    [DRY_RUN]: CHECKED,
    ...routes,
  });

it('migrates nothing with --strict if the dry run has a rejection', async () => {
  const result = await migrate('1 --strict', {
    [DRY_RUN]: { ...CHECKED, rejections: [{ ...GROUP, reason: 'Unmapped' }] },
  });
  expect([result.exitCode, result.stderr, bodiesOf(result, MIGRATION)]).toEqual([
    1,
    'grevy: Nothing was migrated, because --strict accepts no rejection and no conflict.\n',
    [],
  ]);
});

it.each([
  [rejected(409, 'Suspended'), 'Suspended'],
  [{ httpStatus: 500 }, 'is not a Grevy server'],
])('does not repeat a strict migration after the response %j', async (response, text) => {
  const result = await migrate('1 --strict', { [MIGRATION]: response });
  expect([result.exitCode, result.stderr, bodiesOf(result, MIGRATION).length]).toEqual([
    1,
    containing(text),
    1,
  ]);
});

it('sends the tasks whose forms are to be replaced', async () => {
  expect(bodiesOf(await migrate('1 --replace-form a,b'), MIGRATION)).toMatchObject([
    { replaceFormElementIds: ['a', 'b'] },
  ]);
});

it('names the same instance in the remedy of a migration with a mapping', async () => {
  const remedy = { property: 'JOB_TYPE', name: '', remedy: 'RECREATE_JOB', remedyElementId: 'pay' };
  const keptProperties = [{ ...GROUP, ...remedy, elementId: 'pay', kept: 'a', target: 'b' }];
  expect((await migrate('1 --map charge=pay', { [MIGRATION]: { keptProperties } })).stdout).toContain(
    'run "grevy migrate 1 --to 3" with --recreate-job pay',
  );
});

it.each([
  ['with --json', ' --json', () => undefined],
  ['on a terminal, where the question has it', '', onTerminal],
])('does not warn of missing variables before jobs are created anew %s', async (_, flag, prepare) => {
  prepare();
  const { exitCode, stderr } = await migrate(`1 --recreate-job pay${flag}`, {
    [DRY_RUN]: { ...CHECKED, missingVariables: [{ ...GROUP, name: 'fee' }] },
  });
  expect([exitCode, stderr]).toEqual([0, expect.not.stringContaining('fee')]);
});

it('gives a program the command that repairs a token which does not fit the target', async () => {
  const conflict = {
    ...GROUP,
    kind: 'UNJOINED_TOKENS',
    elementId: 'join',
    otherElementId: 'pack',
    repeatedIds: [],
    activateIds: ['pack'],
    terminateIds: [],
  };
  const { stdout } = await migrate('1 --json', { [MIGRATION]: { tokenConflicts: [conflict] } });
  expect(JSON.parse(stdout).repairCommands).toEqual(['grevy modify 1 --activate pack']);
});
