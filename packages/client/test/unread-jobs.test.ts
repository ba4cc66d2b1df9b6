// The jobs that have reached the client after its caller has stopped reading (spec 01 §4.5).
import { expect, it } from 'vitest';
import { UnreadJobs } from '../src/unread-jobs.js';

it.each([
  [900, ['2']],
  [1100, []],
])(
  'after %i ms of a lease of 1,000, a job is yielded only if no other worker can have it',
  async (ms, expected) => {
    let nowMs = 0;
    const yielded = [];
    const unread = new UnreadJobs(
      { monotonicMs: () => nowMs },
      async ({ key }) => yielded.push(key),
      (error) => expect.unreachable(error.message),
    );
    async function* stream() {
      for (const key of ['1', '2']) yield { key, deadline: '1000' };
    }

    for await (const { key } of unread.read('StreamActivatedJobs', 1000, stream, {})) {
      expect(key).toBe('1');
      nowMs = ms;
      break;
    }

    expect(yielded).toEqual(expected);
  },
);
