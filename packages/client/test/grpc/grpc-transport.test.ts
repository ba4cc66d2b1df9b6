// Calls over gRPC, with mocks of the sockets and of HTTP/2, in virtual time.
import { EventEmitter, getEventListeners, once } from 'node:events';
import { syncBuiltinESMExports } from 'node:module';
import net from 'node:net';
import { join } from 'node:path';
import tls from 'node:tls';
import { directoryWith } from '@grevy/test-support/mocks/temporary-files';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it, vi } from 'vitest';
import { resolveSettings } from '../../src/client-settings.js';
import { GrpcTransport } from '../../src/grpc/grpc-transport.js';

const OK = { 'grpc-status': '0' };
const [ENDED, REFUSED] = [{ errorCode: 0 }, { errorCode: 7 }];
const frameOf = (...bytes: number[]) => Buffer.of(0, 0, 0, 0, bytes.length, ...bytes);
const withKey = (key: number) => frameOf(8, key);
const advance = (ms = 0) => vi.advanceTimersByTimeAsync(ms);

/** `outcomes` has an error or `silent` for each of the next sockets; later ones connect. */
let sockets, outcomes;
const socketThat = (event: string) => (options) => {
  const socket = Object.assign(new EventEmitter(), { options, atMs: performance.now(), destroyed: false });
  socket.destroy = (error) => {
    if (socket.destroyed) return;
    socket.destroyed = true;
    socket.emit(error ? 'error' : 'close', error);
  };
  const outcome = outcomes.shift();
  if (outcome !== 'silent')
    void Promise.resolve()
      .then(() => socket.emit(outcome ? 'error' : event, outcome))
      .catch(String);
  sockets.push(socket);
  return socket;
};

beforeAll(() => {
  vi.spyOn(net, 'connect').mockImplementation(socketThat('connect'));
  vi.spyOn(tls, 'connect').mockImplementation(socketThat('secureConnect'));
  vi.spyOn(Math, 'random').mockReturnValue(0.25);
  syncBuiltinESMExports();
});
beforeEach(() => {
  [sockets, outcomes] = [[], []];
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'setImmediate', 'performance'] });
});
afterEach(() => void vi.useRealTimers());
afterAll(() => {
  vi.restoreAllMocks();
  syncBuiltinESMExports();
});

/** `steps` has everything that the client has asked of HTTP/2. */
function transportOf(options = {}, framing = undefined) {
  const seen = { steps: [], requests: [], connections: [], notices: [] };
  const step = (name: string) => () => seen.steps.push(name);
  const connection = {
    isOpen: true,
    hold: (isHeld) => seen.steps.push(isHeld ? 'hold' : 'release'),
    ping: () => seen.steps.push(`ping at ${performance.now()}`),
    close: step('close'),
    request(headers, body, receiver) {
      seen.requests.push({ headers, body, receiver });
      return { cancel: step('cancel'), pause: step('pause'), resume: step('resume') };
    },
  };
  const settings = resolveSettings({
    address: 'grpc://gateway.test:7',
    keepAliveMs: 0,
    environment: { no_grpc_proxy: '*' },
    onError: ({ message }) => seen.notices.push(`${performance.now()}: ${message}`),
    ...options,
  });
  const transport = new GrpcTransport(settings, {
    framing: framing ?? (async () => seen.connections[seen.connections.push({ ...connection }) - 1]),
  });
  /** The `outcome` is set as soon as the call has ended. */
  async function call(attempt = {}, name = 'DeployResource') {
    const made = {};
    const end = (outcome) => (made.outcome = outcome);
    transport
      .unary(
        name,
        {},
      )({ headers: new Map(), ...attempt })
      .then(end, end);
    await advance();
    return Object.assign(made, seen.requests.at(-1));
  }
  return { transport, call, ...seen };
}

function respond(receiver, message: Buffer | undefined, trailers: object) {
  receiver.headers(200, trailers, message === undefined);
  if (message === undefined) receiver.ended(ENDED);
  else {
    receiver.data(message);
    receiver.trailers(trailers);
  }
  return advance();
}

