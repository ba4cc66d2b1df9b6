// A gateway may yield an undelivered job late or twice, because it repeats that command through a failover.
import { NO_KEY, YIELD_MESSAGES } from '@grevy/protocol';
import { InstanceScene } from '@grevy/test-support/engine/instance-scene';
import { expect, test } from 'vitest';

const ORDER = `process order
  start: startEvent
  pay: serviceTask type=pay
  f1: start -> pay`;

test.each([
  ['YIELD', {}],
  ['FAIL', { retries: 3, errorMessage: YIELD_MESSAGES.RESPONSE_TOO_LARGE }],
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

test.each([
  [
    'the reason that a gateway states',
    { retries: 3, yieldReason: 'SECRETS_NOT_LOADED' },
    'SECRETS_NOT_LOADED',
  ],
  [
    "the reason in a client's message",
    { retries: 3, errorMessage: `${YIELD_MESSAGES.CLIENT_GONE}: closed` },
    'CLIENT_GONE',
  ],
  ['no reason if it costs a retry', { retries: 2, errorMessage: YIELD_MESSAGES.CLIENT_GONE }, 'NONE'],
])('a failure has %s, and the job does not keep it', (_, fields, yieldReason) => {
  const scene = new InstanceScene([ORDER]);
  scene.start('order');
  const [[key]] = scene.state.jobs.entries();

  scene.send('JOB', 'FAIL', key, fields);

  expect(scene.written('FAILED')).toMatchObject([{ yieldReason }]);
  expect(scene.state.jobs.get(key).value.yieldReason).toBe('NONE');
});
