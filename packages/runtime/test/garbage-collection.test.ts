import { setFlagsFromString } from 'node:v8';
import { expect, onTestFinished, test, vi } from 'vitest';
import { tuneGarbageCollection } from '../src/garbage-collection.js';

vi.mock('node:v8', () => ({ setFlagsFromString: vi.fn() }));

test.each([
  [[], ['--heap-growing-percent=70', '--no-allocation-site-pretenuring']],
  [['--heap_growing_percent=0'], ['--no-allocation-site-pretenuring']],
  [['--allocation-site-pretenuring'], ['--heap-growing-percent=70']],
])('given Node.js was started with %j, then it sets %j', (given, expected) => {
  const { execArgv } = process;
  onTestFinished(() => void (process.execArgv = execArgv));
  process.execArgv = given;
  vi.mocked(setFlagsFromString).mockClear();

  tuneGarbageCollection();

  expect(vi.mocked(setFlagsFromString).mock.calls.flat()).toEqual(expected);
});
