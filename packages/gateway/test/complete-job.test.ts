// A partition of feature level 2 cannot compare permissions, and has no native user tasks that would need them.
import { FULL_ACCESS, makeKey, upgradeNotFinished } from '@grevy/protocol';
import { expect, onTestFinished, test } from 'vitest';
import { completeJob } from '../src/commands/complete-job.js';
import { openGateway } from '../src/gateway-core.js';
import { ScriptedBus } from '@grevy/test-support/gateway/scripted-bus';

test.each([
  ['*', 'done'],
  ['order', upgradeNotFinished().message],
])('a worker with the permission on %s completes a job during an upgrade: %s', async (processId, outcome) => {
  const bus = new ScriptedBus();
  bus.script = (command) =>
    command.sender?.permissions ? upgradeNotFinished() : { kind: 'accepted', record: command };
  const gateway = openGateway({ bus });
  onTestFinished(() => gateway.close(0));
  const scope = { resourceIds: [processId], properties: [] };
  const grants = { PROCESS_DEFINITION: { UPDATE_PROCESS_INSTANCE: scope } };
  const access = { ...FULL_ACCESS, permissions: { kind: 'granted', grants, groups: [] } };

  const completed = completeJob.execute(
    { jobKey: makeKey(1, 1), variables: '' },
    { access, gone: false },
    gateway.services,
  );

  expect(
    await completed.then(
      () => 'done',
      (error) => error.message,
    ),
  ).toBe(outcome);
});
