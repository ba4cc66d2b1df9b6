// A gateway may yield an undelivered job late or twice, because it repeats that command through a failover.
import { NO_KEY, UNDELIVERED_JOB_MESSAGES } from '@grevy/protocol';
import { InstanceScene } from '@grevy/test-support/engine/instance-scene';
import { expect, test } from 'vitest';

const ORDER = `process order
  start: startEvent
  pay: serviceTask type=pay
  f1: start -> pay`;

test.each([
  ['YIELD', {}],
  ['FAIL', { retries: 3, errorMessage: UNDELIVERED_JOB_MESSAGES.tooLarge }],
])('%s ends only the activation that it names', (intent, fields) => {
  const scene = new InstanceScene([ORDER]);
  scene.start('order');
  const activate = (timeout) => {
    scene.send('JOB_BATCH', 'ACTIVATE', NO_KEY, { type: 'pay', maxJobsToActivate: 1, timeout });
    return [...scene.state.jobs.entries()][0];
  };
  const [
    key,
    {
      value: { deadline },
    },
  ] = activate(1000);

  scene.send('JOB', intent, key, { ...fields, deadline });
  expect(scene.state.jobs.get(key).state).toBe('ACTIVATABLE');

  activate(2000);
  expect(scene.send('JOB', intent, key, { ...fields, deadline }).reason).toContain('activated again');
  expect(scene.state.jobs.get(key).state).toBe('ACTIVATED');
});
