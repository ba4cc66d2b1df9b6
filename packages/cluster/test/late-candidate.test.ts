// A follower has decided to try to lead while its last read of the log is still under way.
import { LOG_START } from '@grevy/log';
import { VirtualRuntime } from '@grevy/runtime';
import { once } from 'node:events';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { expect, test, vi } from 'vitest';
import { FETCH_TIMEOUT_MS, NO_LEADER_MS } from '../src/limits.js';
import { ReplicatedPartition } from '../src/roles/replicated-partition.js';

const subscribe = () => () => undefined;

test('a follower whose last read brings the initial entry of a new leader does not depose it', async () => {
  const runtime = new VirtualRuntime();
  const leader = { nodeId: 1, member: 'other', version: '8.9.0' };
  const unread = [{ cursor: { ...LOG_START, entry: 1, epoch: 1 }, epoch: 1, leader }];
  const log = {
    partitionId: 1,
    async *follow(_, signal) {
      await once(signal, 'abort');
      yield* unread.splice(0);
    },
    lead: vi.fn(() => Promise.resolve({ kind: 'fenced' })),
  };
  const listeners = ['add', 'onHeartbeat', 'whenEnded', 'onRebalance', 'onEligibilityChange'];
  const partition = new ReplicatedPartition({
    log,
    runtime,
    electionTimeoutMs: 2500,
    membership: {
      nodeId: 0,
      member: 'own',
      ...Object.fromEntries(listeners.map((name) => [name, subscribe])),
    },
    replicas: { nodeId: 0, electable: [0, 1], ownState: 'ACTIVE', onChange: subscribe },
    load: () => Promise.resolve({ cursor: LOG_START, apply: () => undefined }),
    onFailure: (error) => expect.unreachable(String(error)),
  });
  await nextTurn();

  runtime.advance(NO_LEADER_MS);
  await nextTurn();
  runtime.advance(FETCH_TIMEOUT_MS);
  await nextTurn();

  expect(partition.epoch).toBe(1);
  expect(log.lead).not.toHaveBeenCalled();
  const closing = partition.close();
  runtime.advance(FETCH_TIMEOUT_MS);
  await closing;
});
