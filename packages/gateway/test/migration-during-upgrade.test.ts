// Below feature level 13, a dry run and its fingerprint take the place of the engine's rejection of harmful conflicts.
import { requiredFeatureLevel } from '@grevy/protocol';
import { expect, it } from 'vitest';
import { migrateProcessInstance } from '../src/commands/migrate-process-instance.js';
import { UpgradeNotFinishedError } from '../src/errors.js';
import { givenKey } from '../src/given-key.js';

const KEY = 2251799813685251;

/** Returns the commands that a partition of level 12 has accepted, and the error of the migration. */
async function migrate(acceptedConflictIds: readonly string[]) {
  const written = [];
  const sendByKey = async ({ valueType, intent, valueFor }) => {
    const value = valueFor(KEY);
    if (requiredFeatureLevel({ valueType, intent, value }) > 12) throw new UpgradeNotFinishedError('later');
    written.push(`${intent} ${value.fingerprint}`.trim());
    const tokenConflicts = [{ kind: 'REPEATED_STEP', elementId: 'pay', otherElementId: '' }];
    return { key: KEY, value: { tokenConflicts, fingerprint: 'seen' } };
  };
  const request = {
    ...{ processInstanceKey: givenKey(String(KEY)), targetProcessDefinitionKey: givenKey(String(KEY + 1)) },
    ...{ mappingInstructions: [], mapsEqualIds: true, acceptedConflictIds },
  };
  const error = await migrateProcessInstance.execute(request, {}, { commands: { sendByKey } }).then(
    () => undefined,
    ({ message }) => message,
  );
  return { written, error };
}

it('rejects a conflict that is not accepted', async () => {
  expect(await migrate([])).toEqual({
    written: ['CHECK'],
    error: expect.stringContaining('repeated-step:pay'),
  });
});

it('migrates with the fingerprint of the accepted conflicts', async () => {
  expect(await migrate(['repeated-step:pay'])).toEqual({
    written: ['CHECK', 'MIGRATE seen'],
    error: undefined,
  });
});
