import { expect, test } from 'vitest';
import { drive, sleep, VirtualRuntime, withTimeout } from '../src/index.js';

test('work that ends in time gives its result and leaves no timer', async () => {
  const runtime = new VirtualRuntime();
  const work = sleep(runtime, 10).then(() => 'done');

  expect(await drive(runtime, withTimeout(work, runtime, 100))).toBe('done');
  expect(runtime.runNext(Infinity)).toBe(false);
});

test('work that fails in time gives its error', async () => {
  const work = Promise.reject(new Error('failed'));

  await expect(withTimeout(work, new VirtualRuntime(), 100)).rejects.toThrow('failed');
});

test('work that takes too long gives undefined', async () => {
  const runtime = new VirtualRuntime();
  const work = sleep(runtime, 200).then(() => 'done');

  expect(await drive(runtime, withTimeout(work, runtime, 100))).toBeUndefined();
});