describe('a call', () => {
  it('sends its headers, ends with its trailers, and leaves no timer and no listener', async () => {
    const { call, steps } = transportOf({ userAgent: 'till' });
    const { signal } = new AbortController();
    const made = await call({
      signal,
      timeoutMs: 50,
      headers: new Map([
        ['authorization', 'ana'],
        ['te', 'mine'],
      ]),
    });
    await respond(made.receiver, withKey(7), {
      ...OK,
      'grevy-version': '9',
      'grevy-warnings': '[{"message":"Oh"}]',
    });
    expect(made.headers).toEqual({
      ':method': 'POST',
      ':scheme': 'http',
      ':authority': 'gateway.test:7',
      ':path': '/gateway_protocol.Gateway/DeployResource',
      te: 'trailers',
      'content-type': 'application/grpc',
      'user-agent': `till node/${process.versions.node}`,
      'grpc-timeout': '50m',
      'grevy-whole-description': 'accepted',
      authorization: 'ana',
    });
    expect(made.outcome).toEqual({ key: '7', deployments: [], tenantId: '', warnings: [{ message: 'Oh' }] });
    expect([made.body, made.outcome.grevyVersion]).toEqual([frameOf(), '9']);
    expect([steps, vi.getTimerCount(), getEventListeners(signal, 'abort')]).toEqual([
      ['hold', 'release'],
      0,
      [],
    ]);
  });

  it('has its own timeout, rounded up to at most eight digits, on a connection that it shares', async () => {
    const { call, requests, steps } = transportOf();
    for (const timeoutMs of [1.5, undefined, 99_999_999, 100_000_000, 100_000_001, Infinity])
      await call({ timeoutMs }, 'Topology');
    expect(requests.map(({ headers }) => headers['grpc-timeout'])).toEqual([
      '2m',
      undefined,
      '99999999m',
      '100000S',
      '100001S',
      '99999999S',
    ]);
    expect([sockets.length, steps]).toEqual([1, ['hold']]);
  });

  const INVALID = { 'grpc-status': '3', 'grpc-message': 'Short' };
  const WHOLE = { ...INVALID, 'grevy-whole-description': 'sent' };
  it.each([
    ['INVALID_ARGUMENT: All', frameOf(...Buffer.from('All')), WHOLE],
    ['INVALID_ARGUMENT: Short', withKey(1), INVALID],
    ['INVALID_ARGUMENT: Short', Buffer.of(), WHOLE],
    ['UNKNOWN: ', undefined, { 'grpc-status': '99' }],
    ['UNKNOWN: The response ended without a gRPC status', undefined, {}],
    ['INTERNAL: The response is empty', undefined, OK],
    ['RESOURCE_EXHAUSTED: Received message larger than max (4 vs 3)', frameOf(8, 1, 8, 1), OK, ['cancel']],
    [
      'INTERNAL: Received a compressed message although compression was not requested',
      Buffer.of(1, 0, 0, 0, 0),
      OK,
      ['cancel'],
    ],
  ])('fails with %s', async (text, message, trailers, reset = []) => {
    const { call, steps } = transportOf({ maxMessageSizeBytes: 3 });
    const made = await call();
    await respond(made.receiver, message, trailers);
    expect(made.outcome).toMatchObject({ message: `DeployResource failed with ${text}`, isUnsent: false });
    expect(steps).toEqual(['hold', ...reset, 'release']);
  });

  it('fails if its response cannot be decoded', async () => {
    const made = await transportOf().call();
    await respond(made.receiver, frameOf(18, 9), OK);
    expect(made.outcome).toMatchObject({
      code: 'INTERNAL',
      description: 'The response cannot be decoded',
      isUnsent: false,
    });
  });

  it('is not sent if it is too large or aborted', async () => {
    const { transport, call } = transportOf({ maxMessageSizeBytes: 1 });
    await expect(transport.unary('CompleteJob', { jobKey: 1 })({})).rejects.toThrow(
      'RESOURCE_EXHAUSTED: Attempted',
    );
    expect([(await call({ signal: AbortSignal.abort() })).outcome.code, sockets]).toEqual(['CANCELLED', []]);
  });

  it.each([
    ['CANCELLED', 'Call cancelled', (stop) => stop.abort()],
    ['DEADLINE_EXCEEDED', 'Deadline exceeded after 50 ms', () => advance(50)],
  ])('resets its stream when it ends with %s', async (code, description, cut) => {
    const [{ call, steps }, stop] = [transportOf(), new AbortController()];
    const made = await call({ signal: stop.signal, timeoutMs: 50 });
    await cut(stop);
    await advance();
    expect(made.outcome).toMatchObject({ code, description, isUnsent: false });
    expect(steps).toEqual(['hold', 'cancel', 'release']);
  });

  it('is never sent once it has timed out without a connection', async () => {
    outcomes.push('silent');
    const { call, requests } = transportOf();
    const made = await call({ timeoutMs: 50 });
    await advance(50);
    sockets[0].emit('connect');
    await advance();
    expect([made.outcome.isUnsent, requests]).toEqual([true, []]);
    expect(made.outcome.description).toContain('there was no connection');
  });

  it.each([
    ['three more times if it is refused unseen', undefined, 4],
    ['no second time once its response has begun', 200, 1],
  ])('is sent %s', async (_, status, times) => {
    const { call, steps } = transportOf();
    const made = await call();
    if (status) made.receiver.headers(status, {}, false);
    for (let refusal = 0; refusal < times; refusal++) made.receiver.ended(REFUSED);
    await advance();
    expect([made.outcome.code, steps]).toEqual([
      'UNAVAILABLE',
      Array(times).fill(['hold', 'release']).flat(),
    ]);
  });

  it.each([
    [true, { name: 'TypeError', message: 'No' }, 1],
    [false, { code: 'UNAVAILABLE', description: 'No', isUnsent: true }, 4],
  ])(
    'that HTTP/2 rejects takes another connection unless its own is open: %s',
    async (isOpen, error, count) => {
      const request = () => {
        throw new TypeError('No');
      };
      const { outcome } = await transportOf({}, async () => ({ isOpen, request })).call();
      expect([outcome, sockets.length]).toMatchObject([error, count]);
    },
  );
});

