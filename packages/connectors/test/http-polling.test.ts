// When HTTP polling sends which requests, and what it reports, in virtual time (spec 34 §4.4).
import { beforeEach, describe, expect, it, vi } from 'vitest';
import { HTTP_POLLING } from '../src/inbound/http-polling.js';
import { elementOf, gatewayError, inboundScene } from './inbound-mocks.js';

let advance, stop, log, rest, network, services, running;
beforeEach(() => void ({ advance, stop, log, rest, network, services, running } = inboundScene()));

/** @returns the requests of the first 6.5 s, each with its second */
async function polled(properties, { response = {}, fields = {}, instances = 1, variables = {} } = {}) {
  const [requests, sentHeaders] = [[], []];
  rest.search = (path, { filter }) =>
    path.startsWith('/variables')
      ? Object.entries({ scope: filter.effectiveIn, ...variables }).map(([name, value]) => ({
          name,
          value: JSON.stringify(value),
        }))
      : Array.from({ length: instances }, (_, key) => ({
          messageSubscriptionKey: key,
          processInstanceKey: 'root',
          elementInstanceKey: 'local',
        }));
  network.request = async ({ url, headers }) => {
    sentHeaders.push(headers);
    requests.push(`${url.pathname} ${performance.now() / 1000}`);
    return { status: 200, reason: '', headers: [], body: Buffer.of(), ...(await response) };
  };
  const settings = {
    url: '="https://shop.test/" + scope',
    correlationKeyExpression: '=scope',
    httpRequestInterval: 'PT2S',
    processPollingInterval: 'PT6S',
    ...properties,
  };
  const { runtime } = await running([elementOf(1, settings, fields)], HTTP_POLLING);
  await advance(6500);
  return { requests, sentHeaders, runtime, ...runtime.listeners[0] };
}

it.each([
  [{}, {}, [0, 6], 'PUBLISHED'],
  [{}, { fields: { isRepeating: true } }, [0, 2, 4, 6], 'PUBLISHED'],
  [{ activationCondition: '=false' }, {}, [0, 2, 4, 6], 'REJECTED'],
  [{ activationCondition: '=false', consumeUnmatchedEvents: 'true' }, {}, [0, 2, 4, 6], 'DROPPED'],
  [{ httpRequestInterval: 'PT4S', processPollingInterval: '' }, {}, [0, 4], 'PUBLISHED'],
  [{ httpRequestInterval: '', processPollingInterval: 'PT1S' }, {}, [0], 'PUBLISHED'],
  [
    { httpRequestInterval: 'PT3S', processPollingInterval: '', operatePollingInterval: 'PT1S' },
    {},
    [0, 3, 6],
    'PUBLISHED',
  ],
  [{ correlationKeyExpression: '=null' }, {}, [0, 2, 4, 6], 'FAILED'],
  [{}, { response: { status: 429, retryAfterMs: 4000 } }, [0, 4], 'FAILED'],
])('with %j and %j polls in the seconds %j', async (properties, given, seconds, outcome) => {
  expect(await polled(properties, given)).toMatchObject({
    requests: seconds.map((second) => `/local ${second}`),
    events: [{ outcome, count: seconds.length }],
  });
  expect(log.lines.map((line) => line.slice(0, 4))).toEqual(
    // The second warning says that the listener is down, which two rate-limited requests are no reason for.
    outcome !== 'FAILED' ? ['info'] : ['info', 'warn', ...(seconds.length > 2 ? ['warn'] : [])],
  );
});

it.each([
  [401, 'PT50S', true],
  [403, 'PT50S', true],
  [500, 'PT50S', false],
  [500, 'PT2S', true],
])('takes the status %i every %s for a problem: %s', async (status, httpRequestInterval, isProblem) => {
  const { problem } = await polled({ httpRequestInterval }, { response: { status } });
  expect(problem).toBe(
    isProblem
      ? `Polling fails at least for the instance root, and goes on. The request has failed with the status ${status}.`
      : undefined,
  );
});

it('has a problem from a minute after a failure until a request succeeds', async () => {
  const response = { status: 500 };
  const { runtime } = await polled({ httpRequestInterval: 'PT90S' }, { response });
  await advance(60_000);
  expect(runtime.listeners[0].problem).toContain('status 500');
  response.status = 200;
  await advance(40_000);
  expect(runtime.listeners[0].problem).toBeUndefined();
});

