/** Waits for a step in the start of the cluster demo. */
import { setTimeout as delay } from 'node:timers/promises';
import { CLUSTER_DEMO } from '../../limits.js';

/**
 * Polls a condition, and returns whether it was met within the start timeout.
 * @throws if the demo is stopped
 */
export async function pollUntil(
  isMet: () => boolean | Promise<boolean>,
  stopped: AbortSignal,
): Promise<boolean> {
  const deadlineMs = performance.now() + CLUSTER_DEMO.startTimeoutMs;
  while (!(await isMet())) {
    if (performance.now() > deadlineMs) return false;
    await delay(CLUSTER_DEMO.pollMs, undefined, { signal: stopped });
  }
  return true;
}
