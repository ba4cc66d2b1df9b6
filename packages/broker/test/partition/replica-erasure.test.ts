// When an erasure pass seals the log of a replica, and when it counts as complete (ADR 278).
import { expect, test, vi } from 'vitest';
import { ReplicaErasure } from '../../src/partition/replica-erasure.js';

const leaderAt = (confirmedPosition: number, phase = 'PROCESSING') => ({ confirmedPosition, phase });

function replica(isCompacted = true, exporters = []) {
  const sealLog = vi.fn(async () => ({ position: 10, compact: async () => isCompacted }));
  return { sealLog, erasure: new ReplicaErasure({ sealLog, exporting: { status: () => ({ exporters }) } }) };
}

test('the deletions reach the checkpoint before it is rewritten', async () => {
  const steps: string[] = [];
  await new ReplicaErasure({
    checkpointLocally: () => Promise.resolve().then(() => steps.push('checkpoint')),
    checkpoints: {
      rewrite: ({ requireSpace }) => requireSpace('.', 2 ** 52).catch(({ message }) => steps.push(message)),
    },
  }).eraseCheckpoint(7);

  expect(steps).toEqual([
    'checkpoint',
    expect.stringMatching(/bytes are missing.* 7 bytes have to stay free/),
  ]);
});

test.each([
  ['a retry of the pass keeps the seal', 1, 20, 1],
  ['the next pass keeps the seal of an unchanged log', 2, 10, 1],
  ['the next pass seals a log that has grown', 2, 20, 2],
])('%s', async (_, pass, position, seals) => {
  const { erasure, sealLog } = replica();
  await erasure.eraseLog(leaderAt(5), 1, 0);
  await erasure.eraseLog(leaderAt(position), pass, 0);

  expect(sealLog).toHaveBeenCalledTimes(seals);
});

test('a pass is held up without a processing leader, and by an exporter that is behind', async () => {
  const { erasure } = replica(false, [
    { id: 'given-up', isGivenUp: true, storedPosition: 1 },
    { id: 'current', storedPosition: 10 },
    { id: 'behind', storedPosition: 9 },
  ]);

  await expect(erasure.eraseLog(undefined, 1, 0)).rejects.toThrow('is changing');
  await expect(erasure.eraseLog(leaderAt(5, 'PAUSED'), 1, 0)).rejects.toThrow('not processing');
  await expect(erasure.eraseLog(leaderAt(5), 1, 0)).rejects.toThrow("Exporter 'behind'");
});
