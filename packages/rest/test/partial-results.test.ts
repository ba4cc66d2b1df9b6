// What a page or a tool gets when a part of its request is late or fails.
import { describe, expect, it, vi } from 'vitest';
import { bodyOfText } from '../src/http/request-body.js';
import { RESPONSE_CACHE_MS } from '../src/limits.js';
import { toolResult } from '../src/mcp/tool-result.js';
import { answersOperation } from '../src/operations/grevy/answers.js';
import { notFound, unavailable } from '../src/problem.js';
import { withOutcomes } from '../src/process-instances/outcomes.js';
import { mockCall } from './mock-call.js';

describe('several queries in one request', () => {
  const SERVED = {
    quick: async () => ({ count: 1 }),
    empty: async () => undefined,
    missing: () => Promise.reject(notFound('There is none')),
    down: () => Promise.reject(unavailable('Down')),
    late: () => new Promise(() => {}),
    restricted: async () => ({ secret: 1 }),
  };
  const answers = answersOperation(
    Object.entries(SERVED).map(([name, serve]) => ({
      ...{ method: 'GET', path: `/${name}`, isShared: true, serve },
      leastRole: name === 'restricted' ? 'admin' : 'viewer',
    })),
  );

  async function ask(...names: string[]) {
    const { call, outcomeOf } = mockCall({});
    let wanted: AbortSignal;
    Object.assign(call, {
      until: (signal) => ((wanted = signal), call),
      untilGone: () => call,
      shared: (_query, respond) => respond(call),
      holdMemory() {},
    });
    const body = bodyOfText(
      JSON.stringify({ questions: names.map((name) => ({ method: 'GET', path: `/${name}` })) }),
    );
    const response = await outcomeOf(
      answers.serve({ pathValues: [], query: new URLSearchParams(), body }, call),
    );
    return { statuses: response.answers.map(({ status }) => status), wanted, runtime: call.services.runtime };
  }

  it('have to be sent alone if they are late, fail on the server, have no content or need a higher role', async () => {
    const { statuses } = await ask(...Object.keys(SERVED));
    expect(statuses).toEqual([200, 202, 404, 202, 202, 202]);
  });

  it.each([
    ['late', true],
    ['missing', false],
  ])('end a query that is %s when the cache no longer keeps it: %s', async (name, isEnded) => {
    const { wanted, runtime } = await ask('quick', name);
    runtime.advance(RESPONSE_CACHE_MS - 1);
    expect(wanted.aborted).toBe(false);
    runtime.advance(1);
    expect(wanted.aborted).toBe(isEnded);
  });
});

it('lists instances without their outcomes if that query fails', async () => {
  const { call } = mockCall({ readModel: { ask: () => Promise.reject(new Error('Unknown query')) } });
  const list = { items: [{ processInstanceKey: '7', state: 'COMPLETED' }] };
  expect(await withOutcomes(list, call)).toEqual(list);
});

it.each([
  [new Error('Broken'), true, true, 1],
  [unavailable('Down'), true, true, 0],
  [unavailable('Down'), false, false, 0],
  [notFound('There is none'), true, false, 0],
])(
  'after "%s", a tool that writes (%s) warns of a change that may have been made: %s',
  async (error, writes, warns, logs) => {
    const logger = { error: vi.fn() };

    const { content, isError } = await toolResult(
      { writes, listing: {} },
      () => Promise.reject(error),
      logger,
    );

    expect([isError, content[0].text.includes('may have been made'), logger.error.mock.calls.length]).toEqual(
      [true, warns, logs],
    );
  },
);