describe('a stream', () => {
  it.each([
    [OK, true],
    [{ 'grpc-status': '14' }, 'UNAVAILABLE'],
  ])('is paused while responses wait, and brings them all before %j', async (trailers, end) => {
    const { transport, requests, steps } = transportOf();
    const jobs = transport.stream('StreamActivatedJobs', {})({ headers: new Map() });
    const read = [];
    const next = () => {
      jobs.next().then(
        ({ done, value }) => read.push(done || value.key),
        ({ code }) => read.push(code),
      );
      return advance();
    };
    await next();
    const [{ receiver }] = requests;
    const push = (...keys) => receiver.data(Buffer.concat(keys.map(withKey)));
    receiver.headers(200, {}, false);
    push(1);
    await advance();
    expect([read, steps]).toEqual([['1'], ['hold']]);
    push(2, 3);
    await next().then(next);
    expect([read, steps]).toEqual([
      ['1', '2', '3'],
      ['hold', 'pause'],
    ]);
    await next();
    // `node:http2` reports trailers before the data that was held back.
    receiver.trailers(trailers);
    push(4, 5);
    await next().then(next);
    receiver.ended(ENDED);
    await advance();
    expect(read).toEqual(['1', '2', '3', '4', '5', end]);
    expect(steps).toEqual(['hold', 'pause', 'resume', 'pause', 'resume', 'release']);
  });
});

