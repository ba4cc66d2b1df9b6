// A read model that could not be read becomes healthy again without a search.
import { drive, VirtualRuntime } from '@grevy/runtime';
import { expect, it, vi } from 'vitest';
import { RETRY_PAUSE_MS } from '../src/limits.js';
import { ReadModelUnavailableError } from '../src/storage/open-database.js';
import { ReadingHealth } from '../src/thread/reading-health.js';

function afterFailure() {
  const runtime = new VirtualRuntime();
  const health = new ReadingHealth(runtime);
  const error = new ReadModelUnavailableError('I/O error');
  const probe = vi.fn().mockRejectedValue(error);
  health.failed(error, probe);
  const pause = () => drive(runtime, new Promise((resolve) => runtime.after(RETRY_PAUSE_MS + 1, resolve)));
  return { health, probe, pause };
}

it('reports the first failure until its request succeeds', async () => {
  const { health, probe, pause } = afterFailure();
  health.failed(new ReadModelUnavailableError('another'), async () => undefined);
  await pause();
  expect(health.failure).toBe('I/O error');
  probe.mockResolvedValue(undefined);
  await pause();
  expect(health.failure).toBeUndefined();
});

it('stops probing when it is closed', async () => {
  const { health, probe, pause } = afterFailure();
  health.close();
  await pause();
  expect(probe).not.toHaveBeenCalled();
});
