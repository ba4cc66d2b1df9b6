import { setImmediate } from 'node:timers/promises';
import { expect, test, vi } from 'vitest';
import { InheritedPauses } from '../src/roles/inherited-pauses.js';

const EFFECTS = {
  'pause-processing': { isProcessingPaused: true },
  'soft-pause-exporting': { exportingPause: 'SOFT_PAUSED' },
  'resume-exporting': { exportingPause: undefined },
};

test('given a paused leader, then a joining replica pauses as well, retries what it could not store, and follows a resume', async () => {
  const own = {};
  const operate = vi.fn(async ({ kind }) => void Object.assign(own, EFFECTS[kind]));
  operate.mockImplementationOnce(async ({ kind }) => {
    Object.assign(own, EFFECTS[kind]);
    throw new Error('The disk is full.');
  });
  const inherited = new InheritedPauses({ pauses: () => own, operate });
  const hear = async (pauses: object) => {
    do {
      inherited.leaderReported(pauses);
      await setImmediate();
    } while (!inherited.isLikeLeader);
  };

  await hear({ isProcessingPaused: true, exportingPause: 'SOFT_PAUSED' });
  await hear({ isProcessingPaused: true });

  expect(operate.mock.calls.map(([{ kind }]) => kind)).toEqual([
    'pause-processing',
    'pause-processing',
    'soft-pause-exporting',
    'resume-exporting',
  ]);
});
