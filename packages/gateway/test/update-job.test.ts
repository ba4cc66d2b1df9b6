// While a broker runs an older version, a job update is sent as one of its commands or not at all.
import { FULL_ACCESS, makeKey, upgradeNotFinished } from '@grevy/protocol';
import { expect, onTestFinished, test } from 'vitest';
import { updateJob } from '../src/commands/update-job.js';
import { openGateway } from '../src/gateway-core.js';
import { ScriptedBus } from '@grevy/test-support/gateway/scripted-bus';

test.each([
  [{ retries: 2 }, 'done', ['UPDATE', 'UPDATE_RETRIES']],
  [{ timeoutMs: 5 }, 'done', ['UPDATE', 'UPDATE_TIMEOUT']],
  [{ retries: 2, timeoutMs: 5 }, upgradeNotFinished().message, ['UPDATE']],
  [{ priority: 5 }, upgradeNotFinished().message, ['UPDATE']],
])('the changes %j during an upgrade', async (changes, outcome, intents) => {
  const bus = new ScriptedBus();
  bus.script = (command) =>
    command.intent === 'UPDATE' ? upgradeNotFinished() : { kind: 'accepted', record: command };
  const gateway = openGateway({ bus });
  onTestFinished(() => gateway.close(0));

  const updated = updateJob.execute(
    { jobKey: makeKey(1, 1), ...changes },
    { access: FULL_ACCESS, gone: false },
    gateway.services,
  );

  expect(
    await updated.then(
      () => 'done',
      (error) => error.message,
    ),
  ).toBe(outcome);
  expect(bus.commands.map(({ intent }) => intent)).toEqual(intents);
});
