// How long the subscription of waiting polls stays open.
import { ManualClock } from '@grevy/test-support/broker/manual-clock';
import { expect, it, vi } from 'vitest';
import { SubscribedScopes } from '../src/jobs/subscribed-scopes.js';
import { SUBSCRIPTION_LINGER_MS } from '../src/limits.js';

it('keeps a subscription for a poll that begins to wait while it lingers, and closes it after that poll', () => {
  const [runtime, close, hasPolls] = [new ManualClock(), vi.fn(), vi.fn(() => true)];
  const bus = { openJobStream: vi.fn(() => ({ close })) };
  const scopes = new SubscribedScopes(bus, runtime, { hasPolls });
  const poll = { jobType: 'work', tenantIds: ['<default>'] };

  scopes.pollWaits(poll);
  scopes.lastPollEnded(poll);
  scopes.pollWaits(poll);
  runtime.advance(SUBSCRIPTION_LINGER_MS);
  expect(close).not.toHaveBeenCalled();

  hasPolls.mockReturnValue(false);
  scopes.lastPollEnded(poll);
  runtime.advance(SUBSCRIPTION_LINGER_MS);
  expect([bus.openJobStream.mock.calls.length, close.mock.calls.length]).toEqual([1, 1]);
});