describe('the connection', () => {
  it('is pinged only after a silence since the last headers or data', async () => {
    const { call, steps } = transportOf({ keepAliveMs: 100 });
    const { receiver } = await call();
    await advance(90).then(() => receiver.headers(200, {}, false));
    await advance(90).then(() => receiver.data(Buffer.of(0)));
    await advance(200);
    expect(steps).toEqual(['hold', 'ping at 280']);
  });

  it.each(['open', 'being made'])('is closed after its calls are sent, when it is %s', async (state) => {
    const { transport, call, steps } = transportOf();
    const made = call();
    if (state === 'open') await made;
    transport.close();
    await made.then(() => advance(1));
    expect(steps).toEqual(['hold', 'close']);
  });

  it('is retried after growing pauses with jitter, and each outage is reported once', async () => {
    const { call, connections, notices } = transportOf();
    for (const startMs of [0, 10_000]) {
      await advance(startMs - performance.now());
      outcomes.push(...Array(8).fill(new Error('Refused')));
      while (connections.length === 0 && sockets.length < 9) {
        if (!(await call()).outcome) await vi.advanceTimersToNextTimerAsync();
      }
      connections.pop().isOpen = false;
      // From 100 ms by a factor of 1.6, and each time 10 % shorter. Timers drop the fractions.
      expect(sockets.splice(0).map(({ atMs }) => atMs - startMs)).toEqual([
        0, 90, 219, 405, 673, 1059, 1616, 2418, 3573,
      ]);
    }
    expect(notices).toEqual(
      [1616, 11_616].map(
        (ms) =>
          `${ms}: No gateway is reachable at gateway.test:7 (Refused). Calls are retried until they time out.`,
      ),
    );
  });

  const failed = (reason: string) => `No connection established. Last error: ${reason}`;
  it.each([
    [[new AggregateError([new Error('IPv6'), new Error('IPv4')])], 0, failed('IPv4')],
    [[Object.assign(new Error('Refused'), { syscall: 'connect' })], 0, failed('Refused')],
    [['silent'], 5000, failed('no response within 5000 ms')],
    [[undefined, new Error('Untrusted')], 0, failed('Untrusted')],
    [[], 10_000, failed('Connected, but received no HTTP/2 settings within 10000 ms')],
  ])('with the outcomes %s fails after %i ms: %s', async (scripted, ms, description) => {
    outcomes.push(...scripted);
    const { call, notices } = transportOf({ tls: true }, () =>
      once(sockets[0], 'close').then(() => Promise.reject(new Error('Closed'))),
    );
    const made = await call();
    await advance(ms);
    expect(made.outcome).toMatchObject({ code: 'UNAVAILABLE', description, isUnsent: true });
    expect(notices).toEqual(ms > 0 ? [expect.stringMatching(/^1500: .*no response yet/)] : []);
    expect([sockets[0].destroyed, vi.getTimerCount()]).toEqual([!(scripted[0] instanceof Error), 0]);
  });

  it('is not made to a port that is no number', async () => {
    const { outcome } = await transportOf({ host: 'gateway.test', port: 'x' }).call();
    expect([outcome.description, sockets]).toEqual(['Failed to parse DNS address dns:gateway.test:x', []]);
  });
});

describe('TLS', () => {
  it.each([
    [{ address: 'gateway.test:' }, 'gateway.test', { servername: 'gateway.test' }],
    [{ address: 'grpcs://[::1]' }, '::1', {}],
    [{ address: 'gateway.test', authority: 'other.test' }, 'gateway.test', { servername: 'other.test' }],
    [{ address: 'gateway.test', authority: '10.0.0.7' }, 'gateway.test', { host: '10.0.0.7' }],
  ])('with %j connects to %s and checks %j', async (options, host, name) => {
    const { headers } = await transportOf(options).call();
    const [socket, secured] = sockets;
    expect(socket.options).toMatchObject({ host, port: 26_500, noDelay: true, autoSelectFamily: true });
    expect(secured.options).toStrictEqual({
      host,
      socket,
      minVersion: 'TLSv1.2',
      ALPNProtocols: ['h2'],
      ...name,
    });
    expect(headers).toMatchObject({
      ':scheme': 'https',
      ':authority': options.authority ?? expect.stringContaining(host),
    });
    for (const each of sockets) each.emit('error', new Error('Certificate required'));
    expect(secured.destroyed).toBe(true);
  });

  it('uses the files of certificates, and names one that cannot be used', async () => {
    const files = { ca: '-----BEGIN CERTIFICATE-----', cert: 'certificate', key: 'key' };
    const directory = directoryWith(files);
    const [caCertificateFile, clientCertificateFile, clientKeyFile] = Object.keys(files).map((name) =>
      join(directory, name),
    );
    await transportOf({ tls: true, caCertificateFile, clientCertificateFile, clientKeyFile }).call();
    for (const [name, text] of Object.entries(files)) expect(String(sockets[1].options[name])).toBe(text);
    expect(() => transportOf({ tls: true, caCertificateFile: clientKeyFile })).toThrow(
      `there are none in '${clientKeyFile}'`,
    );
    expect(() => transportOf({ tls: true, clientKeyFile: directory })).toThrow(
      `expected to read client key at '${directory}'`,
    );
  });
});
