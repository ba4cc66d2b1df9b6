// Below feature level 14, a move is sent without its check of tokens, and a dry run fails.
import { requiredFeatureLevel } from '@grevy/protocol';
import { expect, it } from 'vitest';
import { checkModification, modifyProcessInstance } from '../src/commands/modify-process-instance.js';
import { UpgradeNotFinishedError } from '../src/errors.js';
import { givenKey } from '../src/given-key.js';

const KEY = 2251799813685251;
const NONE = givenKey(0n);

function sendAt(level: number, command) {
  const sendByKey = async ({ valueType, intent, valueFor }) => {
    const value = valueFor(KEY);
    if (requiredFeatureLevel({ valueType, intent, value }) > level)
      throw new UpgradeNotFinishedError('later');
    return { value };
  };
  const move = { sourceElementId: 'a', targetElementId: 'b', variableInstructions: [] };
  const request = {
    ...{
      processInstanceKey: givenKey(String(KEY)),
      activateInstructions: [],
      terminateInstructions: [],
      acceptedConflictIds: [],
    },
    moveInstructions: [{ ...move, sourceElementInstanceKey: NONE, ancestorElementInstanceKey: NONE }],
  };
  return command.execute(request, {}, { commands: { sendByKey } });
}

it.each([
  [13, false],
  [14, true],
])('at level %i, whether a move asks for the check is %s', async (level, rejectsConflicts) => {
  expect(await sendAt(level, modifyProcessInstance)).toMatchObject({ rejectsConflicts });
});

it('fails a dry run at level 13', async () => {
  await expect(sendAt(13, checkModification)).rejects.toBeInstanceOf(UpgradeNotFinishedError);
});
