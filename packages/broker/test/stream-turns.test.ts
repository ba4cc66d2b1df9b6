// The choice of a job stream for each new job.
import { expect, test } from 'vitest';
import { StreamTurns } from '../src/stream-turns.js';

test('the streams of a job type take turns, although jobs of another type come in between', () => {
  const turns = new StreamTurns();
  ['pay', 'ship', 'ship'].forEach((jobType, streamId) => turns.add({ streamId, jobType, tenantIds: ['t'] }));

  const chosen = ['pay', 'ship', 'pay', 'ship'].map((jobType) => turns.next(jobType, 't', 'order').streamId);

  expect(chosen.toSorted()).toEqual([0, 0, 1, 2]);
});