describe('with masked variables', () => {
  const variables = {
    iban: '(hidden)',
    ibans: ['(hidden)'],
    payees: [{ id: 'p1', age: 7, iban: '(hidden)' }],
  };

  it.each([
    ['iban', { url: '="https://shop.test/" + iban' }],
    ['iban', { url: '="https://shop.test/" + upper case(substring(iban, 2))' }],
    ['payees', { url: '="https://shop.test/" + payees[1].iban' }],
    ['ibans', { url: '="https://shop.test/" + ibans[1]' }],
    ['payees', { method: 'post', body: '={all: payees}' }],
    ['payees', { url: '="https://shop.test/" + string(payees[1])' }],
  ])('sends no request that needs %s: %j', async (name, properties) => {
    expect(await polled(properties, { variables })).toMatchObject({
      requests: [],
      problem: expect.stringContaining(`needs a masked value of the variable '${name}'`),
    });
  });

  it('publishes no message under a masked key', async () => {
    expect(await polled({ correlationKeyExpression: '=iban' }, { variables })).toMatchObject({
      events: [{ outcome: 'FAILED' }],
      problem: expect.stringContaining('correlationKeyExpression needs a masked value'),
    });
  });

  it('takes the word for ordinary text if the server has no masks', async () => {
    rest.send = async () => ({ body: Buffer.from('{"hasMasks":false}') });
    expect(await polled({ url: '="https://shop.test/" + iban' }, { variables })).toMatchObject({
      requests: ['/(hidden) 0', '/(hidden) 6'],
    });
  });

  it.each(['null', '{}'])('takes the word for a mask if the health of the server is %s', async (health) => {
    rest.send = async () => ({ body: Buffer.from(health) });
    expect((await polled({ url: '="https://shop.test/" + iban' }, { variables })).requests).toEqual([]);
  });

  it('reads numbers and missing entries beside a masked one', async () => {
    const url = '="https://shop.test/" + string(payees[1].age) + string(payees[1].city = null)';
    expect((await polled({ url }, { variables })).requests).toEqual(['/7true 0', '/7true 6']);
  });

  it('uses the parts of a variable that are not masked', async () => {
    expect(await polled({ url: '="https://shop.test/" + payees[1].id' }, { variables })).toMatchObject({
      requests: ['/p1 0', '/p1 6'],
      problem: undefined,
    });
  });
});

it.each([
  [1, 1],
  [33, 32],
])('has for %i instances %i requests under way', async (instances, count) => {
  expect((await polled({}, { instances, response: new Promise(() => undefined) })).requests).toHaveLength(
    count,
  );
});

it('starts the next request as soon as one ends', async () => {
  expect((await polled({ httpRequestInterval: 'PT1M' }, { instances: 33 })).requests).toEqual(
    Array(33).fill('/local 0'),
  );
});

it('cannot start a process', async () => {
  expect((await polled({}, { fields: { kind: 'messageStart' } })).problem).toContain(
    'cannot start a process',
  );
});

it.each([
  [false, 'Refused by https://shop.test/7'],
  [true, '(hidden)'],
])(
  'keeps the text of an error from the monitor, and logs it unless messages are hidden (%s)',
  async (hides, logged) => {
    services.hidesErrorMessages = hides;
    const response = { then: (_, reject) => reject(new Error('Refused by https://shop.test/7')) };
    const { requests, problem } = await polled({}, { response });
    expect([requests.length, problem]).toEqual([
      4,
      'Polling fails at least for the instance root, and goes on. The request has failed. The log of the connectors says why.',
    ]);
    expect(log.lines[1]).toContain(`has failed, and goes on. ${logged}`);
  },
);

it('counts the minute from the first failure, and not from the last', async () => {
  const { runtime } = await polled({ httpRequestInterval: 'PT40S' }, { response: { status: 500 } });
  await advance(60_000);
  expect(runtime.listeners[0].problem).toContain('status 500');
});

it('names the rejection of a message', async () => {
  rest.post.mockRejectedValue(gatewayError('PERMISSION_DENIED'));
  expect((await polled({})).problem).toContain('The engine has not taken the event (PERMISSION_DENIED).');
});

it.each(['UNAVAILABLE', 'NOT_FOUND'])(
  'says that the search for variables has failed with %s',
  async (code) => {
    const { runtime } = await polled({}, { fields: { isRepeating: true } });
    const { search } = rest;
    rest.search = (path, query) => {
      if (path.startsWith('/variables')) throw gatewayError(code, 'No read model');
      return search(path, query);
    };
    await advance(10_000);
    const reason = `The variables of the instance cannot be searched (${code}).`;
    expect(runtime.listeners[0]).toMatchObject({
      problem: `Polling fails at least for the instance root, and goes on. ${reason}`,
      events: [{ outcome: 'FAILED', reason }, { outcome: 'PUBLISHED' }],
    });
    expect(log.lines[1]).toContain('No read model');
  },
);

