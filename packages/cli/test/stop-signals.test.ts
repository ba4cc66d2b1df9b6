import { afterEach, expect, it, vi } from 'vitest';
import { FORWARDED_SIGNAL_MS } from '../src/limits.js';
import { stopSignal } from '../src/terminal/stop-signals.js';

// The real exit would start a watchdog that kills the test's process.
vi.mock('node:child_process', () => ({ spawn: vi.fn() }));

afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllEnvs();
});

it.each([
  { npmEvent: 'npx', afterMs: 10, endsAtOnce: false },
  { npmEvent: 'npx', afterMs: FORWARDED_SIGNAL_MS, endsAtOnce: true },
  { npmEvent: undefined, afterMs: 10, endsAtOnce: true },
])('a second Ctrl-C after $afterMs ms under $npmEvent ends the process: $endsAtOnce', async (given) => {
  vi.stubEnv('npm_lifecycle_event', given.npmEvent);
  const on = vi.spyOn(process, 'on').mockReturnValue(process);
  const exit = vi.spyOn(process, 'exit').mockReturnValue(undefined as never);
  const now = vi.spyOn(performance, 'now').mockReturnValue(0);
  const stopping = stopSignal(() => undefined);
  const [, listener] = on.mock.calls[0];

  listener('SIGINT');
  now.mockReturnValue(given.afterMs);
  listener('SIGINT');

  expect(await stopping).toBe('SIGINT');
  expect(exit).toHaveBeenCalledTimes(given.endsAtOnce ? 1 : 0);
});
