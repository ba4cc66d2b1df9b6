// A test deletes a version that has a running instance.
import { expect, it } from 'vitest';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { assertThat, TestEngine } from '../src/index.js';

const REMINDER = modelToXml(`process reminder
  start: startEvent
  wait: intermediateCatchEvent timeDuration=P1D
  f1: start -> wait`);

async function deleteWhileRunning(engine: TestEngine) {
  await engine.deploy({ name: 'reminder.bpmn', content: REMINDER });
  const reminder = await engine.start('reminder');
  await engine.client.deleteResource({ resourceKey: '2251799813685249' });
  return reminder;
}

it('rejects the deletion by default, as a server does over gRPC', async () => {
  await using engine = await TestEngine.start();

  await expect(deleteWhileRunning(engine)).rejects.toThrow('running instances');
});

it('lets the instance of a draining version end, and starts no new one', async () => {
  await using engine = await TestEngine.start({ settings: { drainsDeletedVersions: true } });
  const reminder = await deleteWhileRunning(engine);

  await expect(engine.start('reminder')).rejects.toThrow('reminder');
  await engine.advance('P1D');

  assertThat(reminder).hasCompleted();
});