it('sends no request while it cannot tell which instances still wait', async () => {
  const { requests, runtime } = await polled({}, { fields: { isRepeating: true } });
  const { search } = rest;
  rest.search = (path, query) => {
    if (path.startsWith('/variables')) return search(path, query);
    throw new Error('No gateway');
  };
  await advance(30_000);
  expect([requests.at(-1), runtime.listeners[0].problem]).toEqual(['/local 10', 'No gateway']);
});

it('neither reports nor follows up the requests that its end has interrupted', async () => {
  const response = new Promise((_, reject) =>
    stop.signal.addEventListener('abort', () => setTimeout(reject)),
  );
  const { requests, runtime } = await polled({}, { instances: 33, response });
  stop.abort();
  await Promise.all([runtime.stop(0), advance(10_000)]);
  expect([requests.length, log.lines.filter((line) => line.startsWith('warn'))]).toEqual([32, []]);
});

describe('with a stored credential', () => {
  const CHOSEN = { authenticationConfiguration: '=camunda.vars.env.erp' };
  const stored = (token: string, url?: string) => ({
    value: JSON.stringify({ authentication: { type: 'bearer', token }, url }),
  });

  it.each([
    ['', '/stored'],
    ['="https://shop.test/" + scope', '/local'],
  ])("reads it once for each round, and prefers the element's URL %j", async (url, path) => {
    services.credentials = vi
      .fn(async () => stored('second', 'https://erp.test/stored'))
      .mockResolvedValueOnce(stored('first', 'https://erp.test/stored'));
    const own = { 'authentication.type': 'basic', url };

    const { requests, sentHeaders } = await polled({ ...CHOSEN, ...own }, { instances: 2 });

    expect(requests).toEqual([0, 0, 6, 6].map((second) => `${path} ${second}`));
    expect(sentHeaders.map((headers) => new Headers(headers).get('authorization'))).toEqual(
      ['first', 'first', 'second', 'second'].map((token) => `Bearer ${token}`),
    );
    expect(services.credentials.mock.calls).toEqual(Array(2).fill([{ scope: 'env', name: 'erp' }, 'shop']));
  });

  it.each([
    [{ url: '=base + "/a"' }, 'https://erp.test', 2],
    [{ url: '=base + "/a"' }, 'https://other.test', 0],
    [{ url: '="https://shop.test" + base' }, '/a', 2],
    [{ url: '="https://shop.test" + base' }, '.other.test', 0],
    [{ url: '', headers: '={Host: base}' }, 'other.test', 0],
    [{ url: '', headers: '={host: base}' }, 'other.test', 0],
    [{ url: '', headers: '={HOST: base}' }, 'other.test', 0],
  ])('with %j and the variable %j, sends it %i times', async (own, base, count) => {
    services.credentials = async () => stored('token', 'https://erp.test/stored');
    const { requests, problem } = await polled({ ...CHOSEN, ...own }, { variables: { base } });
    expect(requests).toHaveLength(count);
    expect(problem ?? '').toMatch(count > 0 ? /^$/ : /The credential 'erp' was not sent to the address/);
    expect(problem ?? '').not.toContain('other.test');
  });

  it("needs no URL beside the element's, and its secret stays out of the message", async () => {
    services.credentials = async () => ({
      ...stored('camunda.secrets.ERP'),
      secretOf: () => 't0ken-of-the-erp',
    });
    await polled(
      { ...CHOSEN, resultVariable: 'r' },
      { response: { headers: [['echo', 't0ken-of-the-erp']] } },
    );
    expect(rest.post.mock.lastCall[1].variables.r.headers).toEqual({ echo: '***' });
  });

  it.each([
    [async () => stored('token'), 'It has no URL, and neither has the element.'],
    [() => Promise.reject(new Error('It does not exist.')), 'It does not exist.'],
  ])('sends nothing if it is unusable (%#)', async (credentials, reason) => {
    services.credentials = credentials;
    expect(await polled({ ...CHOSEN, url: '' })).toMatchObject({
      requests: [],
      problem: expect.stringContaining(`The credential 'erp' cannot be used, so nothing was sent. ${reason}`),
    });
  });
});
