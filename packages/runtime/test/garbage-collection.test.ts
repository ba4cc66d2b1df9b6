import { getHeapStatistics, setFlagsFromString } from 'node:v8';
import { expect, test, vi } from 'vitest';
import { tuneGarbageCollection } from '../src/garbage-collection.js';

vi.mock('node:v8', () => ({ setFlagsFromString: vi.fn(), getHeapStatistics: vi.fn() }));

const GROWTH = '--heap-growing-percent=70';
const PRETENURING = '--no-allocation-site-pretenuring';

test.each([
  [{}, [GROWTH, PRETENURING]],
  [{ execArgv: ['--heap_growing_percent=0'] }, [PRETENURING]],
  [{ execArgv: ['--allocation-site-pretenuring'] }, [GROWTH]],
  [{ node: '24.1.0' }, [GROWTH, PRETENURING, '--minor-gc-task-trigger=25']],
  [{ node: '24.1.0', heapGb: 0.5 }, [GROWTH, PRETENURING]],
  [{ node: '24.1.0', env: { NODE_OPTIONS: '--max-semi-space-size=16' } }, [GROWTH, PRETENURING]],
])(
  'given a process with %j, then it sets %j',
  ({ execArgv = [], env = {}, node = '20.15.0', heapGb = 4 }, expected) => {
    vi.mocked(setFlagsFromString).mockClear();
    vi.mocked(getHeapStatistics).mockReturnValue({ heap_size_limit: heapGb * 2 ** 30 });

    tuneGarbageCollection({ execArgv, env, versions: { node } });

    expect(vi.mocked(setFlagsFromString).mock.calls.flat()).toEqual(expected);
  },
);
