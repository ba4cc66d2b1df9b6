// A rolling upgrade starts only from the previous release (ADR 107).
import { setImmediate } from 'node:timers/promises';
import { LATEST_FEATURE_LEVEL, PREVIOUS_RELEASE } from '@grevy/protocol';
import { VirtualRuntime } from '@grevy/runtime';
import { expect, it } from 'vitest';
import { GONE_AFTER_MS, UPGRADE_WINDOW_LISTEN_MS, UPGRADE_WINDOW_POLL_MS } from '../src/limits.js';
import { encodeHeartbeat } from '../src/roles/node-heartbeat.js';
import { UpgradeWindow } from '../src/upgrade-window.js';

const HEARTBEAT = {
  ...{ member: 'other', version: '8.3.13', host: 'localhost', port: 1, partitions: [] },
  shape: { clusterSize: 3, partitionsCount: 1, replicationFactor: 3 },
};
const TOO_OLD = PREVIOUS_RELEASE.featureLevel - 1;

function startingBroker(admitted = Promise.resolve()) {
  const runtime = new VirtualRuntime();
  const errors: string[] = [];
  let listener;
  const channel = { subscribe: (_, each) => (listener = each) };
  const window = new UpgradeWindow(channel, runtime, { error: (_, message) => errors.push(message) });
  let outcome = 'waiting';
  window.untilChecked(admitted, [1, 2]).then(
    () => (outcome = 'started'),
    ({ code }) => (outcome = code),
  );
  return {
    window,
    errors,
    hear: (nodeId, featureLevel) =>
      listener({ bytes: encodeHeartbeat({ ...HEARTBEAT, nodeId, featureLevel }) }),
    async outcomeAfter(durationMs = UPGRADE_WINDOW_POLL_MS) {
      for (let ms = 0; ms < durationMs; ms += UPGRADE_WINDOW_POLL_MS) {
        await runtime.advance(UPGRADE_WINDOW_POLL_MS);
        await setImmediate();
      }
      return outcome;
    },
  };
}

it.each([
  [undefined, 'SKIPPED_VERSION'],
  [TOO_OLD, 'SKIPPED_VERSION'],
  [PREVIOUS_RELEASE.featureLevel, 'started'],
  [LATEST_FEATURE_LEVEL + 1, 'started'],
])('waits for the last broker, which announces the level %s: %s', async (level, outcome) => {
  const { hear, outcomeAfter } = startingBroker();
  hear(1, LATEST_FEATURE_LEVEL);
  expect(await outcomeAfter(UPGRADE_WINDOW_LISTEN_MS / 2)).toBe('waiting');
  hear(2, level);
  expect(await outcomeAfter()).toBe(outcome);
});

it('keeps listening until the broker is admitted', async () => {
  const { hear, outcomeAfter } = startingBroker(new Promise(() => undefined));
  expect(await outcomeAfter(2 * UPGRADE_WINDOW_LISTEN_MS)).toBe('waiting');
  hear(1, TOO_OLD);
  expect(await outcomeAfter()).toBe('SKIPPED_VERSION');
});

it('starts in a stopped cluster, and reports a broker that appears later once, until that has stopped', async () => {
  const { window, errors, hear, outcomeAfter } = startingBroker();
  expect(await outcomeAfter(UPGRADE_WINDOW_LISTEN_MS)).toBe('started');

  hear(2, TOO_OLD);
  hear(2, TOO_OLD);

  expect(errors).toEqual([
    expect.stringContaining(`Broker 2 runs a version of Grevy before ${PREVIOUS_RELEASE.version}`),
  ]);
  expect(() => window.refuseSkippedVersion()).toThrow(errors[0]);
  await outcomeAfter(GONE_AFTER_MS);
  expect(() => window.refuseSkippedVersion()).not.toThrow();
});
