import { expect, test } from 'vitest';
import { VirtualRuntime } from '../src/index.js';

test('given a time with many digits, when something waits for next to nothing, then time passes all the same', () => {
  const runtime = new VirtualRuntime();
  runtime.advance(68_311.680_970_796_03);
  const beforeMs = runtime.monotonicMs();

  runtime.after(7e-12, () => undefined);
  runtime.runNext();

  expect(runtime.monotonicMs()).toBeGreaterThan(beforeMs);
});
