/** Requests of an import are repeated for as long as the server may come back, and no longer. */
import { describe, expect, it } from 'vitest';
import { NoResponseError, ServerConnection } from '../../src/index.js';
import { MAX_RETRY_MS } from '../../src/limits.js';
import { pipeline } from '../../src/target/pipeline.js';

type Response = 'none' | readonly [status: number, body: object, retryAfterMs?: number];
const OK: Response = [200, { done: true }];
const problem = (status: number, detail: string): Response => [status, { title: 'PROBLEM', detail }];

/** The last response is given for ever. */
function serverWith(...responses: Response[]) {
  const clock = { nowMs: 0, requests: 0 };
  const server = new ServerConnection({
    send: async () => {
      const response = responses[Math.min(clock.requests++, responses.length - 1)] ?? OK;
      if (response === 'none') throw new NoResponseError('connection refused');
      return {
        status: response[0],
        body: Buffer.from(JSON.stringify(response[1])),
        retryAfterMs: response[2],
      };
    },
    pause: async (delayMs) => void (clock.nowMs += delayMs),
    monotonicMs: () => clock.nowMs,
  });
  return { clock, get: () => server.json('GET', '/grevy/import') };
}

describe('a request of an import', () => {
  it('is repeated through back-pressure, a timeout and a restart', async () => {
    const { get } = serverWith(problem(503, 'busy'), problem(504, 'late'), 'none', 'none', [502, {}], OK);
    expect(await get()).toEqual({ done: true });
  });

  it('waits as long as Retry-After asks', async () => {
    const { get, clock } = serverWith([503, {}, 40_000], OK);
    await get();
    expect(clock.nowMs).toBe(40_000);
  });

  it('fails with the last reason once the server has been down for too long', async () => {
    const { get, clock } = serverWith(problem(503, 'busy'), 'none');
    await expect(get()).rejects.toThrow('connection refused');
    expect(clock.nowMs).toBeGreaterThanOrEqual(MAX_RETRY_MS);
  });

  it.each<[string, Response]>([
    ['connection refused', 'none'],
    ['Only administrators', problem(403, 'Only administrators')],
    ['Too many wrong passwords', problem(429, 'Too many wrong passwords')],
  ])('fails at once with: %s', async (message, response) => {
    const { get, clock } = serverWith(response, OK);
    await expect(get()).rejects.toThrow(message);
    expect(clock.requests).toBe(1);
  });
});

describe('a pipeline', () => {
  it('reads no further ahead than its capacity, and ends only after the work that is under way', async () => {
    const count = { read: 0, ended: 0, mostAhead: 0 };
    function* items() {
      for (;;) {
        count.mostAhead = Math.max(count.mostAhead, ++count.read - count.ended);
        yield count.read;
      }
    }
    const begun: number[] = [];
    const run = pipeline(items(), 3, async (item) => {
      begun.push(item);
      await new Promise(setImmediate);
      count.ended++;
      if (item === 10) throw new Error('rejected');
    });
    await expect(run).rejects.toThrow('rejected');
    expect(count.mostAhead).toBe(3);
    expect(count.ended).toBe(begun.length);
    expect(begun.length).toBeLessThanOrEqual(12);
  });
});
