// A completion that keeps masked values, while a broker of the previous release leads the partition.
import { expect, it } from 'vitest';
import { FEATURE_LEVELS, FULL_ACCESS, requiredFeatureLevel } from '@grevy/protocol';
import { completeUserTask } from '../src/commands/user-tasks.js';
import { UpgradeNotFinishedError } from '../src/errors.js';

it('gives an older broker no placeholder to store, and completes a task that has none', async () => {
  const written = [];
  const sendByKey = ({ valueFor, ...command }, key) =>
    requiredFeatureLevel({ ...command, value: valueFor(key) }) > FEATURE_LEVELS.GREVY_1_1
      ? Promise.reject(new UpgradeNotFinishedError('Not yet.'))
      : Promise.resolve(written.push([command.valueType, valueFor(key).variables]));
  const complete = (variables) =>
    completeUserTask.execute(
      { userTaskKey: 1, variables, keptValues: '{"/order/iban":"/order/iban"}' },
      { access: { ...FULL_ACCESS, maskedVariables: ['iban'] } },
      { commands: { sendByKey } },
    );

  await expect(complete('{"order":{"iban":"(hidden)"}}')).rejects.toThrow(UpgradeNotFinishedError);
  await complete('{"ok":true}');

  expect(written).toEqual([['USER_TASK', '{"ok":true}']]);
});
