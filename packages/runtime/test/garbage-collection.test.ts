import { getHeapStatistics, setFlagsFromString } from 'node:v8';
import { expect, test, vi } from 'vitest';
import { tuneGarbageCollection } from '../src/garbage-collection.js';

vi.mock('node:v8', () => ({ setFlagsFromString: vi.fn(), getHeapStatistics: vi.fn() }));

const GROWTH = '--heap-growing-percent=70';
const PRETENURING = '--no-allocation-site-pretenuring';
const SCAVENGES = '--minor-gc-task-trigger=25';

test.each([
  [{}, [GROWTH, PRETENURING, SCAVENGES]],
  [{ execArgv: ['--heap_growing_percent=0'] }, [PRETENURING, SCAVENGES]],
  [{ execArgv: ['--allocation-site-pretenuring'] }, [GROWTH, SCAVENGES]],
  [{ heapGb: 0.5 }, [GROWTH, PRETENURING]],
  [{ env: { NODE_OPTIONS: '--max-semi-space-size=16' } }, [GROWTH, PRETENURING]],
])('given a process with %j, then it sets %j', ({ execArgv = [], env = {}, heapGb = 4 }, expected) => {
  vi.mocked(setFlagsFromString).mockClear();
  vi.mocked(getHeapStatistics).mockReturnValue({ heap_size_limit: heapGb * 2 ** 30 });

  tuneGarbageCollection({ execArgv, env });

  expect(vi.mocked(setFlagsFromString).mock.calls.flat()).toEqual(expected);
});
