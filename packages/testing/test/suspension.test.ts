// A test suspends and resumes an instance with the engine's client, as an application would.
import { expect, it, onTestFinished } from 'vitest';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { assertThat, TestEngine } from '../src/index.js';

const REMINDER = `
process reminder
  start: startEvent
  wait: intermediateCatchEvent timeDuration=P1D
  f1: start -> wait
`;

it('holds the timer of a suspended instance until the instance is resumed', async () => {
  const engine = await TestEngine.start();
  onTestFinished(() => engine.close());
  await engine.deploy({ name: 'reminder.bpmn', content: modelToXml(REMINDER) });
  const reminder = await engine.start('reminder');
  const request = { processInstanceKey: reminder.key };

  await engine.client.suspendProcessInstance(request);
  await engine.advance('P2D');

  assertThat(reminder).isSuspended();
  expect(reminder.waiting[0].reason).toContain('to be resumed');
  await expect(engine.client.suspendProcessInstance(request)).rejects.toThrow('suspended');

  await engine.client.resumeProcessInstance(request);
  await engine.advance('PT1S');

  expect(reminder.state).toBe('completed');
});
