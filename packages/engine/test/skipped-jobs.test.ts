// An operator completes a failed job in one command, so that no worker gets it in between (spec 13 §3.1).
import { expect, it } from 'vitest';
import { LOOP, Scene, task } from './support/edit-scene.js';

it.each([
  ['has no retries left', 'FAIL', { retries: 0 }],
  ['waits out a backoff', 'FAIL', { retries: 1, retryBackoff: 60_000 }],
  ['has thrown an unhandled error', 'THROW_ERROR', { errorCode: 'declined' }],
])('completes a job that %s only if the lease is ignored', (_, intent, fields) => {
  const scene = new Scene(task(`${LOOP} loop.sequential=true`), { items: ['A', 'B'] });
  const [{ key }] = scene.rows('jobs');
  scene.send('JOB', intent, key, fields);

  expect(scene.send('JOB', 'COMPLETE', key, {}).reason).toContain('but it is in state');
  expect(scene.send('JOB', 'COMPLETE', key, { ignoresLease: true }).record.value.elementId).toBe('pay');

  expect([scene.rows('incidents'), scene.inputs.map(({ item }) => item)]).toEqual([[], ['B']]);
  scene.finish().assertNothingIsLeft();
  scene.assertReplays();
});
